/**
 * Explains numbers that people and spreadsheets write in local formats. edso never guesses the value, because
 * `1,500` means different numbers in different countries.
 */
import type { FaultAdvice } from "./configError.ts";

const ONE_MARK_OF_THOUSANDS = /^([-\u2212]?[1-9]\d{0,2})[.,](\d{3})$/;
const DECIMAL_COMMA = /^[-\u2212]?\d+,\d+$/;
const GROUPED = /^([-\u2212]?[1-9]\d{0,2}([.,'\u2019_\s])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,](\d+))?$/;
const WITH_UNIT = /^(?:(\p{Sc}|[A-Z]{1,3})\s?[\d.,]+|[-\u2212]?[\d.,]+\s?([\p{L}\p{Sc}%][\p{L}\p{Sc}/]*))$/u;
/** Longer text is not a number that a person typed. */
const MAX_CHARACTERS = 40;

/**
 * Explains why `text` was not accepted as a number, if it has a thousands separator, a decimal comma or a
 * unit. Otherwise returns undefined.
 *
 * @param isWhole whether a whole number is expected
 * @param unit the expected unit, if there is one
 */
export function numberTypo(text: string, isWhole: boolean, unit?: string): FaultAdvice | undefined {
  if (text.length > MAX_CHARACTERS) return undefined;
  const [, before, behind] = ONE_MARK_OF_THOUSANDS.exec(text) ?? [];
  if (before !== undefined && (!isWhole || behind === "000"))
    return {
      message: `is ${text}, which is ambiguous`,
      fix: `write ${before}${behind} or ${`${before}.${behind}`.replace(/\.?0*$/, "")}`,
    };
  const [, whole, mark = "", part] = GROUPED.exec(text) ?? [];
  if (whole !== undefined)
    return {
      message: `is ${text}, which has a thousands separator`,
      fix: `write ${whole.replaceAll(mark, "")}${part === undefined ? "" : `.${part}`}`,
    };
  if (!isWhole && DECIMAL_COMMA.test(text))
    return {
      message: `is ${text}, which has a decimal comma`,
      fix: `write ${text.replace(",", ".")}, with a decimal point`,
    };
  const [, leading, trailing] = WITH_UNIT.exec(text) ?? [];
  if ((leading ?? trailing) === undefined) return undefined;
  return {
    message: `is ${text}, which includes the unit ${leading ?? trailing}`,
    fix: `write only the number${unit === undefined ? "" : `, in ${unit}`}`,
  };
}

/** Returns a warning if the accepted number `text` has a point that may separate thousands, as in `1.200`. */
export function thousandsWarnings(name: string, text: string): readonly string[] {
  if (!text.includes(".") || !ONE_MARK_OF_THOUSANDS.test(text)) return [];
  const read = text.replace(/\.?0*$/, "");
  return [`${name} ${text} is read as ${read}; if you meant thousands, write ${text.replace(".", "")}`];
}
