/**
 * Plans who gets which bill or reminder by e-mail, and sends them.
 *
 * @source docs/reference/mail.md
 */

import type { MailRow } from "../../../api/printed/mail.ts";
import { type BankDetailsByAccount, readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { lastMailAttempts, type MailRecord, type OutgoingMail } from "../../../config/stored/mailFiles.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import { DAY_MS } from "../../../core/units.ts";
import { dateAt } from "../../../input/calendar.ts";
import { LocalTime } from "../../../input/localTime.ts";
import { msg } from "../../../input/message.ts";
import { type Accounting, todayOf } from "../accounting.ts";
import {
  isCreditSettled,
  isPaidInFull,
  newestBill,
  overdueItems,
  transferCents,
} from "../books/billStates.ts";
import { openSum } from "../books/openItems.ts";
import { readBooks } from "../books/readBooks.ts";
import { type BillDocument, openCents } from "../document/billDocument.ts";
import { billFileName } from "../document/billExports.ts";
import { EntryError } from "../entryError.ts";
import { mailRefusal, obstacleOf } from "./mailError.ts";
import { mailLogin } from "./mailServer.ts";
import { billMailText, type MailText, reminderText } from "./mailTexts.ts";
import type { MailOutcome } from "./sendMails.ts";

export type MailOrder = {
  /** The period whose bills are sent, or null for reminders. */
  readonly period: Period | null;
  /** The keys of the messages, or the accounts, to send again although they were sent or may have been. */
  readonly again: readonly string[];
};

/** Hands messages to `sendMails`, in this process or in one that may use the network. */
export type MailSender = (
  mails: readonly OutgoingMail[],
  onSent: (count: number) => void,
) => Promise<readonly MailOutcome[]>;

export type MailPlan = {
  readonly preview: { readonly rows: readonly MailRow[] };
  /**
   * Sends the planned messages, and returns how many the server has accepted.
   *
   * @throws MailError; FileError
   */
  commit(send: MailSender, onProgress?: (percent: number) => void): Promise<number>;
};

type Draft = MailText &
  Pick<MailRow, "key" | "account" | "name" | "cents"> & { readonly bill: BillDocument | null };
type Planned = Draft & { readonly row: MailRow; readonly attempt: number };

/** An account gets its next reminder after this time, unless the treasurer asks for it earlier. */
const REMINDER_PAUSE_MS = 14 * DAY_MS;
/** A batch has to fit one request to an outbound job. */
const MAX_BATCH_CHARACTERS = 900_000;

/** @throws EntryError `ENTRY_INVALID`; BillingError; FileError */
export async function planMail(accounting: Accounting, { period, again }: MailOrder): Promise<MailPlan> {
  const { dataDirectory, settings } = accounting;
  const banks = await readBankDetails(dataDirectory);
  const nowMs = accounting.nowMs();
  const lastOf = await lastMailAttempts(dataDirectory, nowMs);
  const drafts = await (period === null ? reminderDrafts(accounting, banks) : billDrafts(accounting, period));
  const unknown = again.find((one) => !drafts.some(({ key, account }) => one === key || one === account));
  if (unknown !== undefined)
    throw new EntryError("ENTRY_INVALID", {
      field: "account",
      why: msg`there is no such message for ${unknown}`,
    });
  const time = new LocalTime(settings.timeZone);
  const planned = [] as Planned[];
  for (const draft of drafts) {
    const { bill, ...facts } = draft;
    const last = await lastOf(draft.key);
    const email = banks[draft.account]?.email || null;
    const isDue = isDueAfter(last, draft, nowMs);
    const willSend = email !== null && (isDue || again.includes(draft.key) || again.includes(draft.account));
    const row: MailRow = {
      ...facts,
      bill: bill && Number(bill.number),
      email,
      isDue,
      willSend,
      last: last && {
        state: last.state,
        to: last.to,
        reply: last.reply,
        date: dateAt(time, last.atMs),
        attempt: last.attempt,
      },
    };
    planned.push({ ...draft, row, attempt: (last?.attempt ?? 0) + 1 });
  }
  const sent = planned.filter(({ row }) => row.willSend);
  return {
    preview: { rows: planned.map(({ row }) => row) },
    commit: (send, onProgress = () => {}) => sendPlanned(accounting, sent, send, onProgress),
  };
}

function isDueAfter(last: MailRecord | null, { bill }: Draft, nowMs: number): boolean {
  if (last === null || last.state === "refused") return true;
  return bill === null && nowMs - last.atMs >= REMINDER_PAUSE_MS;
}

async function billDrafts(accounting: Accounting, period: Period): Promise<readonly Draft[]> {
  const bills = (await accounting.issuedBills(period)).filter(({ isInternal }) => !isInternal);
  const books = new Map((await readBooks(accounting)).map((one) => [one.account, one]));
  return bills.map((bill) => {
    const own = books.get(bill.account);
    const asked = bill.isCarriedForward ? 0 : openCents(bill);
    const isSettled = asked > 0 ? isPaidInFull : isCreditSettled;
    const isPaid = asked !== 0 && own !== undefined && isSettled(own, Number(bill.number));
    return {
      key: `bill-${bill.number}`,
      account: bill.account,
      name: bill.letter.name,
      bill,
      cents: isPaid ? 0 : asked,
      ...billMailText(bill, isPaid),
    };
  });
}

async function reminderDrafts(
  accounting: Accounting,
  banks: BankDetailsByAccount,
): Promise<readonly Draft[]> {
  const today = todayOf(accounting);
  const drafts = [] as Draft[];
  for (const books of await readBooks(accounting)) {
    const { account } = books;
    const bill = newestBill(books.bills);
    const hasMandate = Boolean(banks[account]?.mandateId);
    const items = overdueItems(books, hasMandate, today);
    const cents = Math.min(openSum(items), transferCents(books, hasMandate));
    if (bill === undefined || cents <= 0) continue;
    const name = accounting.tenants[account as SiteAccount]?.name ?? "";
    const text = reminderText(
      { name, items, cents, newest: await accounting.document(bill) },
      accounting.settings,
    );
    drafts.push({ key: `reminder-${account}`, account, name, cents, bill: null, ...text });
  }
  return drafts;
}

async function sendPlanned(
  accounting: Accounting,
  planned: readonly Planned[],
  send: MailSender,
  onProgress: (percent: number) => void,
): Promise<number> {
  if (planned.length === 0) return 0;
  await mailLogin(accounting.dataDirectory);
  const outcomes: MailOutcome[] = [];
  const sendAll = async () => {
    for await (const batch of batchesOf(accounting, planned)) {
      const onSent = (count: number) =>
        onProgress(Math.floor((100 * (outcomes.length + count)) / planned.length));
      outcomes.push(...(await send(batch, onSent)));
    }
  };
  // A failure comes out only afterwards, so that the records written before it get their revision.
  const failures = await accounting.guard(() =>
    sendAll().then(
      () => [],
      (error: unknown) => [error],
    ),
  );
  if (failures.length > 0) throw failures[0];
  const refused = outcomes.filter(({ state }) => state === "refused");
  // A lasting refusal comes first, because the treasurer has to act on it.
  const named = refused.find(({ reply }) => obstacleOf(reply) !== "temporary") ?? refused[0];
  if (named === undefined) return outcomes.filter(({ state }) => state === "sent").length;
  const why = msg`${refused.length} of ${planned.length} messages; ${named.to}: ${named.reply}`;
  throw mailRefusal("MAIL_REFUSED", why, obstacleOf(named.reply));
}

async function* batchesOf(
  { settings }: Accounting,
  planned: readonly Planned[],
): AsyncGenerator<readonly OutgoingMail[]> {
  const sender = settings.issuer.trim().split("\n", 1).join("");
  let batch = [] as OutgoingMail[];
  let size = 0;
  for (const { key, attempt, name, subject, text, bill, row } of planned) {
    const to = { name, address: row.email ?? "" };
    const mail = { key, attempt, sender, to, subject, text, pdf: bill && (await pdfOf(bill)) };
    const characters = JSON.stringify(mail).length;
    if (batch.length > 0 && size + characters > MAX_BATCH_CHARACTERS) {
      yield batch;
      [batch, size] = [[], 0];
    }
    batch.push(mail);
    size += characters;
  }
  yield batch;
}

async function pdfOf(bill: BillDocument): Promise<OutgoingMail["pdf"]> {
  const { bytes } = await (await import("../document/billPdf.ts")).billPdf([bill]);
  return { name: `${billFileName(bill)}.pdf`, base64: Buffer.from(bytes).toString("base64") };
}
