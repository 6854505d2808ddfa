/**
 * Finds the earlier bills whose inputs have changed, so that a run computes only those again. Each bill has made up for
 * all changes up to its issue, and its entry in the list of bills records the inputs of that moment.
 */

import { hashOf } from "../../core/hash.ts";
import type { BillEntry } from "../../core/site/accountSteps.ts";
import { DAY_MS } from "../../core/units.ts";
import { RECENT_MS } from "../accounts/bills/issuedSeries.ts";
import { type Community, INTERVAL_MS } from "./community.ts";
import { dayAt } from "./days.ts";

const HASH_DIGITS = 16;

/** Identifies what an account's bills are computed from: the imports, its metering points and the dated settings. */
export function basisOf(community: Community, account: string): string {
  return `${community.allImports.length} ${termsOf(community, account)}`;
}

/** Returns the account's recent bills before an interval that may no longer match their inputs. */
export function changedBefore(community: Community, account: string, before: number): readonly BillEntry[] {
  const earlier = community.issued.current(account).filter(({ from }) => from < before);
  const previous = earlier.at(-1);
  if (previous === undefined) return [];
  const recent = earlier.filter(({ to }) => (previous.to - to) * INTERVAL_MS <= RECENT_MS);
  const [imports, terms] = previous.basis?.split(" ") ?? [];
  if (terms !== termsOf(community, account)) return recent;
  // An import's days are compared in UTC, with a day's margin, which saves converting each bill's.
  const intervalOf = (day: number) => (day * DAY_MS) / INTERVAL_MS;
  const since = community.allImports.slice(Number(imports));
  const firstUnbilled = since.length === 0 ? 0 : dayAt(community.time, previous.to * INTERVAL_MS);
  const late = since.filter(({ from }) => from < firstUnbilled);
  return recent.filter(({ from, to }) =>
    late.some((days) => intervalOf(days.from - 1) < to && from < intervalOf(days.to + 2)),
  );
}

function termsOf({ members, settings }: Community, account: string): string {
  return hashOf(Buffer.from(JSON.stringify([members[account]?.holdings, settings.changes]))).slice(
    0,
    HASH_DIGITS,
  );
}
