/** Words the old and the new values of a change, for previews and for the history. */

import type { ChangedValues } from "../../../config/stored/accountsHistory.ts";
import type { Holding } from "../../../config/stored/communityFile.ts";
import { laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";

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
      ? msg`account ${account}, ${name}: ${valueText(after[field])}`
      : msg`account ${account}, ${name}: from ${valueText(before[field])} to ${valueText(after[field])}`;
  });
}

/** Returns a sentence for each changed setting of the bills. */
export function settingChangeTexts({ before, after }: ChangedValues): readonly string[] {
  return Object.keys(after).map(
    (name) => msg`${name}: from ${valueText(before?.[name])} to ${valueText(after[name])}`,
  );
}

function valueText(value: unknown): string {
  if (Array.isArray(value)) return `"${value.map(holdingText).join(", ")}"`;
  return value ? `"${value}"` : msg`nothing`;
}

function holdingText({ point, direction, from, to, tariff }: Holding): string {
  const days = (from ?? to) !== null && `${from ?? ""}…${to === null ? "" : laterDate(to, -1)}`;
  return [point, direction, days, tariff].filter(Boolean).join(" ");
}
