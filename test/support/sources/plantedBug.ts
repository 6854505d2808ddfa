/**
 * Runs a test module against a core with one rule broken. The source is patched during bundling, so the product needs
 * no switch for it. A patch fails if its text is not found.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build, type Plugin } from "esbuild";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));

/** One change of one file of the product. */
export type Patch = {
  /** The path from the root of the repository. */
  readonly file: string;
  /** The text to replace, which must occur exactly once. */
  readonly from: string;
  readonly to: string;
};

/**
 * Bundles a test module with the patches, passes its exports to `use`, and returns the result.
 * @param module The path from the root of the repository.
 * @param plugins Further plugins for the bundler.
 */
export async function withPlantedBug<Exports, T>(
  module: string,
  patches: readonly Patch[],
  use: (exports: Exports) => T | Promise<T>,
  plugins: readonly Plugin[] = [],
): Promise<T> {
  return withTemporaryDirectory(async (directory) => {
    const outfile = join(directory, "planted.mjs");
    await bundleModule(module, outfile, [patching(patches), ...plugins]);
    return use((await import(pathToFileURL(outfile).href)) as Exports);
  });
}

/** Bundles a module, given by its path from the root of the repository, into the ES module `outfile`. */
export async function bundleModule(
  module: string,
  outfile: string,
  plugins: readonly Plugin[],
): Promise<void> {
  await build({
    entryPoints: [join(ROOT, module)],
    outfile,
    bundle: true,
    format: "esm",
    platform: "node",
    // Bundled CommonJS libraries load Node's own modules with `require`.
    banner: { js: 'const require = process.getBuiltinModule("node:module").createRequire(import.meta.url);' },
    logLevel: "silent",
    plugins: [...plugins],
  });
}

function patching(patches: readonly Patch[]): Plugin {
  return {
    name: "planted-bug",
    setup(bundler) {
      for (const file of new Set(patches.map((patch) => patch.file))) {
        const filter = new RegExp(`${file.replaceAll(/[.\\/]/g, (mark) => `\\${mark}`)}$`);
        bundler.onLoad({ filter }, async ({ path }) => {
          let contents = await readFile(path, "utf8");
          for (const patch of patches) if (patch.file === file) contents = patched(contents, patch);
          return { contents, loader: "ts" };
        });
      }
    },
  };
}

function patched(source: string, { file, from, to }: Patch): string {
  if (source.split(from).length !== 2) throw new RangeError(`${file}: not once: ${from}`);
  return source.replace(from, () => to);
}
