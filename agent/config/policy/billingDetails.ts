/** The settings of `bill.yaml` that the web UI edits, as the texts of its form. */

import { type Document, parseDocument, type YAMLSeq } from "yaml";
import type { BillSettings } from "./billSettings.ts";

const TEXTS = [
  ...["issuer", "notes", "footer", "language", "currency", "dueDays", "taxNumber", "taxExemption"],
  ...["iban", "bic", "accountHolder", "creditorId"],
] as const;
const ADDRESS = ["street", "postcode", "town", "country"] as const;
/** The settings that can change on the day `changeFrom`. */
export const DATED_DETAILS = ["taxPercent", "memberFee", "buyerPrice", "sellerPrice"] as const;
/** The fields that add an entry to `changes`. The form always shows them empty. */
const ENTRY = ["changeFrom", "formerCurrency", "exchangeRate", "currencyFrom"] as const;
const NUMBERS: readonly string[] = [...DATED_DETAILS, "dueDays", "exchangeRate"];

type Name = (typeof TEXTS | typeof ADDRESS | typeof DATED_DETAILS | typeof ENTRY)[number];
type Path = readonly (string | number)[];

export type BillingDetails = Readonly<Record<Name, string>>;

type Circumstances = {
  readonly today: string;
  /** The first day after all issued bills, or an empty string if there are none. */
  readonly firstUnbilled: string;
};

/** Returns the form's texts, with the tax rate, the fee and the prices that are in force on a day. */
export function billingDetailsOf(settings: BillSettings, today: string): BillingDetails {
  const inForce = (name: (typeof DATED_DETAILS)[number]) =>
    valueIn(settings.changes[changeInForce(settings, name, today)] ?? settings, name);
  return Object.fromEntries([
    ...TEXTS.map((name) => [name, `${settings[name] ?? ""}`]),
    ...ADDRESS.map((name) => [name, settings.address?.[name] ?? ""]),
    ...DATED_DETAILS.map((name) => [name, `${inForce(name) ?? ""}`]),
    ...ENTRY.map((name) => [name, ""]),
  ]);
}

/**
 * Writes the details that differ from those in force today, and returns the file's new text. It keeps the file's other
 * settings and its comments.
 */
export function withBillingDetails(
  text: string,
  before: BillSettings,
  details: BillingDetails,
  { today, firstUnbilled }: Circumstances,
): string {
  const document = parseDocument(text);
  const old = billingDetailsOf(before, today);
  const isChanged = (name: Name) => details[name] !== old[name];
  for (const name of TEXTS.filter(isChanged)) put(document, [], name, details[name]);
  for (const name of ADDRESS.filter(isChanged)) put(document, ["address"], name, details[name]);
  if (before.address && ADDRESS.every((name) => details[name] === "")) document.delete("address");
  for (const name of DATED_DETAILS.filter(isChanged)) {
    // Without a day, the new value replaces the one in force. A dated one must keep its value for the issued bills.
    const since = before.changes[changeInForce(before, name, today)]?.from;
    const day = details.changeFrom || (since !== undefined && since < firstUnbilled ? firstUnbilled : since);
    const at = day === undefined ? -1 : changeOn(document, day);
    put(document, at < 0 ? [] : ["changes", at], name, details[name] || (at < 0 ? "" : "0"));
  }
  if (details.currencyFrom !== "") {
    const place = ["changes", changeOn(document, details.currencyFrom)];
    for (const name of ["formerCurrency", "exchangeRate"] as const) put(document, place, name, details[name]);
  }
  return document.contents === null ? text : document.toString();
}

function valueIn(settings: Partial<BillSettings["changes"][number]>, name: (typeof DATED_DETAILS)[number]) {
  return name === "taxPercent" ? settings.taxPercent?.usual : settings[name];
}

/** Returns the index of the change that sets a day's value, or -1 if none does. */
function changeInForce({ changes }: BillSettings, name: (typeof DATED_DETAILS)[number], day: string): number {
  return changes.findLastIndex((change) => change.from <= day && valueIn(change, name) !== undefined);
}

/** Returns the index of a day's change. If there is none, it inserts one in the order of the days. */
function changeOn(document: Document, from: string): number {
  if (!document.get("changes")) document.set("changes", document.createNode([]));
  const changes = document.get("changes") as YAMLSeq;
  const days = changes.items.map((_, at) => `${changes.getIn([at, "from"])}`);
  const at = days.filter((day) => day < from).length;
  if (days[at] !== from) changes.items.splice(at, 0, document.createNode({ from }));
  return at;
}

/** Writes one field of the form, or removes its setting if the field is empty. */
function put(document: Document, place: Path, name: Name, text: string): void {
  const keys = [...place, name, ...(name === "taxPercent" ? ["usual"] : [])];
  const isNumber = NUMBERS.includes(name) && /^\d+([.,]\d+)?$/.test(text);
  if (text === "") return void (document.hasIn(keys) && document.deleteIn(keys));
  const value = isNumber ? Number(text.replace(",", ".")) : text;
  // Setting a plain value on an existing node keeps the comment beside it.
  document.setIn(keys, document.hasIn(keys) ? value : document.createNode(value));
}
