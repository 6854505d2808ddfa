/**
 * A transaction is a signed request from a member or the GridAdmin to change the ledger state. Readings and
 * consensus votes are not transactions. Each signer numbers its transactions consecutively from 1, so that
 * none is applied twice or skipped.
 *
 * @source docs/reference/protocol/transactions.md, "Transactions"
 */

import { bytes, type Cbor, count, encode, nullable, oneOf, shape, tuple } from "../../codec.ts";
import { type Hash, hashOf } from "../../hash.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../../membership/address.ts";
import { FIRST_RELEASE, SINCE } from "../../membership/contracts.ts";
import type { Form } from "../../records/form.ts";
import { SIGNATURE_BYTES, signBytes } from "../../signature.ts";
import { rowOf, TRANSACTION_KINDS, type TransactionContent } from "./transactionKinds.ts";

export { NONCE_BYTES, type SwapStatement, type TransactionContent } from "./transactionKinds.ts";

/** A member, the GridAdmin or its delegate. */
export type TransactionSigner = MemberId | typeof GRID_ADMIN | typeof DELEGATE;

/** An unsigned transaction. */
export type Transaction = {
  readonly signer: TransactionSigner;
  /** Starts at 1, and increases by one with each of the signer's transactions. */
  readonly sequence: number;
  readonly content: TransactionContent;
};

/** A transaction with its signer's signature. */
export type SignedTransaction = { readonly transaction: Transaction; readonly signature: Uint8Array };

/** The most changes that may be waiting or refused in one gateway's queue: half a year's payments of 200 homes. */
export const MAX_QUEUED_CHANGES = 1_200;
/** The signer id of the GridAdmin. It sorts before every member id. */
export const GRID_ADMIN = "grid-admin";
/** The signer id of a region's delegated key. It sorts after the GridAdmin, so a block applies a revocation first. */
export const DELEGATE = "grid-delegate";
/** The maximum size of an encoded signed transaction in bytes. It fits an enrolment and its framing. */
export const MAX_TRANSACTION_BYTES = 8_192;
/**
 * The maximum size of a member's encoded signed transaction in bytes. It fits evidence of two readings. If a
 * third of the members send as many of these as may be pending, the readings and the others' usual
 * transactions still fit in a gossip message.
 */
export const MAX_MEMBER_TRANSACTION_BYTES = 1_280;
/** The most transactions from one signer that may be pending, and that one block includes. */
export const MAX_WAITING_PER_SIGNER = 4;

/** The GridAdmin's limit since protocol version 6. It allows for a payment from each of 200 members. */
export const MAX_WAITING_OF_GRID_ADMIN = 256;

const VERSION = 1;

const ROWS_BY_WIRE_NUMBER = new Map(Object.values(TRANSACTION_KINDS).map((row) => [row.wireNumber, row]));

/** A signer is written as a member's id, as null for the GridAdmin, or as 0 for the delegate. */
export const SIGNER_FORM: Form<TransactionSigner> = {
  write: (signer) => (isMemberSigner(signer) ? memberIdBytes(signer) : signer === DELEGATE ? 0 : null),
  read: (value) => (value === 0 ? DELEGATE : (nullable(memberDecoder)(value) ?? GRID_ADMIN)),
};

export function isMemberSigner(signer: TransactionSigner): signer is MemberId {
  return signer !== GRID_ADMIN && signer !== DELEGATE;
}

/** Encodes a transaction with its signature. */
export function cborTransaction({ transaction, signature }: SignedTransaction): Cbor {
  return [cborBody(transaction), signature];
}

/** Returns the canonical bytes of a signed transaction. */
export function encodeTransaction(signed: SignedTransaction): Uint8Array {
  return encode(cborTransaction(signed));
}

/** Decodes a signed transaction. */
export function signedTransaction(value: unknown): SignedTransaction {
  const [transaction, signature] = tuple(bodyDecoder, bytes(SIGNATURE_BYTES))(value);
  return { transaction, signature };
}

/** Returns the hash that identifies a transaction. It does not depend on the signature. */
export function transactionId(transaction: Transaction): Hash {
  return hashOf(encode(cborBody(transaction)));
}

/** Identifies the one place in the ledger that a transaction can take. */
export function placeOf({ transaction: { signer, sequence } }: SignedTransaction): string {
  return `${signer} ${sequence}`;
}

export function isSameTransaction(one: SignedTransaction, other: SignedTransaction): boolean {
  return (
    placeOf(one) === placeOf(other) && transactionId(one.transaction) === transactionId(other.transaction)
  );
}

/** Returns the bytes to sign, which bind the transaction to one chain and epoch. */
export function transactionSignBytes(transaction: Transaction, chainId: Hash, epoch: number): Uint8Array {
  return signBytes({ type: "transaction", chainId, epoch, height: 0, round: 0 }, transactionId(transaction));
}

/** Returns the protocol version that a release must know to read the transaction. */
export function transactionProtocolVersion({ transaction: { signer, content } }: SignedTransaction): number {
  return Math.max(
    rowOf(content).protocolVersion(content),
    signer === DELEGATE ? SINCE.regionLink : FIRST_RELEASE,
  );
}

/** Compares two transactions in block order: by signer, then by sequence number. */
export function transactionOrder(left: SignedTransaction, right: SignedTransaction): number {
  const first = left.transaction;
  const second = right.transaction;
  if (first.signer !== second.signer) return first.signer < second.signer ? -1 : 1;
  return first.sequence - second.sequence;
}

function cborBody({ signer, sequence, content }: Transaction): Cbor {
  const { wireNumber, write } = rowOf(content);
  return [VERSION, SIGNER_FORM.write(signer), sequence, wireNumber, write(content)];
}

function bodyDecoder(value: unknown): Transaction {
  if (!Array.isArray(value) || value.length !== 5) throw shape("transaction", value);
  const [, signer, sequence, wireNumber] = tuple(
    oneOf([VERSION]),
    SIGNER_FORM.read,
    count(),
    count(),
  )(value.slice(0, 4));
  const row = ROWS_BY_WIRE_NUMBER.get(wireNumber);
  if (sequence === 0 || row === undefined) throw shape("transaction", value);
  return { signer, sequence, content: row.read(value[4]) };
}
