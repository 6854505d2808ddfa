/**
 * Takes apart the text of a SEPA payment as German banks write it in MT940 and CSV, such as
 * `EREF+4711SVWZ+Strom 0031`.
 *
 * @source Die Deutsche Kreditwirtschaft, DFÜ-Abkommen, Anlage 3, MT940 field 86
 */

import { microCoinsOf } from "../../../core/market/coins.ts";
import { oneLine, type StatementRow } from "./statement.ts";

const IDENTIFIER = /(EREF|KREF|MREF|CRED|DEBT|COAM|OAMT|SVWZ|ABWA|ABWE|IBAN|BIC|PURP)\+/;
/** A bank divides a text into fields of this length, without regard to words. */
const FIELD_CHARACTERS = 27;

/** Separates what the payer wrote from the identifiers around it. A text without identifiers stays whole. */
export function splitSepaText(text: string): Pick<StatementRow, "reference" | "details" | "originalAmount"> {
  const [untagged = "", ...parts] = text.split(IDENTIFIER);
  const written = [untagged];
  const others = [] as string[];
  let originalAmount: bigint | null = null;
  for (let at = 0; at < parts.length; at += 2) {
    const identifier = parts[at];
    const value = parts[at + 1] ?? "";
    if (identifier === "SVWZ") written.push(value);
    else others.push(`${identifier}+ ${value}`);
    const [, whole, part] =
      (identifier === "OAMT" && /^\s*0*(\d{1,12})[.,](\d\d)(?![\d.,])/.exec(value)) || [];
    if (whole !== undefined) originalAmount = microCoinsOf(`${whole}.${part}`);
  }
  return { reference: oneLine(...written), details: oneLine(...others), originalAmount };
}

/** Joins the fields of a text. A full field continues in the next one without a space. */
export function joinFields(fields: readonly string[], fullLength = FIELD_CHARACTERS): string {
  return fields.map((field) => (field.length === fullLength ? field : `${field} `)).join("");
}
