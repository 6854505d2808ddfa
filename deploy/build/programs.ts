/** Bundles the programs that run on Node. */

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { type BuildOptions, build, type Metafile } from "esbuild";
import manifest from "../../package.json" with { type: "json" };
import { notices } from "./notices.ts";
import { inAscii, ROOT, writeWhole } from "./outputFiles.ts";
import { partsFile } from "./partsFile.ts";
import {
  MANIFEST_FROM_LAUNCHER,
  SELF_CONTAINED_PDF,
  SMALL_DETECTOR,
  SMALL_MQTT,
  WITHOUT_COLLATOR,
  WITHOUT_NOISE_WASM,
  WITHOUT_REGION,
  WITHOUT_UNUSED_MODULES,
} from "./patches.ts";
import { combined, pageFiles, regionUiFiles } from "./webUi.ts";
import { type Patch, withPatches } from "./withPatches.ts";

/** The entry point of the gateway's program. */
export const MAIN = "agent/main.ts";
const ANY_NODE = "#!/usr/bin/env node";
/** Bundled CommonJS packages call `require`, which an ES module does not have. */
const BANNER = [
  ANY_NODE,
  'import { createRequire as createBundleRequire } from "node:module";',
  "const require = createBundleRequire(import.meta.url);",
].join("\n");
const GATEWAY_PATCHES = [...SELF_CONTAINED_PDF, ...SMALL_DETECTOR, WITHOUT_REGION];
const MEMORY_PATCHES = [...WITHOUT_NOISE_WASM, ...WITHOUT_COLLATOR, ...WITHOUT_UNUSED_MODULES, ...SMALL_MQTT];
const READABLE: BuildOptions = { banner: { js: BANNER }, sourcemap: "linked", sourcesContent: false };

/** Builds one part for each `import()`, and one for each piece of code that several of them share. */
export async function buildGateway(outfile: string): Promise<Record<"program" | "browser", Metafile>> {
  // The launcher gives each part this property.
  const define = { EDSO_PAGE: "__part.pageFiles" };
  const { outputFiles, metafile } = await bundle(
    MAIN,
    { outdir: "dist", splitting: true, minifyWhitespace: true, legalComments: "none", define },
    [MANIFEST_FROM_LAUNCHER, ...MEMORY_PATCHES, ...GATEWAY_PATCHES],
  );
  const page = await pageFiles();
  writeWhole(`${outfile}.parts`, await partsFile(outputFiles, metafile, page.json));
  await buildPlain("deploy/launch/main.ts", outfile, { banner: { js: ANY_NODE } });
  spawnSync(process.execPath, [resolve(ROOT, outfile), "--compile"], { stdio: "inherit" });
  return { program: metafile, browser: page.metafile };
}

/** Builds the gateway's program as one readable file. */
export async function buildPlainGateway(outfile: string): Promise<void> {
  const define = { EDSO_PAGE: JSON.stringify((await pageFiles()).json) };
  await buildPlain(MAIN, outfile, { ...READABLE, define }, GATEWAY_PATCHES);
}

/** Builds any program as one file. */
export async function buildPlain(
  entry: string,
  outfile: string,
  options = READABLE,
  patches: readonly Patch[] = [],
): Promise<void> {
  const { outputFiles } = await bundle(entry, { outfile, ...options }, patches);
  for (const { path, text } of outputFiles) writeWhole(path, inAscii(text));
}

/**
 * Builds the regional service as one file, in which a module runs only when it is imported. PGlite finds its
 * WebAssembly and its data next to that file.
 */
export async function buildRegion(): Promise<Metafile> {
  const program = resolve(ROOT, "dist/region/edso-region.mjs");
  const put = (name: string, contents: string | Uint8Array) =>
    writeWhole(join(dirname(program), name), contents);
  const ui = await regionUiFiles();
  const { outputFiles, metafile: ofProgram } = await bundle("agent/region/main.ts", {
    outfile: program,
    banner: { js: BANNER },
    // pg looks for its optional native driver only when it is asked for.
    external: ["pg-native"],
    define: { EDSO_REGION_UI: JSON.stringify(ui.json) },
    legalComments: "none",
  });
  const metafile = combined([ofProgram, ui.metafile]);
  const copied = [
    ...["pglite.wasm", "pglite.data", "initdb.wasm"].map(
      (name) => `node_modules/@electric-sql/pglite/dist/${name}`,
    ),
    ...["LICENSE", "deploy/region/edso-region.service", "deploy/region/Containerfile"],
  ];
  for (const path of copied) put(basename(path), readFileSync(resolve(ROOT, path)));
  const withinPglite = readFileSync(resolve(ROOT, "deploy/region/PGLITE-NOTICES"), "utf8");
  put("THIRD-PARTY-NOTICES", `${notices(metafile, basename(program))}\n${"-".repeat(80)}\n\n${withinPglite}`);
  for (const { path, text } of outputFiles) writeWhole(path, inAscii(text));
  return metafile;
}

function bundle(entry: string, options: BuildOptions, patches: readonly Patch[] = []) {
  return withPatches(patches, (plugins) =>
    build({
      absWorkingDir: ROOT,
      entryPoints: [entry],
      bundle: true,
      platform: "node",
      format: "esm",
      target: "node26",
      mainFields: ["module", "main"],
      // The only dependencies are native modules, which look for their binaries next to their own files.
      external: Object.keys(manifest.dependencies),
      logLevel: "warning",
      ...options,
      plugins,
      metafile: true,
      write: false,
    }),
  );
}
