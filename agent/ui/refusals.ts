/** Turns the gateway's refusals into the texts of the setup wizard and of the form for changing prices. */
import type { Refusal } from "./gateway.ts";
import { t } from "./messages.ts";

/** An error message, and the id of the field that it is about, if there is one. */
export type Fault = { readonly text: string; readonly field?: string };

/** The fields of a tariff that a form can have. A refusal of any other field is shown above the button. */
const FIELDS = [
  "currency",
  "timeZone",
  "supplierSells",
  "supplierBuys",
  "trade",
  "fee",
  "creditLimit",
  "from",
];

export function faultFor({ code, detail }: Refusal): Fault {
  if (code === "PAGE_CODE_WRONG") return { text: t.code.wrong(Number(detail.triesLeft)) };
  if (code === "PAGE_PASSWORD_WRONG") return { text: t.change.wrongPassword(Number(detail.triesLeft)) };
  if (code === "PAGE_DOOR_CLOSED") return { text: t.code.closed(Number(detail.seconds)) };
  const text =
    t.refusals[code]?.replace("%", () => String(detail.fact)) ?? t.refused(String(detail.apiCode ?? code));
  const field = code === "PAGE_PRICES_INVALID" ? FIELDS.find((name) => name === detail.field) : undefined;
  if (field === undefined) return { text };
  const { faults } = t.prices;
  return { field, text: faults[`${field} ${detail.fault}`] ?? faults[String(detail.fault)] ?? text };
}
