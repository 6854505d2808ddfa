/**
 * Builds agent/main.ts into dist/edso.js with its parts and their bytecode (docs/contributing/program.md). The result runs
 * on Node 20 with the production node_modules next to it. The build also writes the licences of the bundled
 * packages to dist/THIRD-PARTY-NOTICES, and lists the sources in dist/metafile.json. It builds the regional service
 * into dist/region, which is complete and can be copied to a server.
 *
 * `build.js ENTRY OUTFILE` builds to another path. Any other entry, or any entry followed by `--plain`,
 * becomes one readable file. `build.js --page` prints the files of the web UI as JSON, and
 * `build.js --region-ui` those of the regional service.
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";

const root = fileURLToPath(new URL(".", import.meta.url));
const MAIN = "agent/main.ts";
/** The regional service's program, relative to the launcher. */
const REGION = "./region/edso-region.mjs";
const [entry = MAIN, outfile = "dist/edso.js", form] = process.argv.slice(2);
/** Exit codes. @source sysexits.h, EX_NOINPUT and EX_UNAVAILABLE */
const EXIT_NO_INPUT = 66;
const EXIT_UNAVAILABLE = 69;
/** Maximum length of a minified line, so that a line in a stack trace stays readable. */
const LINE_CHARACTERS = 160;
const ANY_NODE = "#!/usr/bin/env node";

/**
 * Native modules look for their binaries next to their own files, so they are not bundled. They are the
 * package's only dependencies.
 */
const external = Object.keys(JSON.parse(readFileSync(resolve(root, "package.json"), "utf8")).dependencies);

/** Bundled CommonJS packages call `require`, which an ES module does not have. */
const banner = [
  ANY_NODE,
  'import { createRequire as createBundleRequire } from "node:module";',
  "const require = createBundleRequire(import.meta.url);",
].join("\n");

const uiFiles = new Map([
  ["--page", pageFiles],
  ["--region-ui", regionUiFiles],
]).get(entry);
if (uiFiles === undefined && !existsSync(resolve(root, entry))) {
  console.error(`build: the entry point ${entry} does not exist`);
  process.exit(EXIT_NO_INPUT);
}

const esbuild = await import("esbuild").catch((error) => {
  if (error.code !== "ERR_MODULE_NOT_FOUND") throw error;
  process.exit(withoutEsbuild());
});
if (uiFiles !== undefined) {
  const files = await uiFiles();
  await new Promise((written) => process.stdout.write(files, written));
  process.exit();
}
const forNode = {
  absWorkingDir: root,
  entryPoints: [entry],
  bundle: true,
  platform: "node",
  format: "esm",
  target: "node20",
  mainFields: ["module", "main"],
  external,
  define: { EDSO_PAGE: JSON.stringify(await pageFiles()) },
  plugins: [
    { name: "pdf", setup: selfContainedPdf },
    { name: "region", setup: withoutRegion },
  ],
  logLevel: "warning",
  metafile: true,
  write: false,
};
const metafile = entry === MAIN && form !== "--plain" ? await buildParts() : await buildPlain();
if (process.argv.length === 2) {
  await buildRegion();
  writeWhole(resolve(root, "dist/THIRD-PARTY-NOTICES"), notices(metafile, "dist/edso.js"));
  writeWhole(resolve(root, "dist/metafile.json"), JSON.stringify(metafile));
}

async function buildPlain(options = { banner: { js: banner }, sourcemap: "linked", sourcesContent: false }) {
  const { outputFiles, metafile } = await esbuild.build({ ...forNode, outfile, ...options });
  for (const { path, text } of outputFiles) writeWhole(path, inAscii(text));
  return metafile;
}

/** Builds one part for each `import()`, and one for each piece of code that several of them share. */
async function buildParts() {
  const { outputFiles, metafile } = await esbuild.build({
    ...forNode,
    outdir: "dist",
    splitting: true,
    minifyWhitespace: true,
    legalComments: "none",
    plugins: [
      { name: "manifest", setup: manifestFromLauncher },
      { name: "wasm", setup: withoutNoiseWasm },
      { name: "collator", setup: withoutCollator },
      ...forNode.plugins,
    ],
  });
  const parts = await Promise.all(outputFiles.map(asScript));
  writeWhole(resolve(root, `${outfile}.parts`), indexed(parts));
  await buildPlain({ entryPoints: ["deploy/launch/main.ts"], banner: { js: ANY_NODE }, external: [REGION] });
  spawnSync(process.execPath, [resolve(root, outfile), "--compile"], { stdio: "inherit" });
  return metafile;
}

/**
 * Builds the regional service as one file, in which a module runs only when it is imported. PGlite finds its
 * WebAssembly and its data next to that file.
 */
async function buildRegion() {
  const program = resolve(root, "dist", REGION);
  const put = (name, contents) => writeWhole(join(dirname(program), name), contents);
  const { outputFiles, metafile } = await esbuild.build({
    ...forNode,
    entryPoints: ["agent/region/main.ts"],
    outfile: program,
    banner: { js: banner },
    // pg looks for its optional native driver only when it is asked for.
    external: ["pg-native"],
    define: { EDSO_REGION_UI: JSON.stringify(await regionUiFiles()) },
    plugins: [],
    legalComments: "none",
  });
  const copied = [
    ...["pglite.wasm", "pglite.data", "initdb.wasm"].map(
      (name) => `node_modules/@electric-sql/pglite/dist/${name}`,
    ),
    ...["LICENSE", "deploy/region/edso-region.service", "deploy/region/Containerfile"],
  ];
  for (const path of copied) put(basename(path), readFileSync(resolve(root, path)));
  const withinPglite = readFileSync(resolve(root, "deploy/region/PGLITE-NOTICES"), "utf8");
  put("THIRD-PARTY-NOTICES", `${notices(metafile, basename(program))}\n${"-".repeat(80)}\n\n${withinPglite}`);
  writeWhole(program, inAscii(outputFiles[0].text));
}

/** Marks the core and its CBOR library as free of side effects, so that unused files are left out. */
function onlyWhatIsUsed(build) {
  build.onResolve({ filter: /^\./ }, ({ path, resolveDir }) => {
    const file = resolve(resolveDir, path);
    return /\/(agent\/core|node_modules\/cborg)\//.test(file) ? { path: file, sideEffects: false } : null;
  });
}

/**
 * Keeps package.json out of the parts. The version is then stored only in the launcher, where packaging can
 * change it.
 */
function manifestFromLauncher(build) {
  build.onResolve({ filter: /\/package\.json$/ }, ({ path, resolveDir }) =>
    resolve(resolveDir, path) === resolve(root, "package.json")
      ? { path: "edso:manifest", external: true }
      : null,
  );
}

/** Keeps the regional service out of the gateway's program. */
function withoutRegion(build) {
  build.onResolve({ filter: /\/runRegion\.ts$/ }, ({ path, importer }) =>
    importer === resolve(root, MAIN) ? { path, namespace: "no-region" } : null,
  );
  build.onLoad({ filter: /./, namespace: "no-region" }, () => ({
    contents: "export const runRegion = null;",
  }));
}

/**
 * Stubs out two WebAssembly modules that Noise instantiates when it loads, and that
 * adapters/transport/encryption.ts never calls.
 */
function withoutNoiseWasm(build) {
  const contents = "export const newInstance = () => null, digest = null; export class ChaCha20Poly1305 {}";
  build.onResolve({ filter: /^@chainsafe\/as-(sha256|chacha20poly1305)$/ }, ({ path, importer }) =>
    importer.includes("/@libp2p/noise/") ? { path, namespace: "unused" } : null,
  );
  build.onLoad({ filter: /./, namespace: "unused" }, () => ({ contents }));
}

/**
 * Replaces libp2p's `localeCompare`, which would page in 2 MiB of ICU. libp2p sorts addresses and keys only
 * to compare lists.
 */
function withoutCollator(build) {
  const compare = "\nfunction byCodeUnits(left, right) { return left < right ? -1 : left > right ? 1 : 0; }";
  const filter = /\/@libp2p\/peer-(store|record)\/.*\/(dedupe-addresses|to-peer-pb|peer-record\/utils)\.js$/;
  build.onLoad({ filter }, ({ path }) => {
    const source = readFileSync(path, "utf8");
    const changed = source.replace(/\b(a(?:\.\w+(?:\(\))?)*)\.localeCompare\(/g, "byCodeUnits($1, ");
    if (changed === source)
      throw new Error(`${path} no longer calls localeCompare as withoutCollator expects`);
    return { contents: changed + compare };
  });
}

/**
 * Embeds the files that the PDF code would read from node_modules: the fonts and a Unicode table. It also stubs
 * out the libraries for PNG images and for the shaping of Indic scripts, neither of which a bill contains.
 */
function selfContainedPdf(build) {
  build.onLoad({ filter: /\/agent\/app\/billing\/document\/pdf\/fontFiles\.ts$/ }, ({ path }) => {
    const fonts = [...readFileSync(path, "utf8").matchAll(/export const (\w+) = fontFile\(\s*("[^"]+")/g)];
    const lines = fonts.map(
      ([, name, file]) => `import _${name} from ${file}; export const ${name} = unpack(_${name});`,
    );
    const unpack =
      'import { gunzipSync } from "node:zlib"; const unpack = (text) => gunzipSync(Buffer.from(text, "base64"));';
    return { contents: [unpack, ...lines].join("\n") };
  });
  build.onLoad({ filter: /\.ttf$/ }, ({ path }) => ({
    contents: gzipSync(readFileSync(path), { level: 9 }),
    loader: "base64",
  }));
  build.onResolve({ filter: /^#binary-trie$/ }, ({ resolveDir }) => ({
    path: join(resolveDir, "binaryTrie.browser.js"),
  }));
  build.onResolve({ filter: /^(png-js|dfa)$/ }, ({ path }) => ({ path, namespace: "no-pdf" }));
  build.onLoad({ filter: /./, namespace: "no-pdf" }, () => ({
    contents: "export class StateMachine {} export default null;",
  }));
}

/**
 * Converts a part into a script, because Node 20 provides bytecode for scripts but not for modules.
 * Identifiers are not minified, because stack traces and error names use them.
 */
async function asScript({ path, text }) {
  const { withPlainExports } = await import("./deploy/launch/plainExports.js");
  const { code } = await esbuild.transform(await withPlainExports(text), {
    format: "cjs",
    target: "node20",
    supported: { "dynamic-import": false },
    minifyWhitespace: true,
    minifySyntax: true,
    lineLimit: LINE_CHARACTERS,
  });
  return [`./${basename(path)}`, `(function(__part,require){"use strict";${inAscii(code)}})\n`];
}

/**
 * Joins the parts into the format that deploy/launch/indexedFile.ts reads. The index also records how many
 * lines precede each part.
 */
function indexed(parts) {
  const pieces = {};
  let [whole, lines] = ["", 1];
  for (const [name, text] of parts) {
    pieces[name] = [whole.length, text.length, lines];
    whole += text;
    lines += text.split("\n").length - 1;
  }
  return `${JSON.stringify({ id: createHash("sha256").update(whole).digest("hex"), pieces })}\n${whole}`;
}

/**
 * Builds the web UI, which needs no external resources. Returns the JSON that agent/web/shared/assets.ts serves,
 * which maps each path to its gzipped file in base64.
 */
async function pageFiles() {
  const folder = resolve(root, "agent/ui");
  const options = {
    ...forBrowser(),
    splitting: true,
    alias: { "@ipld/dag-cbor": join(folder, "messageCbor.ts") },
    entryPoints: {
      page: join(folder, "main.ts"),
      style: join(folder, "style.css"),
      home: join(folder, "home/styles/home.css"),
      setup: join(folder, "setup.css"),
      accounts: join(folder, "accounts/accounts.css"),
    },
  };
  // These files are copied elsewhere, so each must be self-contained.
  const entryPoints = ["verify.ts", "verifier.ts", "verifier.css"].map((name) =>
    join(folder, "verifier", name),
  );
  const site = {
    entryPoints: ["site.ts", "site.css"].map((name) => join(folder, "site", name)),
    outdir: "/site",
  };
  const builds = await Promise.all(
    [options, { ...options, entryPoints, splitting: false }, { ...options, ...site }].map(esbuild.build),
  );
  return packedFiles({ "/": join(folder, "index.html"), "/site": join(folder, "site/index.html") }, builds);
}

/** Builds the regional service's web UI, in the same form as `pageFiles`. */
async function regionUiFiles() {
  const folder = resolve(root, "agent/region/ui/client");
  const entryPoints = ["main.ts", "styles/region.css"].map((name) => ({
    in: join(folder, name),
    out: "region",
  }));
  return packedFiles({ "/": join(folder, "index.html") }, [
    await esbuild.build({ ...forBrowser(), entryPoints }),
  ]);
}

function forBrowser() {
  return {
    absWorkingDir: root,
    outdir: "/",
    bundle: true,
    minify: true,
    plugins: [{ name: "core", setup: onlyWhatIsUsed }],
    charset: "utf8",
    format: "esm",
    target: ["es2022", "safari15.4", "chrome100", "firefox100"],
    logLevel: "warning",
    write: false,
  };
}

/** Packs the outputs of some builds, together with HTML files that are given by the path that serves them. */
function packedFiles(documents, builds) {
  const files = [
    ...Object.entries(documents).map(([path, file]) => [path, readFileSync(file, "utf8")]),
    ...builds.flatMap(({ outputFiles }) => outputFiles.map(({ path, text }) => [path, text])),
  ];
  const packed = files.map(([path, text]) => [path, gzipSync(text, { level: 9 }).toString("base64")]);
  return JSON.stringify(Object.fromEntries(packed));
}

/**
 * Reports that esbuild is missing, and returns the exit code. An install without devDependencies also runs
 * this script as `prepare`, and must not fail over a program that has not been requested yet. Packing or
 * publishing without the program must fail.
 */
function withoutEsbuild() {
  const { npm_lifecycle_event: event, npm_command: command = "" } = process.env;
  const isInstall = event === "prepare" && !["pack", "publish"].includes(command);
  const state = existsSync(resolve(root, outfile)) ? "was not rebuilt" : "was not built";
  console.error(
    `build: ${outfile} ${state} because esbuild is not installed; run \`npm ci --include=dev\` to install it`,
  );
  return isInstall ? 0 : EXIT_UNAVAILABLE;
}

/**
 * Escapes all non-ASCII characters. Node keeps the program's text in memory, and uses two bytes for every
 * character if a single one needs them. esbuild already escapes all except those in comments and regular
 * expressions.
 */
function inAscii(text) {
  return text.replace(/[\u0080-\uffff]/g, (wide) => `\\u${wide.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** Writes a file atomically, so that a process that starts meanwhile sees either the old or the new file. */
function writeWhole(path, contents) {
  const unfinished = `${path}.${process.pid}`;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(unfinished, contents);
  if (/\.m?js$/.test(path)) chmodSync(unfinished, 0o755);
  renameSync(unfinished, path);
}

/**
 * Returns the third-party notices. Each licence text appears once, below the packages that use it. The same
 * bundle always gives the same output.
 */
function notices(metafile, program) {
  const packagesByText = new Map();
  for (const folder of bundledPackages(metafile)) {
    const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
    const text = licenceText(folder, name, license);
    packagesByText.set(text, [...(packagesByText.get(text) ?? []), `${name} ${version} (${license})`]);
  }
  const parts = [...packagesByText].map(([text, packages]) => `${packages.join("\n")}\n\n${text}\n`);
  return [`${program} contains these packages, each under the terms that follow it.\n`, ...parts].join(
    `\n${"-".repeat(80)}\n\n`,
  );
}

/** Returns the sorted folders of the packages that contribute code to the bundle. */
function bundledPackages(metafile) {
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.entries(output.inputs));
  const folders = inputs
    .filter(([, { bytesInOutput }]) => bytesInOutput > 0)
    .map(([path]) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0])
    .filter((folder) => folder !== undefined);
  return [...new Set(folders)].sort().map((folder) => resolve(root, folder));
}

function licenceText(folder, name, license) {
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice)/i.test(file));
  if (files.length > 0)
    return files
      .sort()
      .map((file) => readFileSync(join(folder, file), "utf8").replaceAll("\r\n", "\n").trim())
      .join("\n\n");
  // Some packages of pg have their licence at the end of their README.
  const inReadme = /^Copyright \(c\)[\s\S]*?IN\s+THE\s+SOFTWARE\./m.exec(readmeOf(folder))?.[0];
  if (inReadme !== undefined) return inReadme;
  // This package names its licence and its author, but ships no licence text.
  if (name === "varint" && license === "MIT")
    return "By Chris Dickinson, under the MIT License, whose full text is given for other packages in this file.";
  if (/\bApache-2\.0\b/.test(license))
    return "Apache License 2.0. The text is the same as edso's own, in the file LICENSE.";
  throw new Error(
    `${name} is bundled but ships no licence text, and its licence is not Apache-2.0: ${license}`,
  );
}

function readmeOf(folder) {
  const path = join(folder, "README.md");
  return existsSync(path) ? readFileSync(path, "utf8") : "";
}
