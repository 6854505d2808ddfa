/** Schemas for the requests of the accounts screens. They bound the input, and the billing code validates it. */

import * as z from "zod";
import { columnMapping } from "../../config/stored/bankImportsFile.ts";
import { storedMember } from "../../config/stored/communityFile.ts";
import { ENCODINGS } from "../../files/textEncoding.ts";
import { signInRequest } from "../requestSchemas.ts";

/** Longer than any valid value, so that the billing code can say what is wrong with one. */
const text = z.string().max(1_000);
const key = z.string().max(128);
const day = z.iso.date().refine((date) => date.startsWith("2"));
const days = z.object({ from: day, to: day }).refine(({ from, to }) => from < to);
const dates = z.enum(["dmy", "mdy"]).optional();
const encoding = z.enum(ENCODINGS).optional();
const run = { days, corrects: z.boolean(), replaces: z.boolean().optional() };
const page = z.int().min(0).optional();
/** The base64 form of a key file. */
const MAX_KEY_CHARACTERS = 16_000;
const MAX_REPEATED_MAILS = 5_000;
const MAX_MEMBER_ROWS = 1_000;
const MAX_DOUBTS = 5_000;
const MAX_SHARES = 1_000;
const MAX_HISTORY_ENTRIES = 10_000;

function texts<const Name extends string>(...names: readonly Name[]) {
  return z.strictObject(Object.fromEntries(names.map((name) => [name, text])) as Record<Name, typeof text>);
}

/** Fields that a request may leave out, which keeps their stored values. A form sends only those that it changes. */
function optionalTexts<const Name extends string>(...names: readonly Name[]) {
  const optional = text.exactOptional();
  return Object.fromEntries(names.map((name) => [name, optional])) as Record<Name, typeof optional>;
}

const recipient = z.strictObject({
  ...optionalTexts("name", "address", "email", "holder", "iban", "bic", "mandateId", "mandateDate"),
  ...optionalTexts("taxStatus", "taxNumber", "taxFrom"),
});
export type Recipient = Required<z.infer<typeof recipient>>;

const details = z.strictObject({
  ...optionalTexts("issuer", "notes", "footer", "language", "currency", "taxPercent", "dueDays"),
  ...optionalTexts("iban", "bic", "accountHolder", "creditorId", "buyerPrice", "sellerPrice"),
  ...optionalTexts("taxNumber", "taxExemption", "memberFee", "street", "postcode", "town", "country"),
  ...optionalTexts("changeFrom", "formerCurrency", "exchangeRate", "currencyFrom"),
  ...optionalTexts("netPrices", "tariff", "tariffBuyerPrice", "tariffSellerPrice"),
  ...optionalTexts("soldTaxPercent", "flatRateTaxPercent", "firstDay", "firstBill", "yearlyNumbers"),
});

const memberRow = z.strictObject({
  ...optionalTexts("account", "name", "address", "openingBalance"),
  ...optionalTexts("point", "direction", "from", "until", "tariff"),
});
export type MemberRow = z.infer<typeof memberRow>;

const rows = z.array(memberRow).min(1).max(MAX_MEMBER_ROWS);
const memberForm = z.union([
  z.object({ rows, purpose: z.enum(["new", "offered"]) }),
  z.object({ rows, purpose: z.literal("change"), shown: storedMember }),
]);

/** A change that is reviewed before it is made. `upload` is the id that the upload of a file has returned. */
export const changeRequest = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("bills"), ...run }),
  z.object({
    kind: z.literal("decision"),
    ...run,
    ids: z.array(key).min(1).max(MAX_DOUBTS),
    choice: z.enum(["accept", "keep", "credit", "charge"]),
    /** Only a credit or a charge uses it. */
    amount: text,
    isAlways: z.boolean(),
  }),
  z.object({
    kind: z.literal("import"),
    upload: key,
    encoding,
    mapping: columnMapping.optional(),
    answers: z.record(key, key),
    /** The page to show of each group of rows. It has no effect on what is booked. */
    pages: z.object({ questions: page, book: page, recorded: page, skipped: page }).optional(),
  }),
  z.object({
    kind: z.literal("payment"),
    account: key,
    amount: text,
    direction: z.enum(["in", "out"]),
    date: day,
  }),
  z.object({ kind: z.literal("move"), move: texts("flat", "to", "on", "name", "address", "register") }),
  z.object({ kind: z.literal("moves"), upload: key, dates, encoding }),
  z.object({ kind: z.literal("members"), upload: key, dates, encoding }),
  z.object({ kind: z.literal("member-rows"), form: memberForm }),
  z.object({ kind: z.literal("operator-file"), upload: key, isForced: z.boolean() }),
  z.object({ kind: z.literal("move-out"), account: key }),
  z.object({ kind: z.literal("street-move"), account: key, former: key, day: text }),
  z.object({ kind: z.literal("sepa"), order: z.enum(["debit", "payout"]), retry: z.boolean().optional() }),
  z.object({
    kind: z.literal("adjustment"),
    account: key,
    amount: text,
    text,
    bill: key,
    firstDay: key.optional(),
    lastDay: key.optional(),
    isCredit: z.boolean(),
    isSale: z.boolean(),
  }),
  /** Sends the bills of these days by e-mail, or the reminders if there are none. */
  z.object({ kind: z.literal("mail"), days: days.nullable(), again: z.array(key).max(MAX_REPEATED_MAILS) }),
  /** Without shares, the row belongs to no account. An empty amount stands for the rest of the row. */
  z.object({
    kind: z.literal("assign"),
    row: key,
    /** The row's amount as the page shows it. */
    cents: z.int().optional(),
    shares: z.array(z.object({ account: key, amount: key })).max(MAX_SHARES),
    isReturn: z.boolean(),
  }),
  z.object({ kind: z.literal("cash"), payment: key }),
  z.object({ kind: z.literal("year-end"), year: z.int().min(2000).max(2999) }),
  z.object({ kind: z.literal("undo"), target: key, to: key.optional() }),
  z.object({ kind: z.literal("recipient"), account: key, recipient }),
  z.object({ kind: z.literal("details"), details }),
  z.object({ kind: z.literal("erase"), account: key }),
  z.object({ kind: z.literal("delete-accounts"), acceptsLoss: z.boolean() }),
]);
export type ChangeRequest = z.infer<typeof changeRequest>;

export const commitRequest = z.object({
  change: changeRequest,
  /** The digest of the review that the user has seen. */
  digest: key,
  /** A random value that the browser chooses. It becomes the id of the job, and is accepted only once. */
  attempt: z.string().regex(/^[0-9a-f]{32}$/),
  /** The encrypted password or passphrase, bound to the digest and the attempt. */
  secret: signInRequest.shape.password.optional(),
  sealedKey: z.base64().max(MAX_KEY_CHARACTERS).optional(),
});
export type CommitRequest = z.infer<typeof commitRequest>;

/** Null removes the server. A gateway's web UI gets both passwords encrypted, and a community's needs no owner's. */
export const mailServerRequest = z.object({
  server: texts("host", "port", "security", "user", "from").nullable(),
  mailPassword: z.string().max(MAX_KEY_CHARACTERS),
  password: signInRequest.shape.password.optional(),
});

export const accountRequest = z.object({ account: key });
export const historyRequest = z.object({ count: z.int().min(1).max(MAX_HISTORY_ENTRIES) });
export const rowsRequest = historyRequest.extend({ isAll: z.boolean() });
/** The number is saved only with the `next` number of its preview, which the treasurer has confirmed. */
export const lastBillRequest = z.object({
  lastBill: z.string().min(1).max(32),
  next: z.string().max(32).optional(),
});
export const mailTestRequest = z.object({ to: z.string().max(254).optional() });
export const batchRequest = z.object({ id: key });

export const downloadRequest = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("bill"), number: z.int().min(1) }),
  z.object({ kind: z.literal("drafts"), ...run, account: key.optional() }),
  z.object({ kind: z.enum(["pdf", "zip", "bookkeeping"]), days }),
  z.object({ kind: z.literal("sepa"), id: key }),
  z.object({ kind: z.literal("journal") }),
  z.object({ kind: z.literal("operator-report"), upload: key }),
]);
export type DownloadRequest = z.infer<typeof downloadRequest>;
