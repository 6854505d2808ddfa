/** Computes weeks, months and years from calendar dates such as `2027-03-01`. No time zone is involved. */

const DAY_MS = 86_400_000;

export type Unit = "twoDays" | "week" | "month" | "year";

/** A period with its first and last day, and the day after it. */
export type Period = {
  readonly unit: Unit;
  readonly first: string;
  readonly last: string;
  readonly after: string;
  /** The dates that select the previous and the next period. */
  readonly previous: string;
  readonly next: string;
};

/** Returns whether a text is a date of this century. */
export function isDate(text: string): boolean {
  return /^20\d\d-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text)) && daysLater(text, 0) === text;
}

export function daysLater(date: string, days: number): string {
  return dateOf(Date.parse(date) + days * DAY_MS);
}

/**
 * Returns the period that contains a date. Two days begin with that date, and a week begins on Monday.
 *
 * @source ISO 8601
 */
export function periodOf(unit: Unit, date: string): Period {
  const at = new Date(date);
  const year = at.getUTCFullYear();
  const month = at.getUTCMonth();
  const monday = daysLater(date, -((at.getUTCDay() + 6) % 7));
  const bounds = {
    twoDays: [date, daysLater(date, 2)],
    week: [monday, daysLater(monday, 7)],
    month: [dateOf(Date.UTC(year, month)), dateOf(Date.UTC(year, month + 1))],
    year: [dateOf(Date.UTC(year, 0)), dateOf(Date.UTC(year + 1, 0))],
  } as const;
  const [first, after] = bounds[unit];
  const last = daysLater(after, -1);
  return {
    unit,
    first,
    last,
    after,
    previous: daysLater(first, -1),
    next: unit === "twoDays" ? last : after,
  };
}

function dateOf(utcMs: number): string {
  return new Date(utcMs).toISOString().slice(0, 10);
}
