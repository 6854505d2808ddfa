/** Words the old and the new values of a change, for previews and for the history. */

import type { ChangedValues } from "../../../config/stored/accountsHistory.ts";
import type { Holding } from "../../../config/stored/communityFile.ts";
import { laterDate } from "../../../input/calendar.ts";
import { msg, msgMoney, msgValue, type ValueFormat } from "../../../input/message.ts";
import type { Unit } from "../books/reviewAdvice.ts";

/** The formats of the fields whose values are not free texts. */
const FORMATS: readonly (readonly [RegExp, ValueFormat])[] = [
  [/^(taxStatus|netPrices|language)$/, "label"],
  [/(From|Date|Day)$/, "day"],
  [/(Percent|Rate|Balance)$/, "number"],
];
const PRICE_FIELD = /(Price|Fee)$/;
const DECIMAL = /^\d+([.,]\d{1,6})?$/;

/** A field without a name follows from the others, and is not shown. */
function fieldNames(): Readonly<Partial<Record<string, string>>> {
  return {
    name: msg`name`,
    address: msg`address`,
    holder: msg`account holder`,
    iban: "IBAN",
    bic: "BIC",
    mandateId: msg`mandate`,
    mandateDate: msg`date of the mandate`,
    email: msg`e-mail address`,
    taxStatus: msg`tax status`,
    taxNumber: msg`tax number`,
    taxFrom: msg`first day of the tax status`,
    holdings: msg`metering points`,
    gateway: msg`gateway`,
    openingBalance: msg`opening balance`,
  };
}

/** Returns a sentence for each changed detail of a recipient. */
export function valueChangeTexts({ account, before, after }: ChangedValues): readonly string[] {
  const names = fieldNames();
  return Object.keys(after).flatMap((field) => {
    const name = names[field];
    if (name === undefined) return [];
    return before === null
      ? msg`account ${account}, ${name}: ${valueText(field, after[field])}`
      : msg`account ${account}, ${name}: from ${valueText(field, before[field])} to ${valueText(field, after[field])}`;
  });
}

/** Returns a sentence for each changed setting of the bills. */
export function settingChangeTexts({ before, after }: ChangedValues, { currency }: Unit): readonly string[] {
  const textOf = (field: string, value: unknown) =>
    PRICE_FIELD.test(field) && DECIMAL.test(`${value}`)
      ? `"${msgMoney(`${value}`.replace(",", "."), currency)}"`
      : valueText(field, value);
  return Object.keys(after).map(
    (field) => msg`${field}: from ${textOf(field, before?.[field])} to ${textOf(field, after[field])}`,
  );
}

function valueText(field: string, value: unknown): string {
  if (Array.isArray(value)) return `"${value.map(holdingText).join(", ")}"`;
  if (!value) return msg`nothing`;

  const format = FORMATS.find(([pattern]) => pattern.test(field))?.[1];
  return `"${format === undefined ? value : msgValue(format, `${value}`)}"`;
}

function holdingText({ point, direction, from, to, tariff }: Holding): string {
  const days = [from, to && laterDate(to, -1)].map((day) => msgValue("day", day ?? "")).join("…");
  return [point, direction && msgValue("term", direction), (from ?? to) !== null && days, tariff]
    .filter(Boolean)
    .join(" ");
}
