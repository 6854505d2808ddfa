/** The command-line options of `npm run rig -- chaos`. */
import { allowedIntervalSeconds } from "../../../agent/demo/street/street.ts";
import { drawnSeed, IGNORE_TIMING, parseFlags, positive, UsageError, whole } from "../rig.ts";

export type ChaosOptions = {
  readonly gateways: number;
  readonly minutes: number;
  readonly seed: string;
  readonly intervalSeconds: number;
  /** The largest number of gateways that may be down at the same time. */
  readonly downMost: number;
  /** How often all gateways are killed and restarted at the same instant. */
  readonly allAtOnce: number;
  /** Replaces the ten minutes of kills with a restart of all gateways and the return of one that was offline. */
  readonly isRestartTogether: boolean;
  /** The number of blocks that the others build while one gateway is offline. */
  readonly blocksAway: number;
  /** If above 0, selects the third scenario. The street starts with this many blocks, which one gateway lacks. */
  readonly blocksPrepared: number;
  /** Starts that gateway after the others are running, instead of together with them. */
  readonly isAwayAlone: boolean;
  /** How long the street runs undisturbed between the last kill and the checks. */
  readonly quietSeconds: number;
  /** False when a slow street must not fail the run. */
  readonly isTimed: boolean;
  readonly isJson: boolean;
  /** Null selects a temporary directory, which is removed if every check passes. */
  readonly dataDir: string | null;
};

export const USAGE = `npm run rig -- chaos [--gateways 7] [--minutes 10] [--seed TEXT] [--interval-seconds 5] [--down-most 2] [--all-at-once 3] [--quiet-seconds 30] [--ignore-timing] [--json] [--data DIR]
npm run rig -- chaos --restart-together [--blocks-away 60] [--month | --blocks-prepared N] [--away-alone] […]`;

/** The number of quarter-hours in 31 days. */
const BLOCKS_OF_A_MONTH = 2_976;
/** The range of the number of prepared blocks. The offline gateway has the first three. */
const PREPARED = { min: 10, max: 20_000 } as const;

/** The second scenario uses short intervals, so that many blocks take little time. */
const DEFAULT_INTERVAL_SECONDS = { kills: "5", together: "2" } as const;

/** Parses the arguments after the script's name. @throws UsageError */
export function readChaosOptions(argv: readonly string[]): ChaosOptions {
  const values = parse(argv);
  const isRestartTogether = values["restart-together"] === true;
  const usual = isRestartTogether ? DEFAULT_INTERVAL_SECONDS.together : DEFAULT_INTERVAL_SECONDS.kills;
  const gateways = whole("gateways", values.gateways, 2, 40);
  const intervalSeconds = whole("interval-seconds", values["interval-seconds"] ?? usual, 1, 900);
  const allowed = allowedIntervalSeconds();
  if (!allowed.includes(intervalSeconds)) {
    throw new UsageError(`--interval-seconds is ${intervalSeconds}: give one of ${allowed.join(", ")}`);
  }
  return {
    gateways,
    minutes: positive("minutes", values.minutes),
    seed: values.seed ?? String(drawnSeed()),
    intervalSeconds,
    downMost: whole("down-most", values["down-most"], 0, gateways - 1),
    allAtOnce: whole("all-at-once", values["all-at-once"], 0, 100),
    isRestartTogether,
    blocksAway: whole("blocks-away", values["blocks-away"], 1, 100_000),
    ...preparedOf(values, isRestartTogether),
    quietSeconds: whole("quiet-seconds", values["quiet-seconds"]),
    isTimed: !values["ignore-timing"],
    isJson: values.json === true,
    dataDir: values.data ?? null,
  };
}

function preparedOf(values: ReturnType<typeof parse>, isRestartTogether: boolean) {
  const { month, "blocks-prepared": given } = values;
  const wanted = given ?? (month === true ? String(BLOCKS_OF_A_MONTH) : undefined);
  const isAwayAlone = values["away-alone"] === true;
  if (wanted === undefined) {
    if (isAwayAlone) throw new UsageError("--away-alone is for --month or --blocks-prepared");
    return { blocksPrepared: 0, isAwayAlone };
  }
  if (!isRestartTogether) throw new UsageError("prepared blocks are for --restart-together");
  return { blocksPrepared: whole("blocks-prepared", wanted, PREPARED.min, PREPARED.max), isAwayAlone };
}

function parse(argv: readonly string[]) {
  return parseFlags({
    args: [...argv],
    options: {
      gateways: { type: "string", default: "7" },
      minutes: { type: "string", default: "10" },
      seed: { type: "string" },
      "interval-seconds": { type: "string" },
      "down-most": { type: "string", default: "2" },
      "all-at-once": { type: "string", default: "3" },
      "restart-together": { type: "boolean" },
      "blocks-away": { type: "string", default: "60" },
      month: { type: "boolean" },
      "blocks-prepared": { type: "string" },
      "away-alone": { type: "boolean" },
      "quiet-seconds": { type: "string", default: "30" },
      ...IGNORE_TIMING,
      json: { type: "boolean" },
      data: { type: "string" },
    },
  }).values;
}
