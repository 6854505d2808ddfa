/** Builds a GridAdmin's transactions and key succession statements, and blocks that are validated and read back. */
import * as assert from "uvu/assert";
import type { AssembledBlock } from "../../../agent/core/ledger/blocks/assemble.ts";
import { encodeBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { validateBlock } from "../../../agent/core/ledger/blocks/validateBlock.ts";
import { byMemberAndTime } from "../../../agent/core/ledger/settlement/lateSection.ts";
import { contextOfNext, type LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { encodeState, readState, stateRoot } from "../../../agent/core/ledger/state/state.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  type TransactionContent,
  transactionSignBytes,
} from "../../../agent/core/ledger/state/transaction.ts";
import { chainIdOf } from "../../../agent/core/membership/genesis.ts";
import { type Authority, successionSignBytes } from "../../../agent/core/membership/successionStatement.ts";
import { height } from "../../../agent/core/units.ts";
import type { Verdict } from "../../../agent/core/verdict.ts";
import { secretKeyOf } from "../streets/memoryStreet.ts";
import { type ChainBuilder, testReading } from "./chainBuilder.ts";
import { publicKeyOf, signMessage } from "./fixtureSignatures.ts";

/** Returns the public key of the named test key. */
export const keyOf = (name: string) => publicKeyOf(secretKeyOf(name));

/** Returns the GridAdmin's transaction with that sequence number, signed by the named key. */
export function byAdmin(
  context: LedgerContext,
  sequence: number,
  content: TransactionContent,
  key = "grid-admin",
): SignedTransaction {
  const transaction = { signer: GRID_ADMIN, sequence, content } as const;
  const { chainId, epoch } = context.roster;
  return {
    transaction,
    signature: signMessage(secretKeyOf(key), transactionSignBytes(transaction, chainId, epoch)),
  };
}

/** Returns a change of the protocol version. */
export const rulesFrom = (edition: number, from: number) =>
  ({ kind: "rules", edition, from: height(from) }) as const;

/** Returns a statement in which `by` names `successor`. If both are the same key, that key takes over. */
export function successionOf(
  { genesis }: LedgerContext,
  sequence: number,
  authority: Authority,
  by: string,
  successor: string,
) {
  const purpose = { authority, step: by === successor ? "take-over" : "name" } as const;
  const said = { successor: keyOf(successor), sequence };
  const signature = signMessage(secretKeyOf(by), successionSignBytes(chainIdOf(genesis), purpose, said));
  return { kind: "succession", ...purpose, deed: { ...said, signature } } as const;
}

/**
 * Validates a block from its bytes, reads its state back and appends it. Returns each transaction's refusal or null.
 */
export function appendValidated(chain: ChainBuilder, assembled: AssembledBlock): readonly (string | null)[] {
  assert.is(
    outcomeOf(validateBlock(chain.context, chain.state, encodeBlock(assembled.block), null)),
    "accept",
  );
  const read = readState(encodeState(assembled.state));
  assert.is(read.kind === "accept" ? stateRoot(read.value) : read.detail, assembled.block.header.stateRoot);
  chain.append(assembled);
  return assembled.block.body.transactions.map(({ refusal }) => refusal);
}

/**
 * Appends the next block, and returns each transaction's refusal or null.
 * @param knows The protocol versions that the members from `dep1` on report in their readings. The others send none.
 */
export function nextWith(
  chain: ChainBuilder,
  transactions: readonly SignedTransaction[] = [],
  knows: readonly number[] = [],
) {
  const next = contextOfNext(chain.context, chain.state);
  const readings = knows.map((edition, place) =>
    testReading(
      next,
      `dep${place + 1}`,
      { kind: "missing", reason: "meter-timeout" },
      {
        interval: chain.state.nextInterval,
        ...(edition === 0 ? {} : { knows: edition }),
      },
    ),
  );
  return appendValidated(chain, chain.assembleOf([readings.sort(byMemberAndTime)], 0, transactions));
}

/** Returns `accept`, or the kind and code of the refusal. */
export function outcomeOf(verdict: Verdict<unknown>): string {
  return verdict.kind === "accept" ? verdict.kind : `${verdict.kind} ${verdict.code}`;
}
