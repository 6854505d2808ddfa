/** The treasurer imports the bank's statement, and answers the import's questions truthfully. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { BankImportView } from "../../../../agent/api/printed/bankImport.ts";
import type { Payment } from "./bank.ts";
import { addDays } from "./calendar.ts";
import { checkGap, tryOldCopy } from "./continuity.ts";
import { maybeKilled } from "./kills.ts";
import { mayErr, misassign, undoNewest } from "./mistakes.ts";
import { MICRO_PER_CENT } from "./oracle.ts";
import { termsOn } from "./plan.ts";
import { decimal, FORMATS } from "./statements.ts";
import { command, signing, type World } from "./world.ts";

type Row = BankImportView["rows"][number];

type Format = (typeof FORMATS)[number];

/** Imports the entries up to yesterday. The statement may repeat up to three weeks of the previous one. */
export async function importStatement(world: World): Promise<void> {
  const { draw, plan, today } = world;
  const { currency } = termsOn(plan, today);
  const since = plan.terms.find((terms) => terms.currency === currency)?.from ?? today;
  const wanted = addDays(world.importedTo, draw.chance(0.5) ? -draw.whole(1, 21) : 0);
  const from = wanted.localeCompare(since) > 0 ? wanted : since;
  const format = draw.one(FORMATS) as Format;
  if (world.bank.entries(from, today).length === 0) return;
  const skips =
    format.name !== "csv" && world.importedTo > since && mayErr(world) && world.mistakeDraw.chance(0.25);
  if (skips) await importOutOfOrder(world, format);
  else await importDays(world, format, from, today);
  world.importedTo = today;
  if (format.name !== "csv") world.balancedUntil = addDays(today, -1);
}

/** Imports the later of two statements first, and the earlier one once edso has missed it. */
async function importOutOfOrder(world: World, format: Format): Promise<void> {
  const { bank, importedTo, today } = world;
  const middle = addDays(today, -world.mistakeDraw.whole(5, 20));
  if (middle <= importedTo || bank.entries(middle, today).length === 0)
    return importDays(world, format, importedTo, today);
  world.onEvent("mistake skipped statement", `${importedTo} to ${middle}`);
  await importDays(world, format, middle, today);
  const isProven =
    world.balancedUntil === addDays(importedTo, -1) &&
    bank.balanceCents(importedTo) !== bank.balanceCents(middle);
  if (isProven) await checkGap(world, true);
  await importDays(world, format, importedTo, middle);
  await checkGap(world, false);
}

async function importDays(world: World, format: Format, from: string, to: string): Promise<void> {
  const { plan, bank, audit } = world;
  const entries = bank.entries(from, to);
  if (entries.length === 0) return;
  const { currency } = termsOn(plan, world.today);
  const path = join(world.directory, `statement-${to}.${format.name}`);
  await writeFile(
    path,
    format({ from, last: addDays(to, -1), currency, openingCents: bank.balanceCents(from), entries }),
  );
  const payments = entries.flatMap((entry) => entry.payments);
  await tryOldCopy(
    world,
    path,
    entries.flatMap((entry) => (entry.batchId === undefined ? entry.payments : [])),
  );
  const words = (answers: readonly string[]) => [
    "pay",
    path,
    "--json",
    ...signing(world),
    ...answers.flatMap((one) => ["--answer", one]),
  ];
  const pay = async (args: readonly string[]) => {
    const run = await command(world, args);
    return run && withTruth((run.json().import as BankImportView).rows, payments);
  };
  const answersBy = async (answer: typeof answerTo) =>
    [...((await pay([...words([]), "--preview"])) ?? [])].flatMap(([row, truth]) =>
      answer(world, row, truth),
    );
  if (mayErr(world) && world.mistakeDraw.chance(0.15) && payments.some((one) => !audit.imported.has(one))) {
    world.onEvent("withdrawn import", to);
    await pay(words(await answersBy(answerTo)));
    await undoNewest(world);
  }
  const answers = await answersBy(carelessAnswerTo);
  const wasRecorded = (await maybeKilled(world, words(answers))) !== null;
  const rows = await pay(words(answers));
  if (rows === null) return;
  // The check of the open items shows whether the two commands together have recorded each payment once.
  if (!wasRecorded) checkImport(world, rows, payments);
  for (const answer of answers) world.onEvent("answer", answer);
  for (const { kind } of payments.filter((payment) => !audit.imported.has(payment))) world.onEvent(kind, "");
  for (const payment of payments) audit.imported.add(payment);
}

/** Finds the payment behind each row, by its day, its amount and the other party's name. */
function withTruth(
  rows: readonly Row[],
  payments: readonly Payment[],
): ReadonlyMap<Row, Payment | undefined> {
  const left = new Set(payments);
  return new Map(
    rows.map((row) => {
      const equal = [...left].filter(
        ({ date, cents, feeCents }) =>
          date === row.date && (cents - feeCents) * MICRO_PER_CENT === Number(row.microCoins),
      );
      const truth =
        equal.find(({ party }) => party.name === row.payer) ?? (row.payer === "" ? equal[0] : undefined);
      if (truth !== undefined) left.delete(truth);
      return [row, truth];
    }),
  );
}

/** The treasurer answers each question, and assigns a transfer whose reference is missing or a neighbour's. */
function answerTo({ audit }: World, row: Row, truth: Payment | undefined): readonly string[] {
  const isNew = truth !== undefined && !audit.imported.has(truth);
  const isMisread =
    row.outcome === "skipped" || (row.outcome === "book" && row.accounts[0] !== truth?.party.account);
  if (row.outcome !== "question" && !(isMisread && truth?.kind === "transfer")) return [];
  if (isNew) return [`${row.id}=${truth.party.account}`];
  return row.outcome === "skipped" ? [] : [`${row.id}=skip`];
}

/** Sometimes gives a new transfer to the wrong party. */
function carelessAnswerTo(world: World, row: Row, truth: Payment | undefined): readonly string[] {
  const isAtRisk =
    truth?.kind === "transfer" && !world.audit.imported.has(truth) && row.outcome !== "already-booked";
  const wrong = isAtRisk && mayErr(world) && world.mistakeDraw.chance(0.15) && misassign(world, truth);
  return wrong ? [`${row.id}=${wrong.account}`] : answerTo(world, row, truth);
}

/** The import must record exactly the payments that are new, each for its account and without the bank's fee. */
function checkImport(
  { audit, report }: World,
  rows: ReadonlyMap<Row, Payment | undefined>,
  payments: readonly Payment[],
): void {
  const missing = new Set(payments.filter((payment) => !audit.imported.has(payment)));
  for (const [row, truth] of rows) {
    if (row.outcome !== "book") continue;
    const isRight =
      truth !== undefined &&
      missing.delete(truth) &&
      row.accounts[0] === (audit.misassigned.get(truth) ?? truth.party).account &&
      Number(row.booking?.microCoins) === truth.cents * MICRO_PER_CENT;
    if (!isRight)
      report(
        "import",
        `${JSON.stringify(row)} is recorded ${truth && audit.imported.has(truth) ? "again" : "wrongly"}`,
      );
  }
  for (const payment of missing) {
    const { kind, cents, party, date } = payment;
    const row = [...rows].find(([, truth]) => truth === payment)?.[0];
    report(
      "import",
      `the ${kind} of ${decimal(cents)} for ${party.account} on ${date} is not recorded: ${row?.outcome} ${row?.why}`,
    );
  }
}
