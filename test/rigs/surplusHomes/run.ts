/**
 * `npm run rig -- surplus-homes [FILE]` runs the product's surplus signal on the hours of measured homes, and
 * compares the street's cost with that of homes which follow only their own surplus.
 */
import { parseFlags, runRig, type Totals, UsageError, valueFlag, whole } from "../rig.ts";
import { perfectCosts } from "./costs.ts";
import type { SignalCase } from "./gateways.ts";
import { type Outcome, simulate } from "./simulate.ts";
import { type Hours, MINUTE, madeUpHours, QUARTER, readHours, type Street, streetOf } from "./street.ts";
import { bytesPerNote } from "./wireBytes.ts";

/** A case must reach the targets, or must only be no costlier than each home following its own surplus. */
type Case = SignalCase & { readonly must: "reach" | "not-cost-more"; readonly hasBatteries?: true };
type Options = {
  readonly hours: Hours;
  readonly days: number;
  readonly seed: number;
  readonly notes: number;
  readonly cases: readonly string[];
};

const TARGETS = { savingPercent: 85, switchings: 6, megabytes: 1.5 } as const;
const FALSE_W = 10_000;
const CASES: Readonly<Record<string, Case>> = {
  signal: { must: "reach" },
  "loss-and-delay": { must: "reach", loss: 0.1, delaySteps: MINUTE / 2 },
  "claims-only": { must: "not-cost-more", isClaimsOnly: true },
  "no-note-arrives": { must: "not-cost-more", loss: 1 },
  "false-surplus": falseNotes((restW) => ({ restW: restW - FALSE_W, claim: null })),
  "false-deficit": falseNotes((restW) => ({ restW: restW + FALSE_W, claim: null })),
  "false-in-turn": falseNotes((restW, step) => ({
    restW: restW + (step % QUARTER < QUARTER / 2 ? FALSE_W : -FALSE_W),
    claim: null,
  })),
  "false-claim": falseNotes((restW) => ({ restW, claim: { minW: 1_400, maxW: 11_000, isRunning: true } })),
  "false-large-claim": falseNotes((restW) => ({
    restW,
    claim: { minW: 17_000, maxW: 17_000, isRunning: true },
  })),
  batteries: { must: "not-cost-more", hasBatteries: true },
};
const COLUMNS = ["cost", "saving %", "shared", "overshoot", "battery", "switchings", "most", "notes", "MB"];

process.exitCode = await runRig({
  name: "surplus-homes",
  usage: `npm run rig -- surplus-homes [FILE] [--days 60] [--seed 1] [--homes 17] [--notes 4] [--case NAME]...
FILE is a CSV file with one row for each hour: the column "start", and Wh in NAME_used and NAME_made for each home.
Without a file, the rig makes up --homes homes. It measures the size of --notes notes on libp2p.
The cases are ${Object.keys(CASES).join(", ")}.`,
  read,
  run,
});

function read(args: readonly string[]): Options {
  const options = {
    days: valueFlag(60),
    seed: valueFlag(1),
    homes: valueFlag(17),
    notes: valueFlag(4),
    case: { type: "string", multiple: true },
  } as const;
  const { values, positionals } = parseFlags({ args: [...args], allowPositionals: true, options });
  const [path, other] = positionals;
  if (other !== undefined) throw new UsageError(`unexpected argument ${JSON.stringify(other)}`);
  const { case: cases = Object.keys(CASES) } = values;
  const unknown = cases.find((name) => !Object.hasOwn(CASES, name));
  if (unknown !== undefined) throw new UsageError(`there is no case ${JSON.stringify(unknown)}`);
  const days = whole("days", values.days, 1, 366);
  const seed = whole("seed", values.seed);
  const hours =
    path === undefined ? madeUpHours(whole("homes", values.homes, 4, 64), days, seed) : readHours(path);
  const wholeDays = Math.floor(hours.length / 24) - 1;
  return { hours, days: Math.min(days, wholeDays), seed, notes: whole("notes", values.notes, 1, 200), cases };
}

async function run({ hours, days, seed, notes, cases }: Options): Promise<Totals> {
  const street = streetOf(hours, days, seed);
  const noteBytes = await bytesPerNote("internet", street.homes, notes);
  const lanBytes = await bytesPerNote("lan", street.homes, notes);
  console.log(
    `A note takes ${noteBytes} bytes of a home's internet link, and ${lanBytes} bytes of its link to a LAN.`,
  );
  console.log(
    `${street.homes} homes, ${street.devices.length} devices, ${days} days, seed ${seed}. Daily means; energy in kWh.`,
  );
  console.log(line("", COLUMNS));
  const own = simulate(street, null, false);
  const perfect = perfectCosts(street);
  const perfectCost = perfect.cost / days;
  console.log(line("own surplus", cellsOf(street, own, 0, 0)));
  console.log(
    line("perfect knowledge", [perfectCost.toFixed(2), "100", (perfect.sharedWh / days / 1_000).toFixed(1)]),
  );
  const failed = cases.filter((name) => {
    const { must, hasBatteries = false, ...signal } = CASES[name]!;
    const without = hasBatteries ? simulate(street, null, true) : own;
    if (hasBatteries) console.log(line("own surplus, batteries", cellsOf(street, without, null, 0)));
    const outcome = simulate(street, signal, hasBatteries);
    const savingPercent = (100 * (own.cost - outcome.cost)) / (own.cost - perfectCost);
    const megabytes = (outcome.notes * noteBytes) / 1e6;
    const isReached =
      savingPercent >= TARGETS.savingPercent &&
      outcome.switchings <= TARGETS.switchings &&
      megabytes <= TARGETS.megabytes;
    const isMet = must === "reach" ? isReached : outcome.cost <= without.cost;
    console.log(
      `${line(name, cellsOf(street, outcome, hasBatteries ? null : savingPercent, megabytes))}${isMet ? "" : "  FAILED"}`,
    );
    return !isMet;
  }).length;
  return { passed: cases.length - failed, failed, what: "cases" };
}

function falseNotes(falsify: NonNullable<SignalCase["falsify"]>): Case {
  return { must: "not-cost-more", falsify };
}

function cellsOf(
  { homes }: Street,
  outcome: Outcome,
  savingPercent: number | null,
  megabytes: number,
): readonly string[] {
  const { cost, sharedKwh, overshootKwh, drainedKwh, switchings, mostSwitchings, notes } = outcome;
  const tenths = [sharedKwh, overshootKwh, drainedKwh, switchings, mostSwitchings].map((value) =>
    value.toFixed(1),
  );
  return [
    cost.toFixed(2),
    savingPercent?.toFixed(1) ?? "",
    ...tenths,
    (notes / homes).toFixed(0),
    megabytes.toFixed(2),
  ];
}

function line(name: string, cells: readonly string[]): string {
  return name.padEnd(23) + cells.map((cell) => cell.padStart(11)).join("");
}
