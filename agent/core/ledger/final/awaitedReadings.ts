/** Finds the readings that can still change the neighbours' amounts, which are provisional until then. */

import { type Gap, oldestOpen } from "../../metering/coverage.ts";
import { intervalIndex } from "../../units.ts";
import type { LateSpan } from "../reports/difference.ts";
import type { LedgerState } from "../state/state.ts";
import { hasFinalSettlement } from "./finalSettlement.ts";

/** Returns the closed intervals in which a member's late reading would still be traded. */
export function awaitedReadings(head: LedgerState, intervalMs: number): readonly LateSpan[] {
  if (!hasFinalSettlement(head)) return [];
  const oldest = oldestOpen(head.nextInterval, intervalMs);

  // A gap without a start that has ended is the time before a home began to meter, or follows a meter's reset.
  const isAwaited = ({ to, before }: Gap) =>
    to >= oldest && (before !== null || to === head.nextInterval - 1);

  return [...head.members].flatMap(([member, { coverage }]) =>
    coverage.gaps
      .filter(isAwaited)
      .map(({ from, to }) => ({ member, from: intervalIndex(Math.max(from, oldest)), to })),
  );
}
