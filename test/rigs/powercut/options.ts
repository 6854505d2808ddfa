/** The command-line options of `npm run rig -- powercut`. */
import { drawnSeed, oneOf, parseFlags, whole } from "../rig.ts";
import { PLANTS, PRODUCT } from "./program.ts";

export type PowercutOptions = {
  /** The total number of cuts, including those in the result file for the same sources. */
  readonly cuts: number;
  /** The seed of the first street. Each further street takes the next number. */
  readonly seed: number;
  /** `product`, or the name of a bug to plant. */
  readonly plant: string;
  /** The file to which results are appended, or null. */
  readonly file: string | null;
  readonly isReport: boolean;
  /** If the machine cannot run the rig, the run is reported as skipped instead of failed. */
  readonly isCi: boolean;
  readonly isQuiet: boolean;
  readonly hasSmallJournals: boolean;
};

export const USAGE = `npm run rig -- powercut --cuts N --seed S [--file .powercut/cuts.jsonl] [--quiet] [--small-journals]
npm run rig -- powercut --plant ${Object.keys(PLANTS).join("|")} [--cuts N]
npm run rig -- powercut --report [--file …]`;

const DEFAULT_FILE = ".powercut/cuts.jsonl";
/** This many cuts take about a minute. */
const CI_CUTS = "24";

/** Parses the arguments after the script's name. @throws UsageError */
export function readPowercutOptions(argv: readonly string[]): PowercutOptions {
  const {
    cuts,
    seed,
    plant: planted,
    file,
    report,
    ci: isCi,
    quiet,
    "small-journals": hasSmallJournals,
  } = parseFlags({
    args: [...argv],
    options: {
      cuts: { type: "string" },
      seed: { type: "string" },
      plant: { type: "string", default: PRODUCT },
      file: { type: "string" },
      report: { type: "boolean", default: false },
      ci: { type: "boolean", default: false },
      "small-journals": { type: "boolean", default: false },
      quiet: { type: "boolean", default: false },
    },
  }).values;
  const plant = oneOf("plant", planted, [PRODUCT, ...Object.keys(PLANTS)]);
  return {
    cuts: whole("cuts", cuts ?? (isCi ? CI_CUTS : "100")),
    seed: whole("seed", seed ?? `${isCi ? drawnSeed() : 1}`),
    plant,
    file: file ?? (isCi || plant !== PRODUCT ? null : DEFAULT_FILE),
    isReport: report,
    isCi,
    isQuiet: quiet || isCi,
    hasSmallJournals,
  };
}
