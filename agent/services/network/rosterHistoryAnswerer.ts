/** Serves pages of the membership history to other gateways. Each entry is a roster change with its proof. */
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { baseHeight, epochAt } from "../../core/membership/epoch.ts";
import { height } from "../../core/units.ts";
import {
  ENTRY_HEAD_BYTES,
  encodeRosterHistoryPage,
  MAX_PAGE_ENTRIES,
  PAGE_FRAME_BYTES,
} from "../../core/wire/rosterHistoryAnswer.ts";
import type { RosterHistoryRequest } from "../../core/wire/snapshotRequest.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";

/** The sources of a membership history response. */
export type RosterHistorySources = {
  readonly context: LedgerContext;
  readonly store: Pick<LedgerStore, "changeAbove">;
  /** The maximum size of a response. */
  readonly maxAnswerBytes: number;
};

/**
 * Returns the requested page, no larger than {@link RosterHistorySources.maxAnswerBytes}, or null if not even one
 * entry fits.
 */
export async function answerRosterHistory(
  { context, store, maxAnswerBytes }: RosterHistorySources,
  { above, until }: RosterHistoryRequest,
): Promise<Uint8Array | null> {
  const entries: Uint8Array[] = [];
  let availableBytes = maxAnswerBytes - PAGE_FRAME_BYTES;
  let at = height(Math.max(above, baseHeight(epochAt(context.epochs, until))));
  for (;;) {
    const next = await store.changeAbove(at);
    const isLast = next === null || next.height > until;
    const costBytes = isLast ? 0 : next.entry.length + ENTRY_HEAD_BYTES;
    if (isLast || costBytes > availableBytes || entries.length === MAX_PAGE_ENTRIES) {
      if (!isLast && entries.length === 0) return null;
      return encodeRosterHistoryPage({ entries, hasMore: !isLast }, context.roster.chainId);
    }
    entries.push(next.entry);
    availableBytes -= costBytes;
    at = next.height;
  }
}
