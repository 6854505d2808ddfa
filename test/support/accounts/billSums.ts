/** Adds up bills, and adds up a ledger's blocks without the billing code. */
import * as assert from "uvu/assert";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import type { Bill } from "../../../agent/api/printed/bills.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { intervalPostings } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import { isNamedAccount } from "../../../agent/core/market/accounts.ts";
import { height } from "../../../agent/core/units.ts";
import { storedBlocks } from "../../../agent/history/storedBlocks.ts";

export function totalCents(bills: readonly Bill[]): number {
  return bills.reduce((sum, { figures }) => sum + figures.totalCents, 0);
}

/** Checks that a bill's rows lead to its closing balance, and that this is the exact balance, rounded. */
export function assertBalanced({ figures }: Bill): void {
  const { openingCents, payments, balanceRoundingCents = 0, dueCents, dueMicroCoins } = figures;
  const paid = payments.reduce((sum, { cents }) => sum + cents, 0);
  assert.is(openingCents + figures.totalCents + paid + balanceRoundingCents, dueCents);
  assert.ok(Math.abs(dueCents * 10_000 - Number(dueMicroCoins)) <= 5_000);
}

/**
 * Adds up what the supplier and the other named accounts received in a range of intervals. Late energy counts if it
 * was reported within the range.
 */
export async function chargedCents(agent: LocalApi, from: number, to: number): Promise<number> {
  let sum = 0n;
  const heights = { from: height(1), to: height((await agent.status()).ledger.height) };
  for await (const stored of storedBlocks(agent, heights)) {
    const read = readBlock(stored.block);
    if (read.kind !== "accept") throw new Error(`block ${stored.height}: ${read.code}`);
    const { header, body } = read.value;
    const settled = body.intervals.filter((_, at) => header.from + at >= from && header.from + at < to);
    for (const { account, amount } of settled.flatMap(intervalPostings))
      if (isNamedAccount(account)) sum += amount;
    for (const { correction, signed } of body.late)
      if (
        correction.against === "supplier" &&
        signed.reading.interval >= from &&
        signed.reading.interval < to
      )
        sum -= correction.amount;
  }
  return Math.round(Number(sum) / 10_000) || 0;
}
