/** Which release can read what, worked out again from docs/rules.md and not from the product's code. */
import { readBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import type { LedgerContext } from "../../../../agent/core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  transactionSignBytes,
} from "../../../../agent/core/ledger/state/transaction.ts";
import type { Said } from "../gatewayWorld.ts";

/** @param signed a transaction @returns the oldest release that reads it */
export function releaseForTransaction({ transaction: { content } }: SignedTransaction): number {
  const saysKeepDays = content.kind === "policy" && "keepDays" in content.signed.policy;
  if (saysKeepDays || content.kind === "succession") return 2;
  return content.kind === "rules" ? 1 : 0;
}

/** @param encoded a block @returns the oldest release that reads it */
export function releaseForBlock(encoded: Uint8Array): number {
  const read = readBlock(encoded);
  if (read.kind !== "accept") return 0;
  const { header, body } = read.value;
  const parts = [
    ...body.transactions.map(({ signed }) => releaseForTransaction(signed)),
    ...body.intervals.map(({ totals }) => (totals === undefined ? 0 : 2)),
  ];
  return Math.max(header.rules === 1 ? 0 : header.rules, ...parts);
}

/** @param said on a topic that it listens to @param context of the epoch @returns true when the first release blames whoever hands it over */
export function offendsFirstRelease(said: Said, { genesis, voters }: LedgerContext): boolean {
  if (said.channel === "readings") return false;
  if (said.channel === "votes") {
    const { message } = said;
    return message.kind === "proposal" && message.body !== null && releaseForBlock(message.body) > 0;
  }
  const { transaction, signature } = said.signed;
  if (releaseForTransaction(said.signed) > 0) return true;
  const message = transactionSignBytes(transaction, voters.chainId, voters.epoch);
  return transaction.signer === GRID_ADMIN && !voters.verify(genesis.gridAdminKey, message, signature);
}
