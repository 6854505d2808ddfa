/** The treasurer issues bills and SEPA files, and the households without a mandate pay by transfer. */

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Bill, BillsView } from "../../../../agent/api/printed/bills.ts";
import type { SepaFilesView, SepaPlanView } from "../../../../agent/api/printed/sepa.ts";
import type { Payment } from "./bank.ts";
import { addDays, FIRST_DAY, INTERVAL_MS } from "./calendar.ts";
import { maybeKilled } from "./kills.ts";
import { listMembers } from "./operator.ts";
import { MICRO_PER_CENT, type Party, totalIn } from "./oracle.ts";
import { termsOn } from "./plan.ts";
import { decimal } from "./statements.ts";
import { attempt, command, signing, type World } from "./world.ts";

type Period = World["periods"][number];

/** Bills the time since the last run, and collects and pays out what the bills show. */
export async function billUpTo(world: World, to: string): Promise<void> {
  const { audit, plan, today } = world;
  const period = { from: world.periods.at(-1)?.to ?? FIRST_DAY, to };
  await world.operator?.deliver(world, to);
  const bills = await issue(world, period);
  if (bills === null) return;
  world.periods.push(period);
  world.oracle.chargeFees(period.from, to);
  const isMoveUnrecorded = plan.events.some(
    (event) => event.kind === "move" && event.first < to && event.on > today,
  );
  for (const party of isMoveUnrecorded ? [] : world.parties) audit.checkCharges(party, billedEnd(world));
  const billed = world.parties.filter(({ account }) => bills.some((bill) => bill.account === account));
  await sendOrders(
    world,
    billed.filter(({ account }) => audit.billsOf(account).at(-1)?.style.currency === "EUR"),
  );
  for (const party of billed) payByTransfer(world, party);
  if (today >= plan.calmFrom)
    for (const party of world.parties) if (!billed.includes(party)) remind(world, party);
}

/** Corrects the address of a party, and one of the last three billing runs. */
export async function correct(world: World): Promise<void> {
  const { draw, audit } = world;
  const period = draw.one(world.periods.slice(-3));
  const party = draw.one(world.parties.filter(({ account }) => audit.billsOf(account).length > 0));
  if (period === undefined || party === undefined) return;
  const address = `${draw.unused()} New Road, 12345 Exampletown`;
  if (world.kind === "community") await listMembers(world, [party], address);
  else
    await command(world, [
      ...(world.kind === "site" ? ["site", "tenant"] : ["street", "recipient"]),
      party.account,
      "--address",
      address,
    ]);
  await issue(world, period, "--correct");
}

/** Puts a credit or a charge on a party's next bill. */
export async function adjust(world: World): Promise<void> {
  const { draw, audit, periods } = world;
  const party = draw.one(world.parties.filter(({ account }) => audit.billsOf(account).length > 0));
  const from = periods.at(-1)?.to;
  const cents = draw.whole(1, 5_000);
  const isCredit = draw.chance(0.5);
  if (party === undefined || from === undefined) return;
  // The next bill of a former member may be for a time in the former currency, which the oracle cannot follow.
  if (
    party.to !== null &&
    audit.billsOf(party.account).at(-1)?.style.currency !== termsOn(world.plan, from).currency
  )
    return;
  const amount = [isCredit ? "--credit" : "--charge", decimal(cents)];
  // Every second one corrects the last billed day, and has that day's tax rate.
  const day = cents % 2 === 0 ? addDays(from, -1) : undefined;
  const days = day === undefined ? [] : ["--from", day, "--to", from];
  await command(world, [
    "books",
    "adjust",
    party.account,
    ...amount,
    ...days,
    "--text",
    "As agreed",
    "--yes",
    "--again",
  ]);
  world.oracle.adjust(party, from, isCredit ? -cents : cents, world.today, day);
}

/** Writes the bills of an earlier run again, whose blocks may be gone. */
export async function reprint(world: World, period = world.draw.one(world.periods)): Promise<void> {
  if (period !== undefined) await issue(world, period);
}

/** Creates both SEPA files and uploads them. The `complete` parties have a bill that shows all that they owe. */
export async function sendOrders(world: World, complete: readonly Party[] = []): Promise<void> {
  if (termsOn(world.plan, world.today).currency !== "EUR") return;
  const orders: Payment[] = [];
  for (const kind of ["debits", "payouts"]) {
    const file = await sepaFile(world, kind);
    if (file) orders.push(...world.bank.upload(await readFile(file, "utf8"), world.today));
  }
  world.audit.checkOrders(orders, complete);
}

/** Creates a SEPA file, or writes the one again that a killed command has recorded, and returns its path. */
async function sepaFile(world: World, kind: string): Promise<string | null | undefined> {
  const out = join(world.directory, "sepa");
  const args = ["sepa", kind, "--retry", "--json", "--out", out];
  const recorded = await maybeKilled(world, args);
  if (recorded === null) return ((await command(world, args))?.json() as SepaPlanView | undefined)?.file;
  const run = await command(world, ["sepa", "files", `${/\d+/.exec(recorded.what)}`, "--json", "--out", out]);
  return run && join(out, `${(run.json() as SepaFilesView).batches[0]?.id}.xml`);
}

/** Returns the first interval that no bill covers. */
export function billedEnd({ audit, parties }: World): number {
  return (
    Math.max(0, ...parties.map(({ account }) => audit.billsOf(account).at(-1)?.figures.toMs ?? 0)) /
    INTERVAL_MS
  );
}

/** Runs `edso bill --all`, and returns the new bills. */
async function issue(
  world: World,
  { from, to }: Period,
  ...options: readonly string[]
): Promise<readonly Bill[] | null> {
  const args = [
    ...["bill", "--all", "--from", from, "--to", to, "--out", join(world.directory, "bills"), "--json"],
    ...(world.kind === "site" ? signing(world) : ["--yes"]),
    ...options,
  ];
  // The audit computes what the ledger or the operator's values charge, so every doubt leaves its bill as it is.
  const corrects = options.filter((option) => option === "--correct" || option === "--replace");
  await attempt(world, [
    "books",
    "decide",
    "--all",
    "--from",
    from,
    "--to",
    to,
    "--keep",
    "--yes",
    ...corrects,
  ]);
  // No restore of this rig loses a bill, so the treasurer has no number to skip.
  const issuing = world.isLastBillAsked ? [...args, "--last-bill", "0"] : args;
  const isRecorded =
    (await isWithinPeriod(world, args, from)) && (await maybeKilled(world, issuing)) !== null;
  const run = await command(world, issuing);
  if (run === null) return null;
  world.isLastBillAsked = false;

  const bills = (run.json() as BillsView).bills
    .map((one) => (isRecorded && !world.audit.has(one.bill) ? { ...one, standing: "new" } : one))
    .sort((one, other) => (one.bill.number ?? 0) - (other.bill.number ?? 0));
  for (const { standing, bill } of bills) {
    world.audit.receive(bill, standing === "new");
    world.onEvent(
      standing !== "new" ? "reprinted bill" : bill.corrects === null ? "bill" : "correction",
      `${bill.number}`,
    );
  }
  return bills.filter(({ standing }) => standing === "new").map(({ bill }) => bill);
}

/** A repeated run prints only the bills of its own period, so the treasurer would not receive the others. */
async function isWithinPeriod(world: World, args: readonly string[], from: string): Promise<boolean> {
  const { plan, periods, mistakeDraw } = world;
  if (!plan.has("kills") || from !== periods.at(-1)?.to || !mistakeDraw.chance(0.6)) return false;
  const drafts = (await command(world, [...args, "--draft"]))?.json() as BillsView | undefined;
  return drafts?.bills.every(({ bill }) => bill.figures.fromMs >= billedEnd(world) * INTERVAL_MS) === true;
}

/** A party pays what its newest bill asks for, unless it makes a mistake. Nobody pays in the last week of a month. */
function payByTransfer({ draw, plan, bank, audit, parties, today }: World, party: Party): void {
  const bill = audit.billsOf(party.account).at(-1);
  const { currency } = termsOn(plan, today);
  if (bill === undefined || (party.hasMandate && currency === "EUR")) return;
  const asked = (bill.paymentsSince ?? []).reduce((sum, { cents }) => sum + cents, bill.figures.dueCents);
  const cents =
    totalIn(currency, [{ currency: bill.style.currency ?? "", micro: asked * MICRO_PER_CENT }]) /
    MICRO_PER_CENT;
  if (cents <= 0) return;
  const date = addDays(today, draw.whole(0, 15));
  const reference = bill.terms?.reference ?? "";
  const pay = (amount: number, text = reference, day = date) => bank.transfer(day, party, amount, text);
  const neighbour = audit.billsOf(draw.one(parties)?.account ?? "")[0]?.terms?.reference;
  const mistakes = [
    () => {},
    () => pay(draw.whole(1, cents)),
    () => [date, addDays(date, draw.whole(0, 3))].map((day) => pay(cents, reference, day)),
    () => pay(cents, "Thank you"),
    () => pay(cents, reference.slice(0, -1)),
    () => pay(cents, neighbour),
  ];
  if (draw.chance(0.4) && today < plan.calmFrom && plan.has("wrong-transfers")) draw.one(mistakes)?.();
  else pay(cents);
}

/** A former household without a mandate pays what is still open of its earlier bills. */
function remind({ audit, bank, today }: World, party: Party): void {
  const cents = audit.openCents(party, "EUR");
  const bill = audit.billsOf(party.account).at(-1);
  if (cents > 0 && !party.hasMandate) bank.transfer(today, party, cents, bill?.terms?.reference ?? "");
}
