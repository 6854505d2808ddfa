/** Checks the identifiers of SEPA payments: BIC, creditor identifier and mandate reference. */

/** @source ISO 9362, as restricted by the type `BICFIDec2014Identifier` of ISO 20022 */
const BIC = /^[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?$/;
/** @source EPC130-08: Latin characters only, no slash at either end and no double slash */
const MANDATE_ID = /^(?!\/)(?!.*\/\/)[A-Za-z0-9/?:().,'+ -]{1,35}(?<!\/)$/;

/** The countries of the European Economic Area. @source EPC409-09 */
const EEA = /^(AT|BE|BG|CY|CZ|DE|DK|EE|ES|FI|FR|GR|HR|HU|IE|IS|IT|LI|LT|LU|LV|MT|NL|NO|PL|PT|RO|SE|SI|SK)/;
/** The SEPA countries outside the European Economic Area. Their payments need a BIC and a postal address. */
const OUTSIDE_EEA = /^(AD|AL|CH|GB|GI|MC|MD|ME|MK|RS|SM|VA)/;

/** Removes the spaces from a printed identifier and converts it to capitals. */
export function compactIdentifier(text: string): string {
  return text.replace(/\s/g, "").toUpperCase();
}

/** Prints an IBAN or a payment reference in groups of four characters. */
export function inGroupsOfFour(identifier: string): string {
  return identifier.replace(/.{4}(?=.)/g, "$& ");
}

/** Tells whether an IBAN belongs to the European Economic Area, to the rest of SEPA, or to neither. */
export function sepaAreaOf(iban: string): "eea" | "sepa" | null {
  if (EEA.test(iban)) return "eea";
  return OUTSIDE_EEA.test(iban) ? "sepa" : null;
}

/** Returns true if a compact IBAN has the right check digits, whether or not it has its country's form. */
export function hasIbanCheckDigits(iban: string): boolean {
  return (
    /^[A-Z]{2}\d\d[A-Z0-9]+$/.test(iban) && checkDigits(iban.slice(0, 2), iban.slice(4)) === iban.slice(2, 4)
  );
}

/** Returns true if a compact BIC has the right form. */
export function isBic(bic: string): boolean {
  return BIC.test(bic);
}

/**
 * Returns true if a compact creditor identifier has the right form and check digits. The check leaves out the
 * business code in positions 5 to 7.
 *
 * @source EPC262-08
 */
export function isCreditorId(id: string): boolean {
  return (
    /^[A-Z]{2}\d\d[A-Z0-9]{4,31}$/.test(id) && checkDigits(id.slice(0, 2), id.slice(7)) === id.slice(2, 4)
  );
}

/** Returns true if a SEPA file can carry the mandate reference unchanged. */
export function isMandateId(id: string): boolean {
  return MANDATE_ID.test(id);
}

/**
 * Computes the two digits that stand between `prefix` and `body`. Both consist of capitals and digits.
 *
 * @source ISO/IEC 7064, MOD 97-10
 */
export function checkDigits(prefix: string, body: string): string {
  const digits = [...`${body}${prefix}00`].map((character) => Number.parseInt(character, 36)).join("");
  return `${98n - (BigInt(digits) % 97n)}`.padStart(2, "0");
}
