/** Runs computed/main.ts bundled as the product is, from the sources of the checkout that the program was built in. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join, relative, resolve } from "node:path";
import { promisify } from "node:util";
import { build, type Plugin } from "esbuild";
import type { Figure, Run } from "./figure.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const ONE_BY_ONE =
  'import { nodeVerifier } from "./nodeVerifier.ts"; export const batchVerify = () => nodeVerifier().verify;';

/** Modules that earlier releases have under another name. The function that each exports has the module's name. */
const EARLIER_NAMES: Readonly<Record<string, string>> = {
  validateBlock: "judgeBlock",
  validateForSettlement: "judgeForSettlement",
};

/** The bundle of each program is built once, for all targets. */
const bundles = new Map<string, Promise<Uint8Array>>();

export async function measureComputed(id: string, { program, size }: Run): Promise<readonly Figure[]> {
  const outfile = join(ROOT, `dist/bench-${process.pid}.js`);
  const bundle = bundles.get(program) ?? bundleOf(program);
  bundles.set(program, bundle);
  await mkdir(dirname(outfile), { recursive: true });
  await writeFile(outfile, await bundle);
  const running = promisify(execFile)(process.execPath, [outfile, id, size], { cwd: ROOT });
  return JSON.parse((await running.finally(() => rm(outfile))).stdout);
}

async function bundleOf(program: string): Promise<Uint8Array> {
  const { outputFiles } = await build({
    entryPoints: [join(import.meta.dirname, "computed/main.ts")],
    write: false,
    bundle: true,
    platform: "node",
    format: "esm",
    packages: "external",
    plugins: [sourcesOf(resolve(program, "../.."))],
  });
  return outputFiles[0]!.contents;
}

function sourcesOf(checkout: string): Plugin {
  if (!existsSync(join(checkout, "agent"))) throw new Error(`${checkout} has no sources`);
  return {
    name: "checkout",
    setup(bundler) {
      if (checkout === ROOT) return;
      bundler.onResolve({ filter: /^\..*\.ts$/ }, ({ path, resolveDir }) => {
        const own = join(resolveDir, path);
        const other = join(checkout, relative(ROOT, own));
        return own.startsWith(`${ROOT}/`) && !own.startsWith(import.meta.dirname) && existsSync(other)
          ? { path: other }
          : null;
      });
      bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const name = basename(path, ".ts");
        const earlier = EARLIER_NAMES[name];
        if (earlier === undefined || path.startsWith(`${checkout}/`)) return null;
        const file = JSON.stringify(join(checkout, relative(ROOT, dirname(path)), `${earlier}.ts`));
        return { contents: `export * from ${file}; export { ${earlier} as ${name} } from ${file};` };
      });
      // This checkout's module is requested only if the measured release has none.
      bundler.onLoad({ filter: /batchVerify\.ts$/ }, ({ path }) =>
        path.startsWith(`${checkout}/`) ? null : { contents: ONE_BY_ONE },
      );
    },
  };
}
