/**
 * One voter's work for a round, from the bytes of every message to the stored block. It calls the core and the adapters
 * in the order in which the agent's inbox and consensus service call them, without a network or timers.
 */
import { join } from "node:path";
import { openOutbox } from "../../../../agent/adapters/journal/fileOutbox.ts";
import { openVoteJournal } from "../../../../agent/adapters/journal/fileVoteJournal.ts";
import { openSigner } from "../../../../agent/adapters/signer/fileSigner.ts";
import { openStore } from "../../../../agent/adapters/store/levelStore.ts";
import { candidates } from "../../../../agent/core/consensus/candidates.ts";
import { encodeCommitCertificate } from "../../../../agent/core/consensus/certificateCodec.ts";
import { apply, startInstance } from "../../../../agent/core/consensus/instance.ts";
import type {
  InstanceInput,
  InstanceOutput,
  InstanceState,
} from "../../../../agent/core/consensus/instanceState.ts";
import { NO_ITEMS } from "../../../../agent/core/consensus/item.ts";
import { signBytesOf, type UnsignedMessage } from "../../../../agent/core/consensus/message.ts";
import { verifyMessage } from "../../../../agent/core/consensus/verifyMessage.ts";
import { readBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import { isBound } from "../../../../agent/core/ledger/blocks/bodyTree.ts";
import { type ValidatedBlock, validateBlock } from "../../../../agent/core/ledger/blocks/validateBlock.ts";
import type { ChainEntry } from "../../../../agent/core/ledger/chain/chain.ts";
import { validateForSettlement } from "../../../../agent/core/ledger/settlement/validateForSettlement.ts";
import { genesisState, type LedgerContext, seatingOf } from "../../../../agent/core/ledger/state/context.ts";
import { encodeState, type LedgerState } from "../../../../agent/core/ledger/state/state.ts";
import type { RosterMember } from "../../../../agent/core/membership/roster.ts";
import { encodeReading, type Reading, readingSignBytes } from "../../../../agent/core/metering/reading.ts";
import { height, round } from "../../../../agent/core/units.ts";
import type { Verdict } from "../../../../agent/core/verdict.ts";
import {
  encodeReadingMessage,
  encodeVoteMessage,
  readWire,
  type WireChannel,
} from "../../../../agent/core/wire/envelope.ts";
import type { LedgerStore } from "../../../../agent/ports/ledgerStore.ts";
import type { Outbox } from "../../../../agent/ports/outbox.ts";
import type { Signer } from "../../../../agent/ports/signer.ts";
import type { VoteJournal } from "../../../../agent/ports/voteJournal.ts";
import { signMessage } from "../../../support/ledger/fixtureSignatures.ts";
import { secretKeyOf } from "../../../support/streets/memoryStreet.ts";

/** What one gateway measures and receives in a round in which all members report and vote. */
export type Traffic = {
  readonly own: Reading;
  readonly received: readonly (readonly [WireChannel, Uint8Array])[];
};

type Parts = {
  readonly context: LedgerContext;
  readonly self: RosterMember;
  readonly signer: Signer;
  readonly store: LedgerStore;
  readonly outbox: Outbox;
  readonly journal: VoteJournal;
};

/** Signs the messages of all other members for the given block. `self` must not be its DSO. */
export function trafficOf(context: LedgerContext, self: RosterMember, entry: ChainEntry): Traffic {
  const { chainId, epoch, voters } = context.voters;
  const { header, body } = accepted(readBlock(entry.block));
  const readings = body.intervals.flatMap((interval) => interval.readings);
  const others = context.roster.members.filter(({ id }) => id !== self.id);
  const signed = ({ name }: RosterMember, vote: UnsignedMessage) => {
    const signature = signMessage(secretKeyOf(name), signBytesOf(vote, chainId, epoch));
    return ["votes", encodeVoteMessage({ ...vote, signature }, chainId, voters)] as const;
  };
  const place = { height: entry.height, round: round(0), blockHash: entry.blockHash };
  const dso = others.find(({ id }) => id === header.dso)!;
  return {
    own: readings.find(({ reading }) => reading.member === self.id)!.reading,
    received: [
      ...readings
        .filter(({ reading }) => reading.member !== self.id)
        .map((reading) => ["readings", encodeReadingMessage(reading, chainId)] as const),
      signed(dso, { kind: "proposal", ...place, proposer: dso.id, body: entry.block, justification: null }),
      ...others.map((voter) => signed(voter, { kind: "prepare", ...place, voter: voter.id })),
      ...others.map((voter) => signed(voter, { kind: "commit", ...place, held: NO_ITEMS, voter: voter.id })),
    ],
  };
}

/** A voter with its ledger, outbox and vote journal in a directory. */
export class VotingGateway {
  readonly #parts: Parts;
  #state: LedgerState;
  #instance: InstanceState;
  #validated: ValidatedBlock | undefined;

  static async open(context: LedgerContext, self: RosterMember, directory: string): Promise<VotingGateway> {
    const store = await openStore(join(directory, "ledger"));
    const outbox = await openOutbox(join(directory, "outbox.journal"));
    const journal = await openVoteJournal(join(directory, "votes.journal"));
    return new VotingGateway({
      context,
      self,
      signer: openSigner(secretKeyOf(self.name)),
      store,
      outbox,
      journal,
    });
  }

  private constructor(parts: Parts) {
    this.#parts = parts;
    this.#state = genesisState(parts.context);
    this.#instance = this.#nextInstance();
  }

  /** Takes part in one round, and returns the state after its block. */
  async play({ own, received }: Traffic): Promise<LedgerState> {
    const { context, signer, outbox } = this.#parts;
    const { chainId, epoch } = context.voters;
    const sequence = outbox.nextSequence();
    const signature = await signer.sign(readingSignBytes(own, chainId, epoch));
    await outbox.append({ sequence, bytes: encodeReading({ reading: own, signature }) });
    await this.#apply({ kind: "begin" });
    for (const [channel, bytes] of received) await this.#receive(channel, bytes);
    await outbox.release({ sequence, height: this.#state.height, blockHash: this.#state.head });
    this.#instance = this.#nextInstance();
    return this.#state;
  }

  async close(): Promise<void> {
    const { store, outbox, journal } = this.#parts;
    for (const part of [store, outbox, journal]) await part.close();
  }

  #nextInstance(): InstanceState {
    const seating = seatingOf(this.#parts.context, this.#state);
    const next = { height: height(this.#state.height + 1), self: this.#parts.self.id, isVoter: true };
    return startInstance({ ...next, voters: seating.voters, candidates: candidates(seating) });
  }

  async #receive(channel: WireChannel, bytes: Uint8Array): Promise<void> {
    const { context } = this.#parts;
    const read = accepted(readWire(channel, bytes, context.roster.chainId, () => context.voters.voters));
    if (read.kind === "reading") accepted(validateForSettlement(context, this.#state, read.signed));
    if (read.kind !== "vote") return;
    const message = accepted(verifyMessage(read.message, context.voters));
    if (message.kind === "proposal" && !isBound(accepted(readBlock(message.body!))))
      throw new Error("the proposal's body does not match its header");
    await this.#apply({ kind: "message", message });
  }

  async #apply(input: InstanceInput): Promise<void> {
    const { state, outputs } = apply(this.#instance, input);
    this.#instance = state;
    for (const output of outputs) await this.#perform(output);
  }

  async #perform(output: InstanceOutput): Promise<void> {
    const { context, signer, journal, store } = this.#parts;
    const { chainId, epoch, voters } = context.voters;
    if (output.kind === "judge") {
      this.#validated = accepted(validateBlock(context, this.#state, output.body, output.round));
      await this.#apply({
        kind: "judged",
        round: output.round,
        blockHash: output.blockHash,
        verdict: "valid",
      });
    } else if (output.kind === "sign-and-send") {
      const signature = await signer.sign(signBytesOf(output.message, chainId, epoch));
      const message = { ...output.message, signature };
      await journal.append({ message, basis: output.rest }, this.#instance.config.voters);
      encodeVoteMessage(message, chainId, voters);
      await this.#apply({ kind: "message", message });
    } else if (output.kind === "decide") {
      const { state, blockHash, encoded } = this.#validated!;
      const certificate = encodeCommitCertificate(output.certificate, voters);
      await store.commit(
        { height: state.height, blockHash, block: encoded, certificate },
        encodeState(state),
      );
      this.#state = state;
    }
  }
}

/** Returns the value of a verdict, and throws its code if it is a refusal. */
export function accepted<Value>(verdict: Verdict<Value, string>): Value {
  if (verdict.kind !== "accept") throw new Error(verdict.code);
  return verdict.value;
}
