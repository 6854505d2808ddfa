/** Builds the files that the gateway and the regional service send to a browser. */

import { readFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { type BuildOptions, type BuildResult, build, type Metafile } from "esbuild";
import { sourceText } from "../deb/sourceText.ts";
import { gzipped } from "./gzipped.ts";
import { ROOT } from "./outputFiles.ts";
import { ONLY_USED_CORE } from "./patches.ts";
import { withPatches } from "./withPatches.ts";
import { withSlashes } from "./withSlashes.ts";

/** Stands for the root of the web server. Nothing is written to this folder. */
const SERVED = join(ROOT, "dist/served");
const FOR_BROWSER = {
  absWorkingDir: ROOT,
  outdir: SERVED,
  bundle: true,
  minify: true,
  charset: "utf8",
  format: "esm",
  target: ["es2022", "safari15.4", "chrome100", "firefox100"],
  // csv-stringify only checks whether its options are buffers. Its build for browsers has 21 kB of `Buffer` for that.
  define: { "Buffer.isBuffer": "ArrayBuffer.isView", "Buffer.from": "Uint8Array.from" },
  logLevel: "warning",
  metafile: true,
  write: false,
} satisfies BuildOptions;

/** The JSON that agent/web/shared/assets.ts serves, which maps each path to its gzipped file in base64. */
type Packed = { readonly json: string; readonly metafile: Metafile };

/** Builds the web UI, which needs no external resources. */
export async function pageFiles(): Promise<Packed> {
  const folder = resolve(ROOT, "agent/ui");
  const options = {
    ...FOR_BROWSER,
    splitting: true,
    entryPoints: {
      page: join(folder, "main.tsx"),
      style: join(folder, "frame/app.css"),
      setup: join(folder, "setup.css"),
      accounts: join(folder, "accounts/accounts.css"),
      demo: join(folder, "demo/main.tsx"),
      "demo.style": join(folder, "demo/demo.css"),
    },
  };
  // These files are copied elsewhere, so each must be self-contained.
  const entryPoints = ["verify.ts", "verifier.tsx", "verifier.css"].map((name) =>
    join(folder, "verifier", name),
  );
  const site = {
    entryPoints: ["site.tsx", "site.css"].map((name) => join(folder, "site", name)),
    outdir: join(SERVED, "site"),
  };
  const builds = await withPatches(ONLY_USED_CORE, (plugins) =>
    Promise.all(
      [{}, { entryPoints, splitting: false }, site].map((own) => build({ ...options, ...own, plugins })),
    ),
  );
  const documents = {
    "/": join(folder, "index.html"),
    "/site": join(folder, "site/index.html"),
    "/manifest.json": join(folder, "manifest.json"),
    "/icon.png": join(folder, "icon.png"),
  };
  return packedFiles(documents, builds);
}

/** Builds the regional service's web UI, in the same form as `pageFiles`. */
export async function regionUiFiles(): Promise<Packed> {
  const folder = resolve(ROOT, "agent/region/ui/client");
  const entryPoints = ["main.tsx", "styles/region.css"].map((name) => ({
    in: join(folder, name),
    out: "region",
  }));
  return packedFiles({ "/": join(folder, "index.html") }, [
    await withPatches(ONLY_USED_CORE, (plugins) => build({ ...FOR_BROWSER, entryPoints, plugins })),
  ]);
}

export function manualScriptAndStyle(): Promise<BuildResult<typeof FOR_BROWSER>> {
  const entryPoints = ["search.ts", "manual.css"].map((name) => resolve(ROOT, "agent/ui/manual", name));
  return build({ ...FOR_BROWSER, entryPoints });
}

/** Returns the path at which a browser requests an output of these builds. */
export function urlPath(output: string): string {
  return `/${withSlashes(relative(SERVED, output))}`;
}

/** Combines the metafiles of builds whose outputs have different paths. */
export function combined(metafiles: readonly Metafile[]): Metafile {
  const all = (part: keyof Metafile) => Object.assign({}, ...metafiles.map((metafile) => metafile[part]));
  return { inputs: all("inputs"), outputs: all("outputs") };
}

/** Packs the outputs of some builds, together with other files that are given by the path that serves them. */
function packedFiles(
  documents: Readonly<Record<string, string>>,
  builds: readonly BuildResult<typeof FOR_BROWSER>[],
): Packed {
  const files = [
    ...Object.entries(documents).map(([path, file]) => ({
      path,
      contents: file.endsWith(".png") ? readFileSync(file) : sourceText(file),
    })),
    ...builds.flatMap(({ outputFiles }) =>
      outputFiles.map(({ path, text }) => ({ path: urlPath(path), contents: text })),
    ),
  ];
  const packed = files.map(({ path, contents }) => [path, gzipped(contents).toString("base64")]);
  const metafile = combined(builds.map((one) => one.metafile));
  return { json: JSON.stringify(Object.fromEntries(packed)), metafile };
}
