/** Checks an IBAN. It has a file of its own, so that the browser's code does not contain the registry of countries. */

import { ValidationErrorsIBAN, validateIBAN } from "ibantools";

/** Returns true if a compact IBAN has its country's form and the right check digits. National check digits are not required. */
export function isIban(iban: string): boolean {
  const { errorCodes } = validateIBAN(iban);
  return errorCodes.every((code) => code === ValidationErrorsIBAN.WrongAccountBankBranchChecksum);
}
