/** Lists the commands of `edso region`. A command's module is imported only when it is needed. */
import type { Command } from "commander";
import type { Example } from "../../cli/manual/examples.ts";
import type { RegionDependencies } from "./dependencies.ts";

/** One command below `edso region`. */
export type RegionCommand = {
  /** One line that fits beside the name in 80 columns. */
  readonly summary: string;
  /** Whole command lines for `--help` and the reference. A test parses each of them. */
  readonly examples: readonly Example[];
  /** Builds the command, without its name and summary. */
  readonly load: (dependencies: RegionDependencies) => Promise<Command>;
};

type Rows = Readonly<Record<string, RegionCommand>>;

const OPERATOR: Rows = {};

const GRID_ADMIN: Rows = {};

const REGULATOR: Rows = {};

const SUPPLIER: Rows = {};

const ANY_ROLE: Rows = {
  whoami: {
    summary: "check the connection, and show the login's role and areas",
    examples: [
      [
        "edso region whoami --url https://region.example.org --token-file regulator.token",
        "Check that the service accepts this token.",
      ],
    ],
    load: async (dependencies) => (await import("./whoami.ts")).whoamiCommand(dependencies),
  },
};

/** The commands under the headings of `edso region --help`. */
export const REGION_COMMANDS: Readonly<Record<string, Rows>> = {
  "On the server": OPERATOR,
  "For the GridAdmin": GRID_ADMIN,
  "For the Regulator": REGULATOR,
  "For the supplier": SUPPLIER,
  "For several roles": ANY_ROLE,
};
