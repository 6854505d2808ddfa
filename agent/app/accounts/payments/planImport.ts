/**
 * Plans the import of a bank statement. A payment is identified by its account, date and amount, and by how
 * often it occurs in one file. A statement that is exported again, with more days or in another format,
 * therefore posts nothing twice.
 *
 * @source docs/reference/bank-files.md
 */

import { mapPausably, type Pausable, ROWS_PER_PAUSE } from "../../../base/pausable.ts";
import { SKIP } from "../../../config/stored/bankImportsFile.ts";
import { areDistinct, type BankRow, isOfBank } from "../../../config/stored/bankRowsFiles.ts";
import { hashOf } from "../../../core/hash.ts";
import { msg } from "../../../input/message.ts";
import type { Statement } from "../bank/statement.ts";
import { BillingError } from "../billingError.ts";
import { centsOf, microCoinsPerCent } from "../bills/figures.ts";
import { assignedRows } from "./assignedRows.ts";
import { type Decision, type DecisionFacts, decideRow, statedOriginal } from "./decideRow.ts";
import { type ImportPlan, type ImportTerms, MAX_FEE, type PlannedRow } from "./importPlan.ts";
import { candidatesOf, isListed } from "./matchAccount.ts";
import { orderIdIn } from "./orderRows.ts";
import {
  inPostingOrder,
  reversiblePayments,
  type UnclaimedPayments,
  unclaimedPayments,
} from "./paymentHistory.ts";
import { type OpenRow, type SetAsideRow, screenRows } from "./screenRows.ts";

const DIGEST_DIGITS = 16;

/** The answers of this import and of earlier ones, by the id of the row. */
type AllAnswers = Readonly<Record<"given" | "kept", ReadonlyMap<string, string>>>;

/**
 * Decides for every row whether it is booked, asked about, already booked or skipped.
 *
 * @throws BillingError `BANK_ANSWER`, and whatever `screenRows` throws
 */
export function* planImport(statement: Statement, terms: ImportTerms): Pausable<ImportPlan> {
  const screened = yield* screenRows(statement, terms);
  const open = screened.filter((row) => row.kind === "open");
  const accounts = new Map(terms.accounts.map((account) => [account.id, account]));
  const kept = Object.entries(terms.keptAnswers ?? {}).filter(([, to]) => to === SKIP || accounts.has(to));
  const answers = { given: new Map(Object.entries(terms.answers ?? {})), kept: new Map(kept) };
  followCorrections(open, answers.kept, terms);
  const facts: DecisionFacts = {
    accounts,
    unclaimed: unclaimedPayments(terms.earlier, typedPayments(terms)),
    reversible: reversiblePayments(terms.earlier),
    answeredAccounts: new Set(answers.kept.values()),
  };

  const bookedTo = new Map(yield* claimEarlier(open, answers, facts.unclaimed, terms));
  const assigned = followAssignments(open, bookedTo, answers.kept, facts, terms);
  checkAnswers(screened, answers, bookedTo, facts);
  const { decisions, bookings } = yield* decideRows(open, bookedTo, answers, facts);

  const rows = yield* mapPausably(screened, (row) =>
    plannedRow(row, row.kind === "open" ? decisions.get(row) : undefined),
  );
  const skipped = new Set(open.filter((row) => isSkippedDuplicate(row, decisions.get(row), facts, terms)));
  const bankRows = yield* mapPausably(
    [...decisions].filter(([row]) => !skipped.has(row)),
    ([row, decision]) => assigned.get(row) ?? [bankRowOf(row, decision, terms, accounts)],
  );
  return {
    rows,
    bookings,
    bankRows: [...bankRows.flat(), ...batchRows(screened, terms)],
    duplicates: [...skipped]
      .filter(({ id }) => answers.given.has(id))
      .map(({ date, amount }) => ({ date, cents: centsOf(amount, terms) })),
    digest: digestOf(bookings),
  };
}

/** Decides in the order of posting, so that a return finds a payment that the same file brings. */
function* decideRows(
  open: readonly OpenRow[],
  bookedTo: ReadonlyMap<OpenRow, string>,
  answers: AllAnswers,
  facts: DecisionFacts,
): Pausable<{
  readonly decisions: ReadonlyMap<OpenRow, Decision>;
  readonly bookings: ImportPlan["bookings"];
}> {
  const decisions = new Map<OpenRow, Decision>();
  const bookings: ImportPlan["bookings"][number][] = [];
  const payments = yield* mapPausably(open, (row) => {
    return { row, date: row.date, amount: row.amount, kind: row.match.purpose.isReturn ? "refund" : "" };
  });

  for (const { row } of payments.sort(inPostingOrder)) {
    if (decisions.size % ROWS_PER_PAUSE === 0) yield;
    const account = bookedTo.get(row);
    const answer = answers.given.get(row.id) ?? answers.kept.get(row.id);
    const decision: Decision =
      account === undefined ? decideRow(row, answer, facts) : { kind: "already-booked", account };
    decisions.set(row, decision);
    if (decision.kind !== "book") continue;
    bookings.push({ id: row.id, ...decision.booking });
    facts.reversible.add({ id: row.id, ...decision.booking });
  }
  return { decisions, bookings };
}

/**
 * Counts the rows that were assigned since their import as booked, or else as left out. Returns those whose stored form
 * must stay as it is.
 */
function followAssignments(
  open: readonly OpenRow[],
  bookedTo: Map<OpenRow, string>,
  kept: Map<string, string>,
  { unclaimed }: DecisionFacts,
  terms: ImportTerms,
): ReadonlyMap<OpenRow, readonly BankRow[]> {
  const unchanged = new Map<OpenRow, readonly BankRow[]>();
  for (const [row, parts] of assignedRows(open, bookedTo, terms)) {
    const own = parts.flatMap(({ account, date, cents, feeCents }) =>
      account === null ? [] : { account, date, amount: BigInt(cents + feeCents) * microCoinsPerCent(terms) },
    );
    for (const payment of own) unclaimed.claim(payment);

    bookedTo.delete(row);
    if (own[0] !== undefined) bookedTo.set(row, own[0].account);
    else kept.set(row.id, SKIP);

    // An answer can give a whole row an account, but cannot say which part of a split row it means.
    if (own.length === 0 && parts.length > 1 && (terms.answers?.[row.id] ?? SKIP) !== SKIP)
      throw new BillingError("BANK_ANSWER", {
        why: msg`line ${row.row.line} is split, so assign it among the bank rows`,
      });
    if (own.length > 0 || parts.length > 1) unchanged.set(row, parts);
  }
  return unchanged;
}

/** Returns the payments that no imported statement has. */
function typedPayments(terms: ImportTerms): ImportTerms["earlier"] {
  const imported = new Set(
    terms.bankRows?.map(({ account, date, cents, feeCents }) => `${account} ${date} ${cents + feeCents}`),
  );
  return terms.earlier.filter(
    ({ account, date, amount }) => !imported.has(`${account} ${date} ${centsOf(amount, terms)}`),
  );
}

/** Answers the rows whose payment was moved or reversed, so that an overlapping statement cannot repeat the mistake. */
function followCorrections(open: readonly OpenRow[], kept: Map<string, string>, terms: ImportTerms): void {
  const answered = new Set<OpenRow>();
  for (const stored of terms.bankRows ?? []) {
    const { date, cents, account, formerAccounts, isAssigned, source } = stored;
    if (formerAccounts === undefined || isAssigned || source === "cash") continue;
    const same = open.filter(
      (row) =>
        row.date === date &&
        centsOf(row.amount, terms) === cents &&
        !answered.has(row) &&
        !areDistinct(row, stored),
    );
    const row =
      same.find(({ id }) => formerAccounts.includes(kept.get(id) ?? "")) ??
      same.find(({ match }) => candidatesOf(match).some((one) => formerAccounts.includes(one)));
    if (row === undefined) continue;
    answered.add(row);
    kept.set(row.id, account ?? SKIP);
  }
}

/**
 * Returns true if the user has skipped another form of a row that is stored. Without an answer, it may be a second
 * payment. A payment that was typed has no row yet, and gets this one.
 */
function isSkippedDuplicate(
  row: OpenRow,
  decision: Decision | undefined,
  facts: DecisionFacts,
  terms: ImportTerms,
): boolean {
  if (decision?.kind !== "skipped" || decision.reason !== "answer") return false;
  const unanswered = decideRow(row, undefined, facts);
  if (unanswered.kind !== "question" || unanswered.reason !== "possible-duplicate") return false;

  // The note names the earlier payment's account and day.
  const cents = centsOf(row.amount, terms);
  return (terms.bankRows ?? []).some(
    (one) => isOfBank(one) && one.cents === cents && unanswered.note === `${one.account}, ${one.date}`,
  );
}

/**
 * Makes sure that a plan books exactly what an earlier plan showed.
 *
 * @throws BillingError `BANK_PLAN_CHANGED`
 */
export function checkDigest({ digest }: ImportPlan, shown: string): void {
  if (digest !== shown)
    throw new BillingError("BANK_PLAN_CHANGED", {
      why: msg`the payments to record differ from those in the preview`,
    });
}

/**
 * Finds the rows that are already booked, and returns their accounts. Each earlier payment accounts for one
 * row, and the rows whose account is more certain choose first.
 */
function* claimEarlier(
  rows: readonly OpenRow[],
  { given, kept }: AllAnswers,
  unclaimed: UnclaimedPayments,
  terms: ImportTerms,
): Pausable<ReadonlyMap<OpenRow, string>> {
  // A payment that belongs to a distinct row stays unclaimed, so that this row becomes a question.
  const stored = Map.groupBy(
    terms.bankRows?.filter(isOfBank) ?? [],
    (one) => `${one.account} ${one.date} ${one.cents}`,
  );
  const isFurther = (row: OpenRow, account: string) =>
    stored.get(`${account} ${row.date} ${centsOf(row.amount, terms)}`)?.every((one) => areDistinct(one, row));

  const certain = ({ match }: OpenRow) => (match.kind === "certain" ? match.account : undefined);
  const exact = (row: OpenRow) => [row.amount, -(statedOriginal(row) ?? -row.amount)];
  // A return was booked without its fee, which this file may not state.
  const withoutFee = ({ date, amount, match }: OpenRow, account: string) =>
    !match.purpose.isReturn
      ? []
      : unclaimed
          .amountsOn(account, date)
          .filter((one) => one < 0n && one > amount && one <= amount + MAX_FEE);
  const possible = (row: OpenRow) =>
    kept.get(row.id) === SKIP
      ? [given.get(row.id)]
      : [kept.get(row.id), given.get(row.id), ...candidatesOf(row.match)];
  const passes = [
    [(row: OpenRow) => [kept.get(row.id) ?? certain(row)], exact],
    [(row: OpenRow) => [given.get(row.id)], exact],
    [possible, exact],
    [possible, withoutFee],
  ] as const;
  const bookedTo = new Map<OpenRow, string>();
  for (const [accountsOf, amountsOf] of passes)
    for (const [at, row] of rows.filter((one) => !bookedTo.has(one)).entries()) {
      if (at % ROWS_PER_PAUSE === 0) yield;
      const claimed = accountsOf(row).find(
        (account) =>
          account !== undefined &&
          !isFurther(row, account) &&
          amountsOf(row, account).some((amount) => unclaimed.claim({ account, date: row.date, amount })),
      );
      if (claimed !== undefined) bookedTo.set(row, claimed);
    }
  return bookedTo;
}

function checkAnswers(
  rows: readonly (OpenRow | SetAsideRow)[],
  { given }: AllAnswers,
  bookedTo: ReadonlyMap<OpenRow, string>,
  { accounts }: DecisionFacts,
): void {
  const byId = new Map(given.size === 0 ? [] : rows.map((row) => [row.id, row]));
  const refused = (why: string) => new BillingError("BANK_ANSWER", { why });
  for (const [id, answer] of given) {
    const row = byId.get(id);
    if (row === undefined) throw refused(msg`the file has no row with the id ${id}`);
    if (answer !== SKIP && !accounts.has(answer)) throw refused(msg`account ${answer} does not exist`);
    if (row.kind === "set-aside") {
      if (answer !== SKIP)
        throw refused(msg`line ${row.row.line} cannot be recorded: ${row.note || msg`its amount is zero`}`);
    } else if (answer !== (bookedTo.get(row) ?? answer))
      throw refused(msg`line ${row.row.line} is already recorded for account ${bookedTo.get(row)}`);
  }
}

function plannedRow(screened: OpenRow | SetAsideRow, decision: Decision | undefined): PlannedRow {
  const { line, date, amount, payer, reference, details } = screened.row;
  const outcome: Decision =
    screened.kind === "set-aside"
      ? { kind: "skipped", reason: screened.reason, note: screened.note }
      : (decision ?? { kind: "skipped", reason: "no-account" });
  const isAnswerable = screened.kind === "open" && outcome.kind !== "already-booked";
  return {
    note: "",
    ...outcome,
    id: screened.id,
    line,
    date,
    amount,
    payer,
    reference: reference || details,
    isAnswerable,
  };
}

function bankRowOf(
  open: OpenRow,
  decision: Decision,
  terms: ImportTerms,
  accounts: DecisionFacts["accounts"],
): BankRow {
  const { date, amount, row, fingerprint } = open;
  const booking = decision.kind === "book" ? decision.booking : null;
  const account = decision.kind === "already-booked" ? decision.account : (booking?.account ?? null);

  // A row that was booked earlier has no booking now, so its fee follows from the original amount that the bank
  // states.
  const fee = booking?.fee ?? (account === null ? 0n : -amount - (statedOriginal(open) ?? -amount));

  // An order counts only for its own account. The id of an unknown one is kept, because it shows that a SEPA file is
  // missing here.
  const order = row.order?.account === account ? row.order.endToEndId : null;
  const payer = accounts.get(account ?? candidatesOf(open.match)[0] ?? "");
  const unknownOrder = row.order === undefined && payer && orderIdIn(row, payer);

  return {
    date,
    cents: centsOf(amount, terms),
    feeCents: centsOf(fee, terms),
    account,
    order,
    ...(unknownOrder && { unknownOrder }),
    ...(fingerprint && { fingerprint }),
    // Only a bank states a fee, so such a line is a statement's row to which somebody has added the account.
    ...(isListed(open.match) && fee === 0n && { source: "list" }),
  };
}

/** A batch without usable details records no payment, but the bank has booked it, so it can be split later. */
function batchRows(screened: readonly (OpenRow | SetAsideRow)[], terms: ImportTerms): readonly BankRow[] {
  const [first, last] = terms.days;
  return screened.flatMap(({ kind, row: { fault, status, date, amount } }) => {
    const isBatch = kind === "set-aside" && fault?.column === "entry" && status.kind === "final";
    if (!isBatch || !amount || date === null || date < first || date > last) return [];
    return { date, cents: centsOf(amount, terms), feeCents: 0, account: null, order: null };
  });
}

function digestOf(bookings: ImportPlan["bookings"]): string {
  const lines = bookings.map(({ id, kind, account, date, amount, fee }) => [
    id,
    kind,
    account,
    date,
    amount,
    fee,
  ]);
  return hashOf(new TextEncoder().encode(lines.join("\n"))).slice(0, DIGEST_DIGITS);
}
