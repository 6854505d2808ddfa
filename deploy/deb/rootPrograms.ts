/**
 * Lists the helper programs that are installed next to `edso.js` and are run only by root. Each is bundled
 * into one file.
 */
import { build } from "esbuild";
import manifest from "../../package.json" with { type: "json" };
import { bundledFolders } from "./components.ts";
import { belowNodeModules, packageFolder, type RuntimeFile } from "./nativeModules.ts";

/** A program's entry point and its file name in the package. */
export type RootProgram = { readonly entry: string; readonly name: string };

export const ROOT_PROGRAMS: readonly RootProgram[] = [
  { entry: "deploy/takeOver/main.ts", name: "takeOver.js" },
  { entry: "deploy/update/main.ts", name: "update.js" },
  { entry: "deploy/bootPartition/main.ts", name: "status.js" },
  { entry: "deploy/wifi/main.ts", name: "wifi.js" },
  { entry: "deploy/access/main.ts", name: "access.js" },
];

/**
 * Returns the package.json path of every npm package that is bundled into one of these programs but not into
 * edso.js.
 */
export async function packagesInRootPrograms(root: string): Promise<readonly RuntimeFile[]> {
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: ROOT_PROGRAMS.map(({ entry }) => entry),
    outdir: "dist",
    bundle: true,
    platform: "node",
    format: "esm",
    mainFields: ["module", "main"],
    external: Object.keys(manifest.dependencies),
    logLevel: "error",
    metafile: true,
    write: false,
  });
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.entries(output.inputs));
  const paths = inputs.map(([path, { bytesInOutput }]) =>
    bytesInOutput > 0 ? belowNodeModules(path) : undefined,
  );
  const folders = new Set(paths.filter((path) => path !== undefined).map(packageFolder));
  const known = new Set(bundledFolders(root));
  return [...folders]
    .filter((folder) => !known.has(folder))
    .sort()
    .map((folder) => `${folder}/package.json`);
}
