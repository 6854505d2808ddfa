/** The treasurer imports the bank's statement, and answers the import's questions truthfully. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { BankImportView } from "../../../../agent/api/printed/bankImport.ts";
import type { Payment } from "./bank.ts";
import { addDays } from "./calendar.ts";
import { mayErr, misassign, undoNewest } from "./mistakes.ts";
import { MICRO_PER_CENT } from "./oracle.ts";
import { termsOn } from "./plan.ts";
import { decimal, FORMATS } from "./statements.ts";
import { command, signing, type World } from "./world.ts";

type Row = BankImportView["rows"][number];

/** Imports the entries up to yesterday. The statement may repeat up to three weeks of the previous one. */
export async function importStatement(world: World): Promise<void> {
  const { draw, plan, bank, today } = world;
  const { currency } = termsOn(plan, today);
  const since = plan.terms.find((terms) => terms.currency === currency)?.from ?? today;
  const wanted = addDays(world.importedTo, draw.chance(0.5) ? -draw.whole(1, 21) : 0);
  const from = wanted.localeCompare(since) > 0 ? wanted : since;
  const format = draw.one(FORMATS);
  const entries = bank.entries(from, today);
  if (entries.length === 0 || format === undefined) return;
  const path = join(world.directory, `statement-${today}.${format.name}`);
  await writeFile(
    path,
    format({ from, last: addDays(today, -1), currency, openingCents: bank.balanceCents(from), entries }),
  );
  const payments = entries.flatMap((entry) => entry.payments);
  const pay = async (...options: readonly string[]) => {
    const run = await command(world, ["pay", path, "--json", ...signing(world), ...options]);
    return run && withTruth((run.json().import as BankImportView).rows, payments);
  };
  const answered = async (answer: typeof answerTo) => {
    const preview = await pay("--preview");
    const answers = [...(preview ?? [])].flatMap(([row, truth]) => answer(world, row, truth));
    return { answers, rows: preview && (await pay(...answers.flatMap((one) => ["--answer", one]))) };
  };
  if (
    mayErr(world) &&
    world.mistakeDraw.chance(0.15) &&
    payments.some((one) => !world.audit.imported.has(one))
  ) {
    world.onEvent("withdrawn import", today);
    await answered(answerTo);
    await undoNewest(world);
  }
  const { answers, rows } = await answered(carelessAnswerTo);
  if (rows === null) return;
  checkImport(world, rows, payments);
  for (const answer of answers) world.onEvent("answer", answer);
  for (const { kind } of payments.filter((payment) => !world.audit.imported.has(payment)))
    world.onEvent(kind, "");
  for (const payment of payments) world.audit.imported.add(payment);
  world.importedTo = today;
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
