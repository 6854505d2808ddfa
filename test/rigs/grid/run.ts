/**
 * `npm run rig -- grid` checks a week of feed-in requests under a target mix, a shortage with a critical home, and
 * random intervals.
 */
import { figureTable } from "../../../agent/cli/shared/terminal/text.ts";
import type { StreetReport } from "../../../agent/core/ledger/reports/streetReport.ts";
import { coinsText } from "../../../agent/core/market/coins.ts";
import { PROVENANCES } from "../../../agent/core/market/provenance.ts";
import { drawnSeed, oneOf, parseFlags, runRig, type Totals, whole } from "../rig.ts";
import { checkRandomIntervals } from "./randomIntervals.ts";
import { shortage, WANTED } from "./shortage.ts";
import { CALLS, DAY, week } from "./week.ts";

const USAGE = "npm run rig -- grid week | shortage | random [--intervals 10000] [--seed N]";
const RUNS = { week: runWeek, shortage: runShortage, random: runRandom };
/** The number of intervals that are drawn at once. */
const BATCH = 500;
/** How close each fuel must come to its target. */
const NEAR_PERMILLE = 50;

type Options = {
  readonly what: "week" | "shortage" | "random";
  readonly count: number;
  readonly seed: number;
};

process.exitCode = await runRig({
  name: "grid",
  usage: USAGE,
  read,
  run: (options) => RUNS[options.what](options),
});

function read(args: readonly string[]): Options {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: { intervals: { type: "string", default: "10000" }, seed: { type: "string" } },
  });
  return {
    what: oneOf("run", positionals[0] ?? "", ["week", "shortage", "random"]),
    count: whole("intervals", values.intervals, 1),
    seed: values.seed === undefined ? drawnSeed() : whole("seed", values.seed),
  };
}

function runWeek(): Totals {
  const [reported, reached] = [week(false), week(true)];
  const calls = CALLS.map(({ day, what }) => {
    const answers = reached.intervals.slice(day * DAY, (day + 1) * DAY).flatMap(({ answer }) => answer ?? []);
    const sum = (key: keyof (typeof answers)[0]) =>
      answers.reduce((all, answer) => all + (answer[key] ?? 0n), 0n);
    return {
      what,
      asked: sum("asked"),
      promised: sum("promised"),
      given: sum("given"),
      paid: coinsText(sum("paid")),
    };
  });
  table(["call", "asked Wh", "promised Wh", "given Wh", "rewards"], calls.map(Object.values));
  const share = ({ mix }: StreetReport, fuel: string) => mix.find((one) => one.fuel === fuel);
  const fuels = PROVENANCES.filter((fuel) => share(reported, fuel) ?? share(reached, fuel));
  table(
    ["thousandths", "target", "only reported", "reachMix"],
    fuels.map((fuel) => [
      fuel,
      share(reached, fuel)?.targetPermille ?? 0,
      ...[reported, reached].map((one) => share(one, fuel)?.permille ?? 0),
    ]),
  );
  const isNear = ({ mix }: StreetReport) =>
    mix.every((one) => Math.abs(one.permille - (one.targetPermille ?? 0)) <= NEAR_PERMILLE);
  return totalsOf([
    isNear(reached),
    !isNear(reported),
    calls[0]!.given === calls[0]!.asked,
    calls[2]!.promised < calls[2]!.asked,
    calls[3]!.given < calls[3]!.promised,
  ]);
}

function runShortage(): Totals {
  const [without, critical] = [shortage(false), shortage(true)];
  console.log("Wh served / curtailed of what each wants; an order binds two intervals after its cause");
  table(
    ["supply", ...Object.entries(WANTED).map(([name, wh]) => `${name} of ${wh}`), "clinic, if not critical"],
    critical.map(({ supply, served, curtailed }, at) => [
      supply,
      ...served.map((wh, home) => `${wh} / ${curtailed[home]}`),
      `${without[at]!.served[0]} / ${without[at]!.curtailed[0]}`,
    ]),
  );
  return totalsOf(
    critical.map(
      ({ served: [clinic, ...others] }) => clinic === WANTED.clinic || others.every((wh) => wh === 0),
    ),
  );
}

function runRandom({ count, seed }: Options): Totals {
  const seen = new Map<string, number>();
  for (let first = 0; first < count; first += BATCH)
    for (const [what, times] of Object.entries(
      checkRandomIntervals(Math.min(BATCH, count - first), seed + first),
    ))
      seen.set(what, (seen.get(what) ?? 0) + times);
  table([`--seed ${seed}`, "checked"], [...seen].sort());
  return { passed: count, failed: 0 };
}

function table(headings: readonly string[], rows: readonly (readonly unknown[])[]): void {
  console.log(
    `${figureTable(
      headings,
      rows.map((row) => row.map(String)),
    ).join("\n")}\n`,
  );
}

function totalsOf(held: readonly boolean[]): Totals {
  const passed = held.filter(Boolean).length;
  return { passed, failed: held.length - passed };
}
