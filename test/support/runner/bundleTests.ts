/**
 * Bundles the test files once for a whole run, so that their processes load JavaScript and compile nothing. This takes
 * a third of the work of a process that compiles its own imports. Packages are not bundled, and come from the
 * repository.
 */
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { SourceMap } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join, relative, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build, type Plugin } from "esbuild";
import { RAISING } from "../sources/sourceCodes.ts";
import { CODES_FILE, tellingCodes } from "./reachedCodes.ts";

/** Test files that are ready to run. */
export type TestBundle = {
  /** False if some file has an error, so that the files could not be bundled together. */
  readonly isWhole: boolean;
  /**
   * Returns the paths that Node runs for a test file: the entry point of its process, and the bundled file.
   * @throws BuildFailure if this file could not be bundled
   */
  readonly programOf: (file: string) => Promise<readonly [entry: string, program: string]>;
  /** Replaces positions in bundles by positions in the sources. */
  readonly withSources: (text: string) => string;
  /** Removes the bundles. */
  readonly remove: () => void;
};

const REPO = fileURLToPath(new URL("../../..", import.meta.url));
const ENTRY = join(REPO, "test/support/runner/runInChild.ts");
const COUNTED_UVU = join(REPO, "test/support/runner/countedUvu.ts");
const NOTING_ASSERT = join(REPO, "test/support/runner/notingAssert.ts");
const BUILD_ONCE = join(REPO, "test/support/runner/buildOnce.ts");
const MEASURES_CODES = process.env[CODES_FILE] !== undefined;
const BUNDLED_PACKAGES = /^(zod|cborg|multiformats|hono|@noble\/\w+|@scure\/base|@ipld\/dag-cbor)(\/|$)/;
const PLACE = /(?:file:\/\/)?(\/[^\s():]+\.js):(\d+):(\d+)/g;

/** Bundles the test files. An error in one file is reported only when its program is requested. */
export async function bundleTests(files: readonly string[]): Promise<TestBundle> {
  const root = realpathSync(mkdtempSync(join(tmpdir(), "edso-bundle-")));
  symlinkSync(join(REPO, "node_modules"), join(root, "node_modules"));
  const together = join(root, "all");
  const isWhole = await bundle(files, together).then(
    () => true,
    () => false,
  );
  const directoryOf = async (file: string): Promise<string> => {
    if (isWhole && files.includes(file)) return together;
    const alone = mkdtempSync(join(root, "one-"));
    await bundle([file], alone);
    return alone;
  };
  return {
    isWhole,
    programOf: async (file) => {
      const directory = await directoryOf(file);
      return [programIn(directory, ENTRY), programIn(directory, file)];
    },
    withSources: (text) =>
      text.replace(PLACE, (place, path: string, line: string, column: string) =>
        path.startsWith(root) ? sourceOf(path, Number(line), Number(column)) : place,
      ),
    remove: () => rmSync(root, { recursive: true, force: true }),
  };
}

async function bundle(files: readonly string[], outdir: string): Promise<void> {
  await build({
    absWorkingDir: REPO,
    entryPoints: [ENTRY, ...new Set(files.map((file) => resolve(file)))],
    outdir,
    outbase: REPO,
    bundle: true,
    splitting: true,
    platform: "node",
    format: "esm",
    target: "node26",
    sourcemap: "linked",
    sourcesContent: false,
    define: {
      "import.meta.url": "sourceUrl",
      "import.meta.dirname": "sourceDirectory",
      BUNDLE_DIRECTORY: JSON.stringify(outdir),
    },
    plugins: [PLACES, WRAPPERS, PACKAGES],
    logLevel: "silent",
  });
}

/** Makes `import.meta` name the source and not the bundle, so that a source still finds the files beside it. */
const PLACES: Plugin = {
  name: "places",
  setup(bundler) {
    bundler.onLoad({ filter: /\.ts$/ }, async ({ path }) => {
      const written = await readFile(path, "utf8");
      const source = MEASURES_CODES && RAISING.test(relative(REPO, path)) ? tellingCodes(written) : written;
      if (!source.includes("import.meta.")) return { contents: source, loader: "ts" };
      const url = `const sourceUrl = ${JSON.stringify(pathToFileURL(path).href)};`;
      const directory = `const sourceDirectory = ${JSON.stringify(dirname(path))};`;
      return { contents: `${url} ${directory} ${source}`, loader: "ts" };
    });
  },
};

/** Resolves each of these modules to the runner's wrapper, for every importer except that wrapper. */
const WRAPPERS: Plugin = {
  name: "wrappers",
  setup(bundler) {
    bundler.onResolve({ filter: /\/buildNow\.ts$/ }, ({ importer }) =>
      importer === BUILD_ONCE ? null : { path: BUILD_ONCE },
    );
    bundler.onResolve({ filter: /^uvu$/ }, ({ importer }) =>
      importer === COUNTED_UVU ? null : { path: COUNTED_UVU },
    );
    bundler.onResolve({ filter: /^uvu\/assert$/ }, ({ importer }) =>
      MEASURES_CODES && importer !== NOTING_ASSERT ? { path: NOTING_ASSERT } : null,
    );
  },
};

/** Bundles only these packages, because most tests load them and Node is slow to load their many small files. */
const PACKAGES: Plugin = {
  name: "packages",
  setup(bundler) {
    bundler.onResolve({ filter: /^[^./#]/ }, ({ path, kind }) =>
      kind === "entry-point" || BUNDLED_PACKAGES.test(path) ? null : { path, external: true },
    );
  },
};

function programIn(directory: string, file: string): string {
  return join(directory, relative(REPO, resolve(file)).replace(/\.ts$/, ".js"));
}

function sourceOf(path: string, line: number, column: number): string {
  if (!existsSync(`${path}.map`)) return `${path}:${line}:${column}`;
  const map = new SourceMap(JSON.parse(readFileSync(`${path}.map`, "utf8")));
  const entry = map.findEntry(line - 1, column - 1);
  if (!("originalSource" in entry)) return `${path}:${line}:${column}`;
  const source = resolve(dirname(path), entry.originalSource);
  return `${source}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
}
