/**
 * Validates a transaction before it is forwarded or included in a block. Whether it takes effect is decided
 * later, in `applyTransactions.ts`, when the block is computed.
 */

import { cashierKeyOf } from "../../site/accountsRecord.ts";
import { accept, ignore, reject, type Verdict } from "../../verdict.ts";
import { contextOfNext, type LedgerContext } from "../state/context.ts";
import { isInForce, protocolVersionInForce } from "../state/protocolVersion.ts";
import { delegatesOf } from "../state/regionState.ts";
import type { LedgerState } from "../state/state.ts";
import { holderOf, successionsOf } from "../state/successions.ts";
import {
  DELEGATE,
  encodeTransaction,
  GRID_ADMIN,
  MAX_MEMBER_TRANSACTION_BYTES,
  MAX_WAITING_OF_GRID_ADMIN,
  MAX_WAITING_PER_SIGNER,
  type SignedTransaction,
  type TransactionContent,
  type TransactionSigner,
  transactionOrder,
  transactionProtocolVersion,
  transactionSignBytes,
} from "../state/transaction.ts";
import { rowOf } from "../state/transactionKinds.ts";
import { isDelegable } from "./applyDelegated.ts";
import { withinOneBlock } from "./batchLimit.ts";
import { isByCashier } from "./site/applyAccountSteps.ts";

/** The error codes with which a transaction can be refused. */
export type TransactionRefusal =
  | "TRANSACTION_STRANGER"
  | "TRANSACTION_TOO_LONG"
  | "TRANSACTION_NOT_GRID_ADMIN"
  | "TRANSACTION_NEEDS_RULES"
  | "TRANSACTION_OTHER_KEY"
  | "DELEGATE_NOT_ALLOWED"
  | "DELEGATE_NOT_NAMED"
  | "BAD_SIGNATURE"
  | "TRANSACTION_REPLAYED"
  | "TRANSACTION_AHEAD";

/** The error codes with which a block's transactions can be refused. */
export type TransactionsRefusal =
  TransactionRefusal | "TRANSACTION_ORDER" | "TRANSACTION_GAP" | "TRANSACTIONS_TOO_MANY";

/**
 * Decides whether a transaction may wait for a block, by checking its sequence number, signer and signature.
 *
 * @param state the state after the head
 */
export function validateTransaction(
  context: LedgerContext,
  state: LedgerState,
  signed: SignedTransaction,
): Verdict<SignedTransaction, TransactionRefusal> {
  const { signer, sequence, content } = signed.transaction;
  const last = lastSequence(state, signer);
  // [IGNORE] It is already settled. An honest late copy looks the same as a replay.
  if (sequence <= last) return ignore("TRANSACTION_REPLAYED", `sequence ${sequence}`);
  // The cashier shares the GridAdmin's numbers, and must not be able to take those of many blocks.
  const most = isByCashier(content) ? MAX_WAITING_PER_SIGNER : maxWaitingOf(context, state, signer);
  // [IGNORE] The signer has too many pending, or this gateway lacks a block with the earlier ones.
  if (sequence > last + most) return ignore("TRANSACTION_AHEAD", `sequence ${sequence}`);
  return validateSignature(context, state, signed);
}

/**
 * Validates the transactions that a block lists. Each must be correctly signed. They must be sorted by
 * signer, with consecutive sequence numbers that start at the signer's next one.
 *
 * @param state the state after the parent
 */
export function validateTransactions(
  context: LedgerContext,
  state: LedgerState,
  listed: readonly SignedTransaction[],
): Verdict<readonly SignedTransaction[], TransactionsRefusal> {
  let previous: SignedTransaction | null = null;
  for (const signed of listed) {
    const { signer, sequence } = signed.transaction;
    if (previous !== null && transactionOrder(previous, signed) >= 0)
      return reject("TRANSACTION_ORDER", signer);
    const last =
      previous?.transaction.signer === signer ? previous.transaction.sequence : lastSequence(state, signer);
    if (sequence !== last + 1) return reject("TRANSACTION_GAP", `${signer}: ${sequence} after ${last}`);
    if (sequence > lastSequence(state, signer) + maxWaitingOf(context, state, signer))
      return reject("TRANSACTIONS_TOO_MANY", signer);
    const validated = validateSignature(context, state, signed);
    if (validated.kind !== "accept") return validated;
    previous = signed;
  }
  return withinOneBlock(listed).length === listed.length
    ? accept(listed)
    : reject("TRANSACTIONS_TOO_MANY", GRID_ADMIN);
}

/** Returns how many transactions of a signer may wait for the block that follows `state`. */
export function maxWaitingOf(context: LedgerContext, state: LedgerState, signer: TransactionSigner): number {
  return signer === GRID_ADMIN && isInForce("batches", context.genesis, state)
    ? MAX_WAITING_OF_GRID_ADMIN
    : MAX_WAITING_PER_SIGNER;
}

/** Returns the sequence number of a signer's newest transaction on the ledger, or 0 if it has none. */
export function lastSequence(state: LedgerState, signer: TransactionSigner): number {
  return state.sequences.get(signer) ?? 0;
}

/**
 * Verifies a transaction that names the GridAdmin as its signer. The named successor must sign its own
 * takeover, the cashier must sign steps marked as the cashier's, and the current key must sign everything
 * else.
 *
 * @param context with the epoch of the block
 * @param state determines the current keys
 */
export function isByGridAdmin(
  { genesis, voters }: LedgerContext,
  state: LedgerState,
  { transaction, signature }: SignedTransaction,
): boolean {
  const key = adminKeyFor(genesis, state, transaction.content);
  return (
    key !== undefined &&
    voters.verify(key, transactionSignBytes(transaction, voters.chainId, voters.epoch), signature)
  );
}

/** Returns true if the key that is delegated in `state` signed a transaction. `context` has the block's epoch. */
export function isByDelegate(
  { voters }: LedgerContext,
  state: LedgerState,
  { transaction, signature }: SignedTransaction,
): boolean {
  const key = delegatesOf(state)?.gridAdminKey;
  return (
    key !== undefined &&
    voters.verify(key, transactionSignBytes(transaction, voters.chainId, voters.epoch), signature)
  );
}

/** Returns the key that must sign a content under the GridAdmin's sequence numbers, if there is one. */
export function adminKeyFor(
  genesis: LedgerContext["genesis"],
  state: LedgerState,
  content: TransactionContent,
): Uint8Array | undefined {
  const takesOver =
    content.kind === "succession" && content.authority === GRID_ADMIN && content.step === "take-over";
  return takesOver
    ? successionsOf(state)[GRID_ADMIN].named?.successor
    : isByCashier(content)
      ? cashierKeyOf(state, genesis.intervalMs)
      : holderOf(genesis, state, GRID_ADMIN);
}

/** Like {@link validateTransaction}, but ignores the sequence number. */
export function validateSignature(
  context: LedgerContext,
  state: LedgerState,
  signed: SignedTransaction,
): Verdict<SignedTransaction, TransactionRefusal> {
  const next = contextOfNext(context, state);
  const { roster, voters } = next;
  const { signer, content } = signed.transaction;
  const needs = transactionProtocolVersion(signed);
  // [IGNORE] It needs a protocol version that is not yet in force on this gateway.
  if (needs > protocolVersionInForce(next.genesis, state).edition)
    return ignore("TRANSACTION_NEEDS_RULES", `protocol version ${needs}`);
  if (signer === GRID_ADMIN) return validateGridAdminSignature(next, state, signed);
  if (signer === DELEGATE) {
    // [REJECT] A delegate may only deploy policies and grid instructions.
    if (!isDelegable(content)) return reject("DELEGATE_NOT_ALLOWED", content.kind);
    // [IGNORE] The sender may be ahead of or behind a delegation or its revocation.
    return isByDelegate(next, state, signed) ? accept(signed) : ignore("DELEGATE_NOT_NAMED");
  }
  // [REJECT] Only the GridAdmin may sign this kind.
  if (rowOf(content).signer === "grid-admin") return reject("TRANSACTION_NOT_GRID_ADMIN", signer);
  const key = roster.byId.get(signer)?.publicKey;
  // [IGNORE] The signer is not a member here, but the sender may be ahead of or behind a roster change.
  if (key === undefined) return ignore("TRANSACTION_STRANGER", signer);
  // [REJECT] The pending transactions of all members must fit in one block.
  if (encodeTransaction(signed).length > MAX_MEMBER_TRANSACTION_BYTES)
    return reject("TRANSACTION_TOO_LONG", signer);
  const message = transactionSignBytes(signed.transaction, roster.chainId, roster.epoch);
  // [REJECT] The signature must cover the chain, epoch, signer, sequence number and content.
  return voters.verify(key, message, signed.signature) ? accept(signed) : reject("BAD_SIGNATURE", signer);
}

function validateGridAdminSignature(
  context: LedgerContext,
  state: LedgerState,
  signed: SignedTransaction,
): Verdict<SignedTransaction, TransactionRefusal> {
  if (isByGridAdmin(context, state, signed)) return accept(signed);
  // [IGNORE] Once keys can change, a gateway that is some blocks ahead or behind may expect a different key.
  const mayBeOther =
    state.successions !== null ||
    signed.transaction.content.kind === "succession" ||
    isByCashier(signed.transaction.content);
  return mayBeOther ? ignore("TRANSACTION_OTHER_KEY", GRID_ADMIN) : reject("BAD_SIGNATURE", GRID_ADMIN);
}
