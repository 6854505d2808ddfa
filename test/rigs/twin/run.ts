/** `npm run rig -- twin` checks that a bill is what flowed, whichever gateways were offline. */
import { drawnSeed, oneOf, parseFlags, runRig, valueFlag, whole } from "../rig.ts";
import { runWorkers } from "../workers.ts";
import { MINUTE_MS } from "./plan.ts";
import type { Finding, Gain, Work } from "./properties.ts";
import { LIMITS } from "./tactics.ts";

const PROPERTIES = ["bills", "energy", "gain"] as const;

process.exitCode = await runRig({
  name: "twin",
  usage: `npm run rig -- twin [bills] [energy] [gain] [--seed N] [--seeds N] [--days N] [--minutes N] [--workers N]
npm run rig -- twin PROPERTY --seed N [--only N,N…] [--log]
By default all properties are checked. --minutes sets the length of an interval, which must divide a day.
--only keeps the incidents with those numbers, and --log prints the incidents and the gateways' logs.`,
  read: readOptions,
  run: async ({ works, workers, printsLog }) => {
    const totals = { passed: 0, failed: 0, what: "runs" };
    const gains: Gain[] = [];
    await runWorkers({
      worker: "test/rigs/twin/worker.ts",
      count: workers,
      next: () => works.shift(),
      onResult: (finding: Finding) => {
        console.log(findingText(finding, printsLog));
        if (finding.gain !== null) gains.push(finding.gain);
        totals[finding.violations.length === 0 ? "passed" : "failed"] += 1;
      },
    });

    for (const limit of LIMITS) {
      const own = gains.filter((gain) => gain.limit === limit);
      if (own.length > 0) console.log(`in ${own.length} runs, ${gainText(largestOf(own), "at most ")}`);
    }
    return totals;
  },
});

function readOptions(args: readonly string[]) {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: {
      seed: valueFlag(drawnSeed()),
      seeds: valueFlag(1),
      days: valueFlag(30),
      minutes: { type: "string" },
      workers: valueFlag(1),
      only: { type: "string" },
      log: { type: "boolean", default: false },
    },
  });
  const properties = positionals.map((name) => oneOf("property", name, PROPERTIES));
  const days = whole("days", values.days, 2, 200);
  const minutes = values.minutes === undefined ? undefined : whole("minutes", values.minutes, 5, 1_440);
  const only = values.only?.split(",").map((place) => whole("only", place));

  const firstSeed = whole("seed", values.seed);
  const seeds = Array.from({ length: whole("seeds", values.seeds, 1) }, (_, place) => firstSeed + place);
  const works = seeds.flatMap((seed) => {
    const fixed = { days, ...(minutes && { intervalMs: minutes * MINUTE_MS }) };
    return (properties.length > 0 ? properties : PROPERTIES).map(
      (property): Work => ({ property, seed, fixed, only }),
    );
  });
  return { works, workers: whole("workers", values.workers, 1, 64), printsLog: values.log };
}

function largestOf(gains: readonly Gain[]): Gain {
  return {
    limit: gains[0]!.limit,
    microCoins: Math.max(...gains.map(({ microCoins }) => microCoins)),
    largestDifference: Math.max(...gains.map(({ largestDifference }) => largestDifference)),
  };
}

function gainText({ limit, microCoins, largestDifference }: Gain, bound = ""): string {
  const euros = (amount: number) => `${bound}${(amount / 1e6).toFixed(2)} EUR`;
  return `with ${limit}, the late home gains ${euros(microCoins)}, and bills differ by ${euros(largestDifference)}`;
}

/** Times are given in intervals, as in the gateways' logs. */
function findingText(
  { work, street, incidents, lateWh, gain, violations, log }: Finding,
  printsLog: boolean,
): string {
  const { homes, intervalMs, mode, pricing, treasurer } = street;
  const summary = `${homes.length} homes, ${intervalMs / MINUTE_MS} min, ${mode}, ${pricing}, ${incidents.length} incidents, ${lateWh} Wh late`;
  const headline = `${work.property}, seed ${work.seed}: ${violations.length === 0 ? "ok" : "FAILED"} (${summary})`;
  if (violations.length === 0 && gain === null && !printsLog) return headline;

  const incidentLines = incidents.map(({ home, kind, fromMs, toMs, ...rest }, place) => {
    const time = `${(fromMs / intervalMs).toFixed(2)} to ${(toMs / intervalMs).toFixed(2)}`;
    return `${work.only?.[place] ?? place}: ${home} ${kind} from ${time} ${Object.values(rest).join(" ")}`;
  });
  const lines = [
    ...(gain ? [gainText(gain)] : []),
    ...violations,
    `${treasurer} issues the bills`,
    ...incidentLines,
    ...(printsLog ? log : []),
  ];
  return [headline, ...lines].join("\n  ");
}
