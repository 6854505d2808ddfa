/** Passes the settled intervals of the last week, and every new one, to the surplus signal. */
import { type Block, readBlock } from "../../core/ledger/blocks/block.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { signerFor } from "../../core/membership/roster.ts";
import { HOUR_MS, height } from "../../core/units.ts";
import { blockRun, storedBlocks } from "../../history/storedBlocks.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { HISTORY_DAYS, type SettledPower } from "./settledPower.ts";

/** The dependencies of the functions in this file. */
export type LedgerFeedModules = {
  readonly ledger: Pick<LedgerService, "next" | "state" | "onCommit">;
  readonly store: Pick<LedgerStore, "block" | "blocks" | "base">;
};

/** A week of five-minute intervals. Only a test street has more blocks in a week. */
const MAX_HISTORY_BLOCKS = 2_016;

/** Adds each block from now on. Returns a function that ends this. */
export function followLedger(modules: LedgerFeedModules, settled: SettledPower): () => void {
  return modules.ledger.onCommit(({ block }) => addBlock(modules, settled, block));
}

/**
 * Adds the stored blocks of the last week, beginning with the head, so that advice need not wait for the rest.
 *
 * @throws StoreError
 */
export async function readHistory(
  modules: LedgerFeedModules,
  settled: SettledPower,
  isStopped: () => boolean,
): Promise<void> {
  const { ledger, store } = modules;
  const { intervalMs, timeLapse } = ledger.next.genesis;
  const head = ledger.state.height;
  if (head === 0) return;
  const count = Math.min(
    MAX_HISTORY_BLOCKS,
    Math.ceil((HISTORY_DAYS * 24 * HOUR_MS) / (intervalMs * timeLapse)),
  );
  const week = { from: height(Math.max(1, store.base, head - count)), to: height(head - 1) };
  const reader = { block: store.block, blocks: (range: typeof week) => blockRun(store, range) };
  for (const range of [{ from: head, to: head }, week])
    for await (const stored of storedBlocks(reader, range)) {
      if (isStopped()) return;
      const read = readBlock(stored.block);
      // The ledger's audit reports a damaged block.
      if (read.kind === "accept") addBlock(modules, settled, read.value);
    }
}

/** Adds a block's intervals. The metering points of a site count as their gateway. */
function addBlock({ ledger }: LedgerFeedModules, settled: SettledPower, { body }: Block): void {
  const { roster, genesis } = ledger.next;
  const perWh = HOUR_MS / (genesis.intervalMs * genesis.timeLapse);
  for (const { interval, outcome } of body.intervals) {
    const powers = new Map<MemberId, number>();
    for (const { member, position } of outcome.positions) {
      const gateway = signerFor(roster, member);
      powers.set(gateway, (powers.get(gateway) ?? 0) - Math.round(Number(position) * perWh));
    }
    settled.add(interval, powers);
  }
}
