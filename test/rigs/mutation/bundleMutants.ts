/** Bundles test files with switches in the mutated sources. No file of the working tree changes. */
import { readFile, symlink } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import { build, type Plugin } from "esbuild";
import { REPO } from "./areas.ts";
import type { Mutation } from "./mutations.ts";
import { INTEGERS } from "./operators.ts";
import { SWITCH, withSwitches } from "./switches.ts";

/**
 * `path` is a module that exports the bundle as a function, so that each call makes fresh modules. The function sets
 * `$module.exports` to a loader for each test file, and gets `packages` through `$require`.
 */
export type MutantBundle = { readonly path: string; readonly packages: readonly string[] };

/**
 * Builds the bundle.
 *
 * @throws BuildFailure when a test or a mutation does not compile, so that the rig never counts it as caught
 */
export async function bundleMutants(
  testFiles: readonly string[],
  mutations: readonly Mutation[],
  directory: string,
): Promise<MutantBundle> {
  const loaders = testFiles.map((file) => `"${file}": () => import("./${file}")`);
  const outfile = join(directory, "mutants.mjs");
  // The bundle itself loads the packages that the sources import with `import()`.
  await symlink(join(REPO, "node_modules"), join(directory, "node_modules"));
  const packages = new Set<string>();
  await build({
    absWorkingDir: REPO,
    stdin: { contents: `$module.exports = { ${loaders.join(", ")} };`, resolveDir: REPO },
    bundle: true,
    outfile,
    banner: { js: `export default function ($module, $require, ${SWITCH}) {` },
    footer: { js: "}" },
    platform: "node",
    // Only this format lets a test file use `await` at its top level.
    format: "esm",
    target: "node26",
    plugins: [requiring(packages), mutating(mutations)],
    logLevel: "silent",
  });
  return { path: outfile, packages: [...packages] };
}

/** Turns each import of a package into a call of `$require`, because a function cannot contain import statements. */
function requiring(packages: Set<string>): Plugin {
  return {
    name: "requiring",
    setup(bundler) {
      bundler.onResolve({ filter: /^[\w@]/ }, ({ path, kind, namespace }) => {
        if (kind === "dynamic-import") return { path, external: true };
        packages.add(path);
        return { path, namespace: namespace === "package" ? "names" : "package" };
      });
      bundler.onLoad({ filter: /./, namespace: "package" }, ({ path }) => ({
        contents: `export * from "${path}"; export default $require("${path}").default;`,
      }));
      bundler.onLoad({ filter: /./, namespace: "names" }, ({ path }) => ({
        contents: `module.exports = $require("${path}");`,
      }));
    },
  };
}

function mutating(mutations: readonly Mutation[]): Plugin {
  const mutated = new Set(mutations.map(({ file }) => file));
  const integers = `import * as ${INTEGERS} from ${JSON.stringify(join(REPO, "agent/core/integers.ts"))};`;
  return {
    name: "mutating",
    setup(bundler) {
      bundler.onLoad({ filter: /\.ts$/ }, async ({ path }) => {
        const file = relative(REPO, path);
        const written = await readFile(path, "utf8");
        const source = mutated.has(file) ? withSwitches(file, written, mutations) + integers : written;
        const contents = source
          .replaceAll("import.meta.url", JSON.stringify(pathToFileURL(path).href))
          .replaceAll("import.meta.dirname", JSON.stringify(dirname(path)));
        return { contents, loader: "ts" };
      });
    },
  };
}
