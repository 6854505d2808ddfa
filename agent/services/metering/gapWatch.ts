/** Records the gaps of this gateway's members that the ledger drops, so that Health can show them. */
import { closingsIn } from "../../core/ledger/settlement/settledTransaction.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { meteringPointsOf } from "../../core/membership/roster.ts";
import { droppedGaps, type IntervalRun } from "../../core/metering/droppedGaps.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { CommittedBlock, LedgerService } from "../ledger/ledger.ts";
import type { MeterRecords } from "./meterRecords.ts";

/** The dependencies of {@link watchGaps}. */
export type GapWatchModules = {
  readonly self: MemberId;
  readonly ledger: Pick<LedgerService, "state" | "next" | "onCommit" | "onHeight">;
  readonly outbox: Pick<Outbox, "lastRelease">;
  readonly meterRecords: Pick<MeterRecords, "noteDropped">;
  readonly clock: Pick<Clock, "nowMs">;
  readonly logger: Logger;
};

/** Compares the gaps before and after each new head, until the returned function is called. */
export function watchGaps(modules: GapWatchModules): Cancel {
  const { ledger, outbox } = modules;
  let before = ledger.state;
  let block: CommittedBlock | null = null;

  const stopCommits = ledger.onCommit((committed) => {
    block = committed;
  });
  const stopHeights = ledger.onHeight((height) => {
    // A ledger that is being refetched repeats what this gateway has already seen.
    if (height >= (outbox.lastRelease()?.height ?? 0)) noteDropped(modules, before, block);
    before = ledger.state;
    block = null;
  });

  return () => {
    stopCommits();
    stopHeights();
  };
}

/** @param block the block that follows `before`, or null if the ledger has continued from a snapshot */
function noteDropped(modules: GapWatchModules, before: LedgerState, block: CommittedBlock | null): void {
  const { self, ledger, meterRecords, clock, logger } = modules;
  const { roster } = ledger.next;
  const points = meteringPointsOf(roster, self).map(({ id, name }) => ({ id, point: name }));

  for (const { id, point } of [{ id: self, point: null }, ...points]) {
    const was = before.members.get(id);
    const now = ledger.state.members.get(id);
    if (was === undefined || now === undefined || was.coverage.gaps.length === 0 || !roster.byId.has(id))
      continue;

    // A snapshot does not say which gaps were settled, only whether any late energy was.
    const { generated, consumed } = was.totals.corrected;
    const isUnchanged =
      generated === now.totals.corrected.generated && consumed === now.totals.corrected.consumed;
    if (block === null && !isUnchanged) continue;

    for (const run of droppedGaps(was.coverage, now.coverage, block === null ? [] : settledIn(block, id))) {
      logger.warn("gap.dropped", { point, ...run });
      void meterRecords.noteDropped({ point, ...run, noticedAtMs: clock.nowMs() });
    }
  }
}

/** Returns a member's closed intervals that a block has settled. */
function settledIn({ block: { body } }: CommittedBlock, id: MemberId): readonly IntervalRun[] {
  const late = body.late.map(({ signed, correction }) => ({ reading: signed.reading, correction }));
  return [...late, ...closingsIn(body.transactions)]
    .filter(({ correction }) => correction.member === id)
    .map(({ reading: { content, interval } }) => ({
      from: content.kind === "spanning" ? content.from : interval,
      to: interval,
    }));
}
