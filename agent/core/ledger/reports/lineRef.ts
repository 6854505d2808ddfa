/**
 * A reference to one ledger entry that moved energy or money. It consists of the block, interval, section and
 * position. A statement prints it beside each line, and `edso explain` takes it as input.
 *
 * @source docs/reference/protocol/settlement.md, "Statements"
 */
import { type Height, height, type IntervalIndex, intervalIndex } from "../../units.ts";

/** The letter that each section of a block has in a reference. */
export const SECTIONS = {
  correction: "c",
  trade: "t",
  residual: "r",
  reward: "g",
  adjustment: "a",
  charge: "p",
  transaction: "x",
  difference: "d",
} as const;
export type Section = (typeof SECTIONS)[keyof typeof SECTIONS];

/** Identifies one entry of one block. */
export type LineRef = {
  readonly height: Height;
  readonly section: Section;
  readonly interval: IntervalIndex;
  /**
   * The position in the section, counted from 0. Trades, residuals, adjustments and differences are counted
   * within their interval. For a charge, this is the account number.
   */
  readonly place: number;
};

const FORM = /^(\d{1,15})-(\d{1,15})-([pctragxd])(\d{1,6})$/;

/** Formats a reference, for example as `12-359083579-t0`. */
export function formatLineRef({ height: at, section, interval, place }: LineRef): string {
  return `${at}-${interval}-${section}${place}`;
}

/** Parses the output of {@link formatLineRef}. Returns null for any other text. */
export function parseLineRef(text: string): LineRef | null {
  const [, at, interval, section, place] = FORM.exec(text) ?? [];
  if (at === undefined || interval === undefined || section === undefined || place === undefined) return null;
  const ref: LineRef = {
    height: height(Number(at)),
    section: section as Section,
    interval: intervalIndex(Number(interval)),
    place: Number(place),
  };
  // Leading zeros are refused, so that each entry has exactly one reference.
  return formatLineRef(ref) === text ? ref : null;
}

/**
 * Returns true for energy that was traded in its own interval, with a neighbour, the supplier or the
 * imbalance account.
 */
export function isTrade({ section }: LineRef): boolean {
  return section === SECTIONS.trade || section === SECTIONS.residual;
}
