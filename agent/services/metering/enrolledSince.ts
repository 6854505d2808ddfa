/**
 * Finds the interval since which the ledger has had a meter's readings without a swap. The state holds no such time,
 * so the snapshots show between which blocks the meter's enrolment changed, and only those blocks are read.
 *
 * @source docs/reference/meter-faults.md, "A corrected direction"
 */
import { readBlock } from "../../core/ledger/blocks/block.ts";
import { readingsIn } from "../../core/ledger/proofs/shownFacts.ts";
import { genesisState, type LedgerContext } from "../../core/ledger/state/context.ts";
import { type LedgerState, readState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { meteringPointsOf, rosterOf } from "../../core/membership/roster.ts";
import { height } from "../../core/units.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { MeterDirection } from "./storedMeterRecords.ts";

/** The dependencies of {@link enrolledSince}. */
export type EnrolledSinceModules = {
  readonly self: MemberId;
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state" | "next">;
  readonly store: Pick<LedgerStore, "base" | "block" | "snapshot" | "snapshotHeights">;
};

/**
 * Returns the first interval after the last swap or enrolment of a meter before `since`. If the blocks of that change
 * are not stored, it returns the earliest interval that is known to follow it.
 *
 * @throws StoreError
 */
export async function enrolledSince(
  modules: EnrolledSinceModules,
  { point, meter, since }: Pick<MeterDirection, "point" | "meter" | "since">,
): Promise<number> {
  const { self, context, ledger, store } = modules;
  const points = meteringPointsOf(ledger.next.roster, self);
  const member = point === null ? self : points.find(({ name }) => name === point)?.id;

  // A ledger that is still being fetched may lack a swap.
  let newer = ledger.state;
  if (member === undefined || newer.nextInterval < since) return since;

  const serialIn = ({ roster }: LedgerState) =>
    rosterOf(context.genesis, roster).byId.get(member)?.meters[meter]?.serial;
  if (serialIn(newer) === undefined) return since;

  for await (const older of statesBelow(modules, newer.height)) {
    const serial = serialIn(older);
    if (serial !== serialIn(newer)) {
      if (older.height < store.base) break;
      const { swaps, readings } = await intervalsBetween(store, older, newer, { member, meter });

      const earlier = swaps.filter((interval) => interval < since);
      if (earlier.length > 0) return Math.max(...earlier) + 1;
      if (serial === undefined) return Math.min(since, newer.nextInterval, ...readings);

      // A later swap is the correction itself, but a list of metering points can change a meter without a swap.
      if (swaps.length === 0) break;
    }
    newer = older;
  }
  return Math.min(since, newer.nextInterval);
}

/** Yields the stored states below a height, newest first, and then that of the genesis. */
async function* statesBelow(
  { context, store }: EnrolledSinceModules,
  head: number,
): AsyncGenerator<LedgerState, void> {
  for (const at of store.snapshotHeights().filter((one) => one >= store.base && one < head)) {
    const stored = await store.snapshot(at);
    const read = stored && readState(stored.state);
    if (read?.kind !== "accept") return;
    yield read.value;
  }
  yield genesisState(context);
}

/** Returns the intervals of a meter's swaps between two states, and those in which its member's readings begin. */
async function intervalsBetween(
  store: EnrolledSinceModules["store"],
  older: LedgerState,
  newer: LedgerState,
  { member, meter }: { readonly member: MemberId; readonly meter: number },
): Promise<Record<"swaps" | "readings", number[]>> {
  const swaps: number[] = [];
  const readings: number[] = [];

  for (let at = older.height + 1; at <= newer.height; at++) {
    const stored = await store.block(height(at));
    const read = stored && readBlock(stored.block);

    // The block was pruned meanwhile, and may have had a later swap.
    if (read?.kind !== "accept") return { swaps: [], readings: [] };
    const { body } = read.value;

    for (const { signer, content } of body.transactions.map(({ signed }) => signed.transaction))
      if (signer === member && content.kind === "meter-swap" && content.swap.meter === meter)
        swaps.push(content.swap.interval);
    for (const { reading } of readingsIn(body).filter((one) => one.reading.member === member))
      readings.push(reading.content.kind === "spanning" ? reading.content.from : reading.interval);
  }
  return { swaps, readings };
}
