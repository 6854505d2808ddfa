/**
 * Meters homes with imperfect devices: `npm run rig -- meter-defects`. A fault must name each difference
 * above the manual's threshold and uncertainty. A bill with such a difference must wait. A sound meter must raise no
 * alarm, and its bill must not wait.
 */
import { drawnSeed, parseFlags, runRig, type Totals, valueFlag, whole } from "../rig.ts";
import { DEFECTS } from "./defects.ts";
import { type Outcome, runHome } from "./oracle.ts";
import { drawPlan, planText } from "./plan.ts";

type Options = { readonly seed: number; readonly homes: number; readonly days: number };

process.exitCode = await runRig({
  name: "meter-defects",
  usage: `npm run rig -- meter-defects [--seed N] [--homes 100] [--days 30]
Each home has the next seed. To repeat one, give its seed, --homes 1 and the same --days.`,
  read,
  run,
});

function read(args: readonly string[]): Options {
  const options = { seed: valueFlag(drawnSeed()), homes: valueFlag(100), days: valueFlag(30) };
  const { values } = parseFlags({ args: [...args], options });
  return {
    seed: whole("seed", values.seed),
    homes: whole("homes", values.homes, 1),
    days: whole("days", values.days, 5, 400),
  };
}

async function run({ seed, homes, days }: Options): Promise<Totals> {
  console.log(`seeds ${seed} to ${seed + homes - 1}, ${days} days each`);
  const byKind = new Map([...Object.keys(DEFECTS), "several", "none"].map((kind) => [kind, [] as Outcome[]]));
  for (let home = 0; home < homes; home++) {
    const plan = drawPlan(seed + home, days);
    const outcome = await runHome(plan);
    const [first, second] = plan.meters.flatMap(({ defects }) => defects);
    byKind.get(second ? "several" : (first?.name ?? "none"))?.push(outcome);
    console.log(billText(plan.seed, outcome));
    if (outcome.failures.length > 0)
      console.log([`FAIL ${planText(plan)}`, ...outcome.failures].join("\n  "));
  }
  console.log(line("Defect", "Homes", "Noticed", "Median h", "Due", "Named", "kWh unnamed"));
  for (const [kind, outcomes] of byKind) if (outcomes.length > 0) console.log(summary(kind, outcomes));
  const all = [...byKind.values()].flat();
  console.log(summary("all", all));
  console.log(`${all.reduce((sum, one) => sum + one.falseAlarms, 0)} false alarms`);
  console.log(billsSummary(all));
  const failed = all.filter(({ failures }) => failures.length > 0).length;
  return { passed: homes - failed, failed, what: "homes" };
}

function billText(seed: number, { bill }: Outcome): string {
  const { waitsFor, wrongCents, limitCents } = bill;
  const fate =
    waitsFor.length > 0 ? `waits for ${waitsFor.join(", ")}, and with the proposals` : "is issued, and";
  return `seed ${seed}: the bill ${fate} is off by ${wrongCents} cents (limit ${limitCents})`;
}

function billsSummary(outcomes: readonly Outcome[]): string {
  const issued = outcomes.map(({ bill }) => bill).filter(({ waitsFor }) => waitsFor.length === 0);
  const largest = Math.max(0, ...issued.map(({ wrongCents }) => Math.abs(wrongCents)));
  return `${outcomes.length - issued.length} bills wait, and the ${issued.length} others are off by at most ${largest} cents`;
}

/** Counts the differences that were due to be named and those that were, and gives the largest without a fault. */
function summary(kind: string, outcomes: readonly Outcome[]): string {
  const hours = outcomes.flatMap(({ noticedHours }) => noticedHours ?? []).sort((one, other) => one - other);
  return line(
    kind,
    String(outcomes.length),
    String(hours.length),
    hours[hours.length >> 1]?.toFixed(1) ?? "-",
    String(outcomes.reduce((sum, { due }) => sum + due, 0)),
    String(outcomes.reduce((sum, { named }) => sum + named, 0)),
    (Math.max(...outcomes.map(({ unnamedWh }) => unnamedWh)) / 1_000).toFixed(1),
  );
}

function line(name: string, ...cells: readonly string[]): string {
  return name.padEnd(33) + cells.map((cell) => cell.padStart(12)).join("");
}
