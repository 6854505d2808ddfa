/** The command-line options of `npm run rig -- campaign`. */
import { oneOf, parseFlags, positive, whole } from "../rig.ts";
import { PROPERTIES } from "./properties.ts";

export type CampaignOptions = {
  /** The number of cases for each property, including those of earlier runs with the same seed. */
  readonly cases: number;
  /** Null selects the seed of the result file, or a random one if there is none. */
  readonly seed: number | null;
  readonly properties: readonly string[];
  readonly workers: number;
  /** Stops the run after this time, and keeps the results so far. */
  readonly minutes: number | null;
  readonly file: string;
  readonly isReport: boolean;
};

export const USAGE = `npm run rig -- campaign [--cases 1000000] [--seed N] [--property ${Object.keys(PROPERTIES).join("|")}] [--workers 2] [--minutes M] [--file .campaign/market.jsonl]
npm run rig -- campaign --report [--file …]`;

/** Parses the arguments after the script's name. @throws UsageError */
export function readOptions(args: readonly string[]): CampaignOptions {
  const { values } = parseFlags({
    args: [...args],
    options: {
      cases: { type: "string", default: "1000000" },
      seed: { type: "string" },
      property: { type: "string" },
      workers: { type: "string", default: "2" },
      minutes: { type: "string" },
      file: { type: "string", default: ".campaign/market.jsonl" },
      report: { type: "boolean", default: false },
    },
  });
  const { property } = values;
  const properties = Object.keys(PROPERTIES);
  return {
    cases: whole("cases", values.cases, 1),
    seed: values.seed === undefined ? null : whole("seed", values.seed),
    properties: property === undefined ? properties : [oneOf("property", property, properties)],
    workers: whole("workers", values.workers, 1),
    minutes: values.minutes === undefined ? null : positive("minutes", values.minutes),
    file: values.file,
    isReport: values.report,
  };
}
