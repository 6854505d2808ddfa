/**
 * Determines which release can read each message, independently of the production code.
 * @source docs/reference/protocol/versions.md
 */
import { readBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import type { LedgerContext } from "../../../../agent/core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  transactionSignBytes,
} from "../../../../agent/core/ledger/state/transaction.ts";
import type { Policy } from "../../../../agent/core/membership/policy.ts";
import type { Said } from "../gatewayWorld.ts";

/** Returns the oldest release that can read a transaction. */
export function releaseForTransaction({ transaction: { content } }: SignedTransaction): number {
  if (content.kind === "policy") return releaseForPolicy(content.signed.policy);
  if (content.kind === "prices") return 5;
  if (content.kind === "records") return 4;
  if (content.kind === "payment" || (content.kind === "bid" && content.bid.limit < 0n)) return 3;
  if (content.kind === "grid") return 4;
  if (content.kind === "council") return 4;
  if (content.kind === "succession") return 2;
  return content.kind === "rules" ? 1 : 0;
}

/** Returns the oldest release that can read an encoded block. */
export function releaseForBlock(encoded: Uint8Array): number {
  const read = readBlock(encoded);
  if (read.kind !== "accept") return 0;
  const { header, body } = read.value;
  const parts = [
    ...body.transactions.map(({ signed }) => releaseForTransaction(signed)),
    ...body.intervals.map(({ totals }) => (totals === undefined ? 0 : 2)),
    ...body.intervals.map(({ adjustments }) => (adjustments === undefined ? 0 : 3)),
    ...body.late.map(({ correction }) => (correction.basis === undefined ? 0 : 3)),
  ];
  return Math.max(header.rules === 1 ? 0 : header.rules, ...parts);
}

/**
 * Returns true if the oldest release in a street would penalise the peer that delivers this message on one of its
 * topics.
 * @param edition the protocol version of the genesis
 */
export function offendsOldestRelease(
  said: Said,
  { genesis, voters }: LedgerContext,
  edition: number,
): boolean {
  const oldest = edition === 1 ? 0 : edition;
  if (said.channel === "readings") return false;
  if (said.channel === "votes") {
    const { message } = said;
    return message.kind === "proposal" && message.body !== null && releaseForBlock(message.body) > oldest;
  }
  const { transaction, signature } = said.signed;
  if (releaseForTransaction(said.signed) > oldest) return true;
  if (oldest > 0) return false;
  const message = transactionSignBytes(transaction, voters.chainId, voters.epoch);
  return transaction.signer === GRID_ADMIN && !voters.verify(genesis.gridAdminKey, message, signature);
}

function releaseForPolicy(policy: Policy): number {
  if ("tariff" in policy) return 5;
  const prices = [policy.floor, ...policy.prices.flatMap((step) => [step.supplierSells, step.supplierBuys])];
  if ("afterEnd" in policy || "nettingHours" in policy || prices.some((price) => price < 0n)) return 3;
  return "keepDays" in policy ? 2 : 0;
}
