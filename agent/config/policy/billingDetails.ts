/** The settings of `bill.yaml` that the web UI edits, as the texts of its form. */

import { type Document, parseDocument, type YAMLSeq } from "yaml";
import type { BillSettings } from "./billSettings.ts";

const TEXTS = [
  ...["issuer", "notes", "footer", "language", "currency", "dueDays", "taxNumber", "taxExemption"],
  ...["iban", "bic", "accountHolder", "creditorId", "firstDay", "firstBill", "yearlyNumbers"],
] as const;
const ADDRESS = ["street", "postcode", "town", "country"] as const;
/** The settings that can change on the day `changeFrom`, each with its place in the file. */
const DATED = {
  taxPercent: ["taxPercent", "usual"],
  soldTaxPercent: ["taxPercent", "sold"],
  flatRateTaxPercent: ["taxPercent", "flat-rate"],
  memberFee: ["memberFee"],
  buyerPrice: ["buyerPrice"],
  sellerPrice: ["sellerPrice"],
  netPrices: ["netPrices"],
} as const;
const DATED_DETAILS = Object.keys(DATED) as readonly (keyof typeof DATED)[];
/** The fields for the prices of the tariff that `tariff` names. */
const TARIFF_PRICES = { tariffBuyerPrice: "buyerPrice", tariffSellerPrice: "sellerPrice" } as const;
/** The fields that add an entry to `changes` or to `tariffs`. The form always shows them empty. */
const ENTRY = [
  ...["changeFrom", "formerCurrency", "exchangeRate", "currencyFrom"],
  ...["tariff", "tariffBuyerPrice", "tariffSellerPrice"],
] as const;

type Name = (typeof TEXTS | typeof ADDRESS | typeof DATED_DETAILS | typeof ENTRY)[number];
type Path = readonly (string | number)[];
/** A value that can have a first day, with its place in the file. */
type DatedValue = readonly [Path, string];

export type BillingDetails = Readonly<Record<Name, string>>;

type Circumstances = {
  readonly today: string;
  /** The first day after all issued bills, or an empty string if there are none. */
  readonly firstUnbilled: string;
};

/** Returns the form's texts, with the tax rates, the fee and the prices that are in force on a day. */
export function billingDetailsOf(settings: BillSettings, today: string): BillingDetails {
  const inForce = (path: Path) => valueAt(changeInForce(settings, path, today) ?? settings, path);
  return Object.fromEntries([
    ...TEXTS.map((name) => [name, `${settings[name] ?? ""}`]),
    ...ADDRESS.map((name) => [name, settings.address?.[name] ?? ""]),
    ...DATED_DETAILS.map((name) => [name, `${inForce(DATED[name]) ?? (name === "netPrices" ? false : "")}`]),
    ...ENTRY.map((name) => [name, ""]),
  ]);
}

/** Lists the changed values that can have a first day, each with its place in the file. */
export function datedValues(details: BillingDetails, old: BillingDetails): readonly DatedValue[] {
  const tariff = Object.entries(TARIFF_PRICES).flatMap(([name, setting]) => {
    const price = details[name as Name];
    return price === "" ? [] : [[["tariffs", details.tariff, setting], price] as const];
  });
  const changed = DATED_DETAILS.filter((name) => details[name] !== old[name]);
  return [...changed.map((name) => [DATED[name], details[name]] as const), ...tariff];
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
  for (const name of TEXTS.filter(isChanged))
    put(document, [name], name === "dueDays" ? plainValue(details[name]) : details[name]);
  for (const name of ADDRESS.filter(isChanged)) put(document, ["address", name], details[name]);
  if (before.address && ADDRESS.every((name) => details[name] === "")) document.delete("address");
  for (const [path, typed] of datedValues(details, old)) {
    // Without a day, the new value replaces the one in force. A dated one must keep its value for the issued bills.
    const since = changeInForce(before, path, today)?.from;
    const day = details.changeFrom || (since !== undefined && since < firstUnbilled ? firstUnbilled : since);
    if (day === undefined) put(document, path, plainValue(typed));
    else put(document, ["changes", changeOn(document, day), ...path], plainValue(typed || "0"));
  }
  if (details.currencyFrom !== "") {
    const place = ["changes", changeOn(document, details.currencyFrom)];
    put(document, [...place, "formerCurrency"], details.formerCurrency);
    put(document, [...place, "exchangeRate"], plainValue(details.exchangeRate));
  }
  return document.contents === null ? text : document.toString();
}

/** Lists the wanted values that other settings do not have. A price that is not set cannot be wanted. */
export function otherValues(wanted: BillSettings, actual: BillSettings): readonly DatedValue[] {
  const tariffs = Object.keys(wanted.tariffs ?? {}).flatMap((name) =>
    Object.values(TARIFF_PRICES).map((price): [Path, unknown] => [["tariffs", name, price], wanted[price]]),
  );
  // A dated change cannot remove a value, so it states what applies without one.
  const defaults: readonly (readonly [Path, unknown])[] = [
    [DATED.taxPercent, 0],
    [DATED.soldTaxPercent, wanted.taxPercent.usual],
    [DATED.flatRateTaxPercent, 0],
    [DATED.memberFee, 0],
    [DATED.buyerPrice, undefined],
    [DATED.sellerPrice, undefined],
    [DATED.netPrices, false],
    ...tariffs,
  ];
  return defaults.flatMap(([path, standard]) => {
    const [value, other] = [wanted, actual].map((settings) => valueAt(settings, path) ?? standard);
    return value === undefined || Number(value) === Number(other) ? [] : [[path, `${value}`] as const];
  });
}

/** Writes values as the dated change of a day, and returns the file's new text. */
export function withDatedValues(text: string, day: string, values: readonly DatedValue[]): string {
  const document = parseDocument(text);
  for (const [path, value] of values)
    put(document, ["changes", changeOn(document, day), ...path], plainValue(value));
  return document.toString();
}

/** Writes some values of other settings as the values without a day, and returns the file's new text. */
export function withUndatedValues(text: string, wanted: BillSettings, paths: readonly Path[]): string {
  const document = parseDocument(text);
  for (const path of paths) put(document, path, plainValue(`${valueAt(wanted, path) ?? ""}`));
  return document.toString();
}

function valueAt(settings: unknown, path: Path): unknown {
  return path.reduce(
    (value, key) => (value as Readonly<Record<string, unknown>> | undefined)?.[key],
    settings,
  );
}

/** Returns the change that sets a day's value, if there is one. */
export function changeInForce(
  { changes }: BillSettings,
  path: Path,
  day: string,
): BillSettings["changes"][number] | undefined {
  return changes.findLast((change) => change.from <= day && valueAt(change, path) !== undefined);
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
function put(document: Document, path: Path, value: string | number | boolean): void {
  if (value === "") return void (document.hasIn(path) && document.deleteIn(path));
  // Setting a plain value on an existing node keeps the comment beside it.
  document.setIn(path, document.hasIn(path) ? value : document.createNode(value));
}

/** Converts the text of a number or of a switch. Any other text is left for the schema to refuse. */
function plainValue(text: string): string | number | boolean {
  if (text === "true" || text === "false") return text === "true";
  return /^\d+([.,]\d+)?$/.test(text) ? Number(text.replace(",", ".")) : text;
}
