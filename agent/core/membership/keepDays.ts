/** The numbers of days for which gateways keep complete blocks. */

import { equalBytes, joinBytes } from "../bytes.ts";

/**
 * The number of days for which blocks are kept. The minimum is well above the 35 days allowed for corrections.
 * The streets of release 0.5.0 and earlier have agreed to `usual` as their default, so it must never be lowered.
 */
export const KEEP_DAYS = { least: 60, usual: 400, most: 36_500 } as const;

/** Two years and two months of blocks, so that the previous year can be billed and corrected at any time. */
export const BILLING_KEEP_DAYS = 800;

/**
 * A seed that begins with these bytes gives its street the shortest retention as its default. A new field would make
 * the genesis unreadable for release 0.5.0, whereas the seed may be any 32 bytes and no block depends on the retention.
 */
const SHORT_RETENTION_MARK = new TextEncoder().encode("keep 60d");

type NamedKeepDays = { readonly policy: { readonly keepDays?: number } };

/** Returns the retention that applies while a street has no policy, or one that names none. */
export function defaultKeepDays({ seed }: { readonly seed: Uint8Array }): number {
  const isMarked = equalBytes(seed.subarray(0, SHORT_RETENTION_MARK.length), SHORT_RETENTION_MARK);
  return isMarked ? KEEP_DAYS.least : KEEP_DAYS.usual;
}

/** Returns a new street's seed. Its default retention is the shortest, unless one of its first policies names more. */
export function newStreetSeed(drawn: Uint8Array, policies: readonly NamedKeepDays[]): Uint8Array {
  const keepsLonger = policies.some(({ policy }) => (policy.keepDays ?? 0) > KEEP_DAYS.least);
  return keepsLonger ? drawn : joinBytes(SHORT_RETENTION_MARK, drawn.subarray(SHORT_RETENTION_MARK.length));
}
