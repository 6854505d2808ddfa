/** The command line of the simulator. */
import { oneOf, parseFlags, UsageError, whole } from "../rig.ts";
import type { Chunk } from "./chunk.ts";
import { MODES } from "./scenario.ts";

/** A parsed command line. */
export type SimCommand =
  | { readonly kind: "seeds"; readonly chunk: Chunk; readonly lines: number; readonly workers: number }
  | { readonly kind: "campaign"; readonly chunk: Chunk; readonly file: string; readonly workers: number }
  | { readonly kind: "report"; readonly file: string }
  | { readonly kind: "record"; readonly file: string }
  | { readonly kind: "ci"; readonly total: number; readonly workers: number }
  | { readonly kind: "twins"; readonly rounds: number; readonly sampled: number }
  | { readonly kind: "scale"; readonly members: number; readonly heights: number }
  | { readonly kind: "bugs"; readonly pattern: string; readonly seeds: number };

export const USAGE = `npm run rig -- sim --seed N [--mode ${MODES.join("|")}] [--n 4] [--byzantine 1] [--lines 60]
npm run rig -- sim --seeds A..B [--mode …] [--n …] [--byzantine …] [--workers 2]
npm run rig -- sim --campaign safety --seeds A..B [--n …] [--workers 2] [--file .sim/campaign.jsonl]
npm run rig -- sim --ci [--total 1000] [--workers 2]
npm run rig -- sim --report [--file …]
npm run rig -- sim --record [--file …]
npm run rig -- sim --twins [--rounds 3] [--sampled COUNT]
npm run rig -- sim --scale 200 [--heights 200]
npm run rig -- sim --bugs [PATTERN] [--most 400]`;

const DEFAULT_FILE = ".sim/campaign.jsonl";

/**
 * Parses the arguments after the script's name.
 * @throws UsageError if they are invalid
 */
export function parseCommand(args: readonly string[]): SimCommand {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: {
      seed: { type: "string" },
      seeds: { type: "string" },
      mode: { type: "string", default: "safety" },
      n: { type: "string" },
      byzantine: { type: "string" },
      lines: { type: "string", default: "60" },
      workers: { type: "string", default: "2" },
      campaign: { type: "string" },
      file: { type: "string", default: DEFAULT_FILE },
      record: { type: "boolean", default: false },
      report: { type: "boolean", default: false },
      ci: { type: "boolean", default: false },
      total: { type: "string", default: "1000" },
      twins: { type: "boolean", default: false },
      sampled: { type: "string", default: "0" },
      rounds: { type: "string", default: "3" },
      bugs: { type: "boolean", default: false },
      scale: { type: "string" },
      heights: { type: "string", default: "200" },
      most: { type: "string", default: "400" },
    },
  });
  const { file } = values;
  const workers = whole("workers", values.workers, 1);
  if (values.report) return { kind: "report", file };
  if (values.record) return { kind: "record", file };
  if (values.ci) return { kind: "ci", total: whole("total", values.total, 1), workers };
  if (values.twins)
    return {
      kind: "twins",
      rounds: whole("rounds", values.rounds),
      sampled: whole("sampled", values.sampled),
    };
  if (values.scale !== undefined)
    return {
      kind: "scale",
      members: whole("scale", values.scale),
      heights: whole("heights", values.heights),
    };
  if (values.bugs) return { kind: "bugs", pattern: positionals[0] ?? "", seeds: whole("most", values.most) };
  const [from, to] = seedRange(values.seed, values.seeds);
  const members = values.n === undefined ? null : whole("n", values.n);
  const byzantine = values.byzantine === undefined ? null : whole("byzantine", values.byzantine);
  const chunk = { mode: oneOf("mode", values.campaign ?? values.mode, MODES), from, to, members, byzantine };
  if (values.campaign !== undefined) return { kind: "campaign", chunk, file, workers };
  return { kind: "seeds", chunk, lines: whole("lines", values.lines), workers };
}

function seedRange(seed: string | undefined, seeds: string | undefined): readonly [number, number] {
  if (seed !== undefined) return [whole("seed", seed), whole("seed", seed)];
  const [from, to] = (seeds ?? "").split("..");
  if (from === undefined || to === undefined) throw new UsageError("say --seed N or --seeds A..B");
  return [whole("seeds", from), whole("seeds", to)];
}
