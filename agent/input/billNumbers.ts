/**
 * The numbers that bills show. The stored numbers always count on, and a series says how they are printed.
 *
 * @source docs/reference/bills.md, "Numbers"
 */

/** The chosen number of a community's first bill, such as `R-0142`. It also gives the form of the later numbers. */
export const FIRST_BILL = /^(?:[\p{L}\d][\p{L}\d/.-]{0,10}[\p{L}/.-]|\p{L})?(?=0*[1-9])\d{1,9}$/u;

/** The first number of every year, such as `YYYY-001`. A separator keeps it from looking like a stored number. */
export const YEARLY_NUMBERS = /^[\p{L}\d/.-]{0,4}YYYY[\p{L}\d/.-]{0,3}[/.-](?=0*[1-9])\d{1,9}$/u;

/** The bill with the stored number `from` shows `first`, and the later ones count on from it. */
export type Series = { readonly from: number; readonly first: string };

export type Numbering = {
  readonly firstBill?: string | undefined;
  /** The series that have followed the first one, oldest first. */
  readonly series?: readonly Series[] | undefined;
};

export function firstNumberOf(firstBill = "1"): number {
  return Number(digitsOf(firstBill));
}

/** Writes a bill's number as its documents show it. */
export function printedNumber(numbering: Numbering, number: number | string | null): string {
  const [oldest, ...later] = allSeries(numbering);
  const { from, first } = later.findLast((series) => series.from <= Number(number)) ?? oldest;
  const count = `${Number(number) - from + firstNumberOf(first)}`;
  return `${prefixOf(first)}${count.padStart(digitsOf(first).length, "0")}`;
}

/** Finds the stored number of a bill that a person names by its printed or its stored number. Returns null if it is neither. */
export function storedNumber(numbering: Numbering, typed: string): number | null {
  const text = typed.trim();
  if (/^\d{1,15}$/.test(text)) return Number(text);

  const numbers = allSeries(numbering).map(
    ({ from, first }) => from + firstNumberOf(text) - firstNumberOf(first),
  );
  return (
    numbers.find((number) => printedNumber(numbering, number).toLowerCase() === text.toLowerCase()) ?? null
  );
}

/** Starts a series, unless an earlier one has its prefix, so that no number is printed twice. */
export function withSeries(numbering: Numbering, added: Series): readonly Series[] {
  const { series = [] } = numbering;
  const prefix = prefixOf(added.first).toLowerCase();
  const isUsed = allSeries(numbering).some(({ first }) => prefixOf(first).toLowerCase() === prefix);
  return isUsed ? series : [...series, added];
}

/** Returns `first`, or the number after the highest of the `used` printed numbers that its series would reach. */
export function firstAfter(first: string, used: readonly string[]): string {
  const numbering = { firstBill: first };
  const reached = used.filter((one) => prefixOf(one).toLowerCase() === prefixOf(first).toLowerCase());
  return printedNumber(
    numbering,
    Math.max(firstNumberOf(first), ...reached.map((one) => firstNumberOf(one) + 1)),
  );
}

function allSeries({ firstBill = "1", series = [] }: Numbering): readonly [Series, ...Series[]] {
  return [{ from: firstNumberOf(firstBill), first: firstBill }, ...series];
}

function prefixOf(first: string): string {
  return first.slice(0, -digitsOf(first).length);
}

function digitsOf(first: string): string {
  return /\d+$/.exec(first)?.[0] ?? "1";
}
