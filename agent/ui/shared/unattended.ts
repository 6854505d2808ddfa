/**
 * Saves the requests of a page that was left open. Such a page reads its data again only after the gateway has
 * reported a change, and otherwise at long intervals.
 */

/** A page is unattended after this long without input. */
const UNATTENDED_AFTER_MS = 120_000;
/** An unattended page still reads this often, because the gateway does not report every change. */
const UNATTENDED_READ_MS = 20_000;

/** What a page knows at one moment. Times are on the monotonic clock. */
export type PageMoment = {
  readonly atMs: number;
  /** The parts of the gateway's last event, which are compared by identity. Null without an event stream. */
  readonly reported: readonly unknown[] | null;
};

/** Returns true if a page must read its data now. */
export function isReadDue(now: PageMoment, lastRead: PageMoment | null, lastInputAtMs: number): boolean {
  if (lastRead === null || now.reported === null) return true;
  if (now.atMs - lastInputAtMs < UNATTENDED_AFTER_MS) return true;

  const hasChanged = now.reported.some((part, at) => part !== lastRead.reported?.[at]);
  return hasChanged || now.atMs - lastRead.atMs >= UNATTENDED_READ_MS;
}
