/** Faults that the rig must find. All but `any-key-opens` put the behaviour of release 0.3.0 back. */
import { readFile, symlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Plugin } from "esbuild";
import { type Patch, withPlantedBug } from "../../support/sources/plantedBug.ts";
import type { runStreet } from "./runStreet.ts";

export const FAULTS = {
  "any-member-bills": [
    {
      file: "agent/app/accounts/delivery/ownBills.ts",
      from: " && standing.isConfirmed === true",
      to: "",
    },
  ],
  "review-hides-iban": [
    { file: "agent/cli/street/treasurer.ts", from: "    ...destinationLines(plan),\n", to: "" },
    {
      file: "agent/app/accounts/treasury/takeOver.ts",
      from: "if (plan.unknownIbans.length > 0)",
      to: "if (false)",
    },
  ],
  "handover-is-forgotten": [
    {
      file: "agent/services/records/waitingHandover.ts",
      from: "if (stored !== null) poolAgain(modules, stored);",
      to: "",
    },
  ],
  "handover-does-not-ask": [
    {
      file: "agent/app/accounts/treasury/takeOver.ts",
      from: "if (revision === undefined) return { isComplete: true, unprotected };",
      to: "return { isComplete: true, unprotected };",
    },
  ],
  "any-key-opens": [
    {
      file: "agent/app/founding/gridAdminSuccession.ts",
      from: "if (place === line.length) return;",
      to: "return;",
    },
  ],
  "older-prices-win": [
    {
      file: "agent/services/pools/overtakenPolicies.ts",
      from: "const first = Math.min(...sequences);",
      to: "const first = Infinity;",
    },
    {
      file: "agent/region/steering/streetQueue.ts",
      from: "else if (followsLost &&",
      to: "else if (false &&",
    },
  ],
  "recovery-refuses-prices": [
    { file: "agent/services/region/answerIntake.ts", from: "isOfOtherEpoch || ", to: "" },
  ],
  "restored-founder-votes": [
    {
      file: "agent/services/network/neighbourSearch.ts",
      from: "    this.#follow();\n",
      to: "void this.continueAlone();",
    },
  ],
} as const satisfies Readonly<Record<string, readonly Patch[]>>;

export type Fault = keyof typeof FAULTS;

const PACKAGES = fileURLToPath(new URL("../../../node_modules", import.meta.url));

/** Lets the whole product run from a bundle. Packages load on demand, and the web UI has no static files. */
const WHOLE_PRODUCT: Plugin = {
  name: "whole-product",
  setup(bundler) {
    const options = bundler.initialOptions;
    const outdir = dirname(options.outfile ?? "");
    delete options.outfile;
    Object.assign(options, {
      outdir,
      entryNames: "planted",
      outExtension: { ".js": ".mjs" },
      splitting: true,
      packages: "external",
      define: { EDSO_PAGE: JSON.stringify("{}") },
    });
    bundler.onStart(() => symlink(PACKAGES, join(outdir, "node_modules")));
    bundler.onLoad({ filter: /fontFiles\.ts$/ }, async ({ path }) => ({
      contents: (await readFile(path, "utf8")).replace(
        /import\.meta\.url/,
        JSON.stringify(pathToFileURL(path)),
      ),
      loader: "ts",
    }));
  },
};

/** Passes a {@link runStreet} to `use` whose gateways and region have the faults. */
export async function withFaults<T>(
  faults: readonly Fault[],
  use: (run: typeof runStreet) => Promise<T>,
): Promise<T> {
  return await withPlantedBug<{ runStreet: typeof runStreet }, Promise<T>>(
    "test/rigs/administration/runStreet.ts",
    faults.flatMap((fault): readonly Patch[] => FAULTS[fault]),
    (planted) => use(planted.runStreet),
    [WHOLE_PRODUCT],
  );
}
