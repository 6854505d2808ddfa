/** A chain whose households vote on proposals. */

import type { Council } from "../../../agent/core/council/council.ts";
import { type Motion, motionHash } from "../../../agent/core/council/motion.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import { contextOfNext, type LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import {
  DELEGATE,
  GRID_ADMIN,
  type TransactionContent,
  transactionOrder,
} from "../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../agent/core/ledger/transactions/validateTransaction.ts";
import { type MemberId, memberIdOf } from "../../../agent/core/membership/address.ts";
import type { Majority } from "../../../agent/core/membership/constitution.ts";
import type { GenesisBody } from "../../../agent/core/membership/genesis.ts";
import { ChainBuilder, FIRST_INTERVAL, signTransaction, testContext } from "./chainBuilder.ts";
import { keyOf, nextWith } from "./governedChain.ts";
import { signPolicy, testPolicy } from "./testPolicy.ts";

/** The name of a signer, and the content that it signs. */
export type Word = readonly [name: string, content: TransactionContent];

/** The homes from `dep1` on, under a policy. A proposal needs more than half of them within four intervals. */
export class VotingStreet extends ChainBuilder {
  constructor(homes = 5, share: Majority | null = [1, 2], changes: Partial<GenesisBody> = {}) {
    super(
      testContext(homes, {
        mode: "grid-tied",
        policies: [signPolicy(testPolicy(FIRST_INTERVAL))],
        ...(share && { constitution: { share, period: 4 } }),
        ...changes,
      }),
    );
  }

  get next(): LedgerContext {
    return contextOfNext(this.context, this.state);
  }

  get council(): Council {
    return this.state.council!;
  }

  /** The decisions of all blocks, such as `1 carried`. */
  get decided(): readonly string[] {
    return this.blocks
      .flatMap(({ block }) => block.body.decisions ?? [])
      .map(({ number, outcome }) => `${number} ${outcome}`);
  }

  /** Appends one block that is validated and read back. Returns each transaction's refusal or null, in their order. */
  say(...words: readonly Word[]): readonly (string | null)[] {
    const signed = words.map(([name, content], at) => {
      const signer = name === GRID_ADMIN || name === DELEGATE ? name : homeId(name);
      const earlier = words.slice(0, at).filter(([other]) => other === name).length;
      return signTransaction(this.next, {
        signer,
        sequence: lastSequence(this.state, signer) + earlier + 1,
        content,
      });
    });
    const ordered = signed.toSorted(transactionOrder);
    const outcomes = nextWith(this, ordered);
    return signed.map((one) => outcomes[ordered.indexOf(one)] ?? null);
  }

  /** Appends one block with the votes of these homes, which are given by their numbers. */
  vote(number: number, isYes: boolean, ...homes: readonly (number | string)[]): readonly (string | null)[] {
    const open = this.council.open.find((one) => one.number === number);
    const act = { kind: "vote", number, isYes, motion: open ? motionHash(open.motion) : ZERO_HASH } as const;
    return this.say(
      ...homes.map(
        (home): Word => [typeof home === "number" ? `dep${home}` : home, { kind: "council", act }],
      ),
    );
  }

  /** Lets `dep1` propose the motion and two more homes agree, so that it comes into force. */
  carry(motion: Motion): void {
    this.say(["dep1", proposing(motion)]);
    this.vote(this.council.proposed, true, 2, 3);
    this.pass(2);
  }

  pass(blocks: number): void {
    for (let block = 0; block < blocks; block += 1) this.append(this.assembleOf([[]]));
  }
}

export function homeId(name: string): MemberId {
  return memberIdOf(keyOf(name));
}

export function proposing(motion: Motion): TransactionContent {
  return { kind: "council", act: { kind: "propose", motion } };
}
