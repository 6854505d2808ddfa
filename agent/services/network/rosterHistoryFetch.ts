/**
 * Fetches the roster changes between this gateway's state and a snapshot, page by page. Each change is
 * verified as it arrives, and nothing after an invalid entry is requested or kept.
 */

import { type KnownVoters, votersAfterEntry } from "../../core/ledger/chain/knownVoters.ts";
import { beginWalk } from "../../core/ledger/chain/rosterHistoryWalk.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { Height } from "../../core/units.ts";
import { accept, ignore, reject, type Verdict } from "../../core/verdict.ts";
import { readRosterHistoryPage } from "../../core/wire/rosterHistoryAnswer.ts";
import { encodeSnapshotRequest } from "../../core/wire/snapshotRequest.ts";
import type { Clock } from "../../ports/clock.ts";
import type { StoredChange } from "../../ports/ledgerStore.ts";

/**
 * The membership history stays in memory until its snapshot has arrived. With 60 voters, this limit allows
 * ten changes a day for ten years within one epoch.
 */
const MAX_ROSTER_HISTORY_BYTES = 134_217_728;

/** The dependencies for fetching from one peer. */
export type FetchModules = {
  readonly context: LedgerContext;
  /** A state that this gateway has verified itself. Verification starts from its voters. */
  readonly state: LedgerState;
  readonly clock: Pick<Clock, "after" | "monotonicMs">;
  readonly maxAnswerBytes: number;
  /** Defaults to {@link MAX_ROSTER_HISTORY_BYTES}; tests override it. */
  readonly maxRosterHistoryBytes?: number;
  /** Sends one request to the peer. Resolves to null if there is no response. */
  readonly ask: (request: Uint8Array) => Promise<Uint8Array | null>;
};

/** The voters at the end of a verified membership history, and the changes that led to them. */
export type VerifiedRosterHistory = {
  readonly voters: KnownVoters;
  readonly changes: readonly StoredChange[];
};

/**
 * Fetches and verifies the membership history up to `until`, the height of a snapshot.
 *
 * @returns the voters at that height; `ignore` if the peer does not respond; `reject` if it sent invalid data
 */
export async function fetchRosterHistory(
  modules: FetchModules,
  until: Height,
): Promise<Verdict<VerifiedRosterHistory>> {
  const { state, maxAnswerBytes, ask, maxRosterHistoryBytes = MAX_ROSTER_HISTORY_BYTES } = modules;
  const { context, known } = beginWalk(modules.context, until, state);

  // Each change is verified by the voters before it, so the walk starts from voters that this gateway already trusts.
  let bytes = 0;
  let followed: VerifiedRosterHistory = { voters: known, changes: [] };
  for (;;) {
    const request = { kind: "trail", above: followed.voters.height, until } as const;
    const received = await ask(encodeSnapshotRequest(request, context.roster));
    if (received === null) return ignore("SNAPSHOT_UNANSWERED");

    bytes += received.length;
    // [REJECT] the history never ends
    if (bytes > maxRosterHistoryBytes) return reject("TRAIL_TOO_LONG", `${bytes} bytes`);

    const page = readRosterHistoryPage(received, context.roster.chainId, maxAnswerBytes);
    if (page.kind !== "accept") return page;
    const along = await followPage({ ...modules, context }, followed, page.value.entries, until);
    if (along.kind !== "accept" || !page.value.hasMore) return along;
    followed = along.value;
  }
}

async function followPage(
  { context, clock }: FetchModules,
  { voters: from, changes }: VerifiedRosterHistory,
  entries: readonly Uint8Array[],
  until: Height,
): Promise<Verdict<VerifiedRosterHistory>> {
  let voters = from;
  const added: StoredChange[] = [];
  for (const entry of entries) {
    const along = votersAfterEntry(context, voters, entry);
    if (along.kind !== "accept") return along;
    voters = along.value;
    // [REJECT] an entry beyond the snapshot was not requested, and would be stored above the head
    if (voters.height > until) return reject("TRAIL_ORDER", `height ${voters.height} above ${until}`);
    added.push({ height: voters.height, entry });
    // Each entry needs a quorum of signatures to be verified, so yield to other tasks in between.
    await new Promise<void>((resolve) => void clock.after(0, resolve));
  }
  return accept({ voters, changes: [...changes, ...added] });
}
