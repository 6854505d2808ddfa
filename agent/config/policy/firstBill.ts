/** The chosen number of a community's first bill, such as `R-0142`. It also gives the form of all later numbers. */

export const FIRST_BILL = /^(?:[\p{L}\d][\p{L}\d/.-]{0,10}[\p{L}/.-]|\p{L})?(?=0*[1-9])\d{1,9}$/u;

export function firstNumberOf(firstBill = "1"): number {
  return Number(digitsOf(firstBill));
}

/** Writes a bill's number as its documents show it. */
export function printedNumber(
  { firstBill = "1" }: { readonly firstBill?: string | undefined },
  number: number | string,
): string {
  const { length } = digitsOf(firstBill);
  return `${firstBill.slice(0, -length)}${`${number}`.padStart(length, "0")}`;
}

function digitsOf(firstBill: string): string {
  return /\d+$/.exec(firstBill)?.[0] ?? "1";
}
