/**
 * A block *owes* an item (must include it) if enough votes in the block's certificates list that item. The
 * parent's COMMITs list what could go into the next block, and the ROUND_CHANGEs of a recall list what was
 * available at the cut-off time.
 *
 * A block is permanently invalid on every gateway if it has neither an owed item nor another item with the
 * same signer and position. A malicious voter therefore cannot get an honest voter's items left out, and
 * cannot make a block impossible by listing items that contradict each other.
 *
 * @source docs/reference/protocol/censorship-resistance.md
 */
import { heldThreshold, type Item, itemsNamedBy, namedThreshold } from "../../consensus/item.ts";
import type { CommitCertificate, RoundChangeCertificate } from "../../consensus/message.ts";
import type { SignedReading } from "../../metering/reading.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import { contextAt, contextOfNext, type LedgerContext } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";
import {
  GRID_ADMIN,
  isMemberSigner,
  MAX_WAITING_PER_SIGNER,
  type SignedTransaction,
  type TransactionSigner,
} from "../state/transaction.ts";
import { lastSequence } from "../transactions/validateTransaction.ts";
import type { BlockBody } from "./block.ts";

/** The error codes for a block that omits an owed item. */
export type OwedRefusal = "BLOCK_OMITS_HELD" | "BLOCK_OMITS_NAMED";

/** The certificates embedded in a block. */
export type CarriedCertificates = {
  /** The parent's commit certificate, or null at height 1. */
  readonly parent: CommitCertificate | null;
  /** The certificate of the recall that put the block's DSO into office, or null if there was no recall. */
  readonly mandate: RoundChangeCertificate | null;
};

/**
 * The position that stands for a reading of the next interval. Only these readings can be owed, because that
 * is the only interval that every possible next block contains.
 */
export const NEXT_INTERVAL_POSITION = 1;

/**
 * Returns all possible signers in the order by which items refer to them. `context` must have the roster of
 * the block.
 */
export function itemSigners({ roster }: LedgerContext): readonly TransactionSigner[] {
  return [...roster.members.map((member) => member.id), GRID_ADMIN];
}

/**
 * Returns the item that identifies a reading of the next interval. `context` must have the roster of the
 * block.
 */
export function readingItem(context: LedgerContext, { reading }: SignedReading): Item {
  const signer = itemSigners(context).indexOf(reading.member);
  return { kind: "reading", position: NEXT_INTERVAL_POSITION, signer };
}

/**
 * Returns the item that identifies a pending transaction. Its position counts from the signer's last
 * transaction in `state`. `context` must have the roster of the block.
 */
export function transactionItem(
  context: LedgerContext,
  state: LedgerState,
  { transaction }: SignedTransaction,
): Item {
  const { signer, sequence } = transaction;
  const position = sequence - lastSequence(state, signer);
  return { kind: "transaction", position, signer: itemSigners(context).indexOf(signer) };
}

/** Returns the items that the next block owes because the COMMITs in the head's certificate list them. */
export function owedAsHeld(
  context: LedgerContext,
  state: LedgerState,
  parent: CommitCertificate | null,
): readonly Item[] {
  const lists = parent?.signers.map((signer) => signer.held) ?? [];
  const { voters } = contextAt(context, state, state.height).voters;
  return knownItems(contextOfNext(context, state), itemsNamedBy(lists, heldThreshold(voters.length)));
}

/** Returns the items that a new block owes because the ROUND_CHANGEs of its recall list them. */
export function owedAsNamed(
  context: LedgerContext,
  state: LedgerState,
  mandate: RoundChangeCertificate | null,
): readonly Item[] {
  const lists = mandate?.signers.map((signer) => signer.named) ?? [];
  const own = contextOfNext(context, state);
  return knownItems(own, itemsNamedBy(lists, namedThreshold(own.voters.voters.length)));
}

/**
 * Checks that a block's body contains every owed item. The refusal names the first missing item.
 *
 * @param state the state after the parent
 * @param carried the block's certificates, already verified
 */
export function validateOwedItems(
  context: LedgerContext,
  state: LedgerState,
  body: Pick<BlockBody, "intervals" | "transactions">,
  { parent, mandate }: CarriedCertificates,
): Verdict<null, OwedRefusal> {
  const own = contextOfNext(context, state);
  const lacks = (item: Item) => !holdsItem(own, state, body, item);

  // Rule 3: items that voters held when they committed the parent.
  const held = owedAsHeld(context, state, parent).find(lacks);
  if (held !== undefined) return reject("BLOCK_OMITS_HELD", describeItem(context, state, held));

  // Rule 2: items that voters named when they recalled the DSO.
  const named = owedAsNamed(context, state, mandate).find(lacks);
  return named === undefined
    ? accept(null)
    : reject("BLOCK_OMITS_NAMED", describeItem(context, state, named));
}

/** Describes an item for the log. Positions are counted from `state`. */
export function describeItem(epoch: LedgerContext, state: LedgerState, item: Item): string {
  const context = contextOfNext(epoch, state);
  const signer = itemSigners(context)[item.signer] ?? GRID_ADMIN;
  const name = signerName(context, signer);
  return item.kind === "reading"
    ? `reading of ${name} for interval ${state.nextInterval}`
    : `transaction ${lastSequence(state, signer) + item.position} of ${name}`;
}

/** Returns a signer's name for the log. */
export function signerName({ roster }: LedgerContext, signer: TransactionSigner): string {
  return isMemberSigner(signer) ? (roster.byId.get(signer)?.name ?? signer) : signer;
}

/**
 * Returns true if the block has an item with this signer and position. A conflicting item also satisfies the
 * rule.
 */
function holdsItem(
  context: LedgerContext,
  state: LedgerState,
  { intervals, transactions }: Pick<BlockBody, "intervals" | "transactions">,
  { kind, position, signer: place }: Item,
): boolean {
  const signer = itemSigners(context)[place] ?? GRID_ADMIN;
  if (kind === "reading")
    return intervals[0]?.readings.some(({ reading }) => reading.member === signer) ?? false;
  const sequence = lastSequence(state, signer) + position;
  return transactions.some(
    ({ signed: { transaction } }) => transaction.signer === signer && transaction.sequence === sequence,
  );
}

/** Drops items that no block could contain, so that listing them has no effect. */
function knownItems(context: LedgerContext, items: readonly Item[]): readonly Item[] {
  const members = context.roster.members.length;
  return items.filter(({ kind, position, signer }) =>
    kind === "reading"
      ? position === NEXT_INTERVAL_POSITION && signer < members
      : position <= MAX_WAITING_PER_SIGNER && signer <= members,
  );
}
