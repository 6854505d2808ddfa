/**
 * `npm run rig -- years` simulates a street over many years. It bundles the scenario with its replacement modules, and
 * runs it.
 */

import { rm } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build, type Plugin } from "esbuild";
import { KEEP_DAYS } from "../../../agent/core/membership/keepDays.ts";
import { cheapDirectory, endOfRun, parseFlags, runRig, type Totals, whole } from "../rig.ts";
import type * as Scenario from "./scenario.ts";

const HERE = fileURLToPath(new URL(".", import.meta.url));
const STAND_INS = join(HERE, "standIns.ts");
/** The bundle is stored here so that it finds the packages. */
const CACHE = join(HERE, "../../../node_modules/.cache");
/** The modules and their exports that are replaced. */
const REPLACED = [
  [/\/(signature|fixtureSignatures)\.ts$/, "signMessage, publicKeyOf"],
  [/\/bytes\.ts$/, "joinBytes"],
  [/\/nodeVerifier\.ts$/, "nodeVerifier"],
  [/\/contracts\.ts$/, "NEWEST_PROTOCOL_VERSION"],
] as const;

const standIns: Plugin = {
  name: "stand-ins",
  setup(bundler) {
    for (const [filter, name] of REPLACED) {
      bundler.onResolve({ filter, namespace: "file" }, ({ path, importer, resolveDir }) =>
        importer === STAND_INS
          ? null
          : { path: path.startsWith(".") ? join(resolveDir, path) : path, namespace: name },
      );
      bundler.onLoad({ filter: /./, namespace: name }, ({ path }) => ({
        contents: `export * from ${JSON.stringify(path)}; export { ${name} } from "./standIns.ts";`,
        resolveDir: HERE,
      }));
    }
  },
};

function read(args: readonly string[]): Scenario.YearsOptions {
  const text = (usual: string) => ({ type: "string", default: usual }) as const;
  const { values } = parseFlags({
    args: [...args],
    options: {
      members: text("20"),
      years: text("10"),
      days: text("365"),
      keep: text("400"),
      live: text("1"),
    },
  });
  return {
    members: whole("members", values.members, 10, 190),
    years: whole("years", values.years, 1, 100),
    daysAYear: whole("days", values.days, 12, 365),
    liveEvery: whole("live", values.live),
    keepDays: whole("keep", values.keep, KEEP_DAYS.least, KEEP_DAYS.most),
  };
}

async function run(options: Scenario.YearsOptions): Promise<Totals> {
  const outfile = join(CACHE, `years-${process.pid}.mjs`);
  await build({
    entryPoints: [join(HERE, "scenario.ts")],
    outfile,
    bundle: true,
    format: "esm",
    platform: "node",
    packages: "external",
    plugins: [standIns],
  });
  const { runYears }: typeof Scenario = await import(pathToFileURL(outfile).href).finally(() => rm(outfile));
  const directory = await cheapDirectory("years");
  return runYears(options, directory, endOfRun()).finally(() => rm(directory, { recursive: true }));
}

const usage = "npm run rig -- years [--members 20] [--years 10] [--days 365] [--keep 400] [--live 1]";
process.exitCode = await runRig({ name: "years", usage, read, run });
