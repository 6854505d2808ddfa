/**
 * Runs one gateway's ledger service without a network. This file creates all members' readings, transactions and votes.
 */

import { encode } from "../../../agent/core/codec.ts";
import { mandateFor } from "../../../agent/core/consensus/mandate.ts";
import { quorum } from "../../../agent/core/consensus/quorum.ts";
import { hashOf } from "../../../agent/core/hash.ts";
import { assembleBlock } from "../../../agent/core/ledger/blocks/assemble.ts";
import { encodeBlock } from "../../../agent/core/ledger/blocks/block.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { beginBlock, seatingOf } from "../../../agent/core/ledger/state/context.ts";
import type {
  SignedTransaction,
  TransactionContent,
  TransactionSigner,
} from "../../../agent/core/ledger/state/transaction.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import { height, round } from "../../../agent/core/units.ts";
import type { LedgerStore, StoredBlock, StoredChange } from "../../../agent/ports/ledgerStore.ts";
import { openInEpoch } from "../../../agent/services/ledger/epochStart.ts";
import { LedgerService } from "../../../agent/services/ledger/ledger.ts";
import { storedBlock } from "../../../agent/services/ledger/ledgerOpening.ts";
import { changesBetween } from "../../../agent/services/ledger/storedRosterHistory.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { eventLog } from "../fakes/eventLog.ts";
import { memoryOutbox } from "../fakes/memoryOutbox.ts";
import type { StoreDisk } from "../fakes/memoryStore.ts";
import { enrolmentOf } from "../streets/memoryStreet.ts";
import { measuredFrom, signReading, signTransaction } from "./chainBuilder.ts";
import { commitCertificate } from "./testCertificates.ts";

/** The registers of the generation and the consumption meter, in Wh. */
export type Registers = readonly [generation: bigint, consumption: bigint];

/** A transaction before it is numbered and signed. The GridAdmin signs it unless another signer is named. */
export type Wish = { readonly content: TransactionContent; readonly signer?: TransactionSigner };

/** The value at which the counters of test meters begin. */
export const FIRST_REGISTER_WH = 1_000_000n;

/** The meters of all households. Every second household has a solar roof, which generates most at noon. */
export class PaperHouseholds {
  solarPeakW = 3_000;
  /** What a household generates and consumes in place of the random amounts, by its name and the hour. */
  readonly planted = new Map<string, readonly [number, number]>();
  readonly #registers = new Map<string, Registers>();
  readonly #firstNames = new Map<string, string>();
  readonly #random = seededRandom(1);

  /** Lets the gateway with a household's new key read the same meters. */
  handOver(name: string, successor: string): void {
    this.#firstNames.set(successor, this.#firstNames.get(name) ?? name);
  }

  of(name: string): Registers {
    return this.#registers.get(this.#firstNames.get(name) ?? name) ?? [FIRST_REGISTER_WH, FIRST_REGISTER_WH];
  }

  /**
   * Advances a household's meters by one hour, and returns what it generated and consumed.
   * @param name `dep` followed by a number.
   * @param hour Counted from the Unix epoch.
   */
  live(name: string, hour: number): readonly [number, number] {
    const sun = Math.max(0, Math.sin((((hour % 24) - 6) * Math.PI) / 12)) * (Number(name.slice(3)) % 2);
    const did =
      this.planted.get(`${name} ${hour}`) ??
      ([Math.round(this.solarPeakW * sun * this.#random()), 100 + Math.round(700 * this.#random())] as const);
    const [generation, consumption] = this.of(name);
    this.#registers.set(this.#firstNames.get(name) ?? name, [
      generation + BigInt(did[0]),
      consumption + BigInt(did[1]),
    ]);
    return did;
  }
}

/** Starts the ledger service of dep1 on the store. */
export async function paperLedger(context: LedgerContext, store: LedgerStore): Promise<LedgerService> {
  const self = enrolledMember(enrolmentOf("dep1").body);
  const logger = { ...eventLog(), info: () => {} };
  const ledger = new LedgerService({ context, store, self, logger, outbox: memoryOutbox() });
  await openInEpoch(ledger, { store, entered: null }, context);
  return ledger;
}

/** Returns the readings of all members for the next interval. */
export function paperReadings(
  { next, state }: LedgerService,
  households: PaperHouseholds,
): readonly SignedReading[] {
  const { members, nextInterval: interval } = beginBlock(next, state).state;
  return next.roster.members.map(({ id: member, name }) => {
    const framesHash = hashOf(encode([name, interval]));
    const content = measuredFrom(households.of(name), households.live(name, interval), { framesHash });
    const sequence = (members.get(member)?.sequence ?? 0) + 1;
    return signReading(next, {
      member,
      interval,
      sequence,
      boot: 1,
      time: "synchronised",
      content,
      knows: NEWEST_PROTOCOL_VERSION,
    });
  });
}

/** Numbers and signs the content as its signer's next transaction. */
export function signedWish(
  { next, state }: Pick<LedgerService, "next" | "state">,
  { content, signer = GRID_ADMIN }: Wish,
): SignedTransaction {
  return signTransaction(next, { signer, sequence: (state.sequences.get(signer) ?? 0) + 1, content });
}

/** The content of the next block. The voters that are not in `away` take turns in its quorum. */
export type PaperBlock = {
  readonly intervals: readonly (readonly SignedReading[])[];
  readonly late?: readonly SignedReading[];
  readonly wish?: Wish | undefined;
  readonly away?: readonly string[];
};

/** Computes and commits a block. Throws if its transaction has no effect. */
export async function commitPaper(
  ledger: LedgerService,
  { intervals, late = [], wish, away = [] }: PaperBlock,
): Promise<void> {
  const { next, state, headCertificate: parentCertificate } = ledger;
  const claim = mandateFor(seatingOf(next, state), round(0), null);
  const transactions = wish === undefined ? [] : [signedWish(ledger, wish)];
  const assembled = assembleBlock(next, state, { parentCertificate, claim, late, intervals, transactions });
  const { height: at, head } = assembled.state;
  for (const { refusal } of assembled.block.body.transactions)
    if (refusal !== null) throw new Error(`block ${at}: ${refusal}`);
  const voters = next.voters.voters.map(({ id }) => id as MemberId);
  const signers = voters
    .filter((id) => !away.includes(id))
    .filter((_, place, there) => (place + at) % there.length < quorum(voters.length));
  await ledger.commit(
    { ...assembled, blockHash: head, encoded: encodeBlock(assembled.block), signatures: 0 },
    commitCertificate(next, at, head, { signers }),
  );
}

/**
 * Returns a disk as after a catch-up: the store's membership history, its newest snapshot and the blocks above that.
 */
export async function snapshotDisk(from: LedgerStore): Promise<StoreDisk> {
  const [base = height(0)] = from.snapshotHeights();
  const head = await from.head();
  const snapshot = await from.snapshot(base);
  if (head === null || snapshot === null) throw new Error("no snapshot yet");
  const blocks: StoredBlock[] = [];
  for (let at = base; at <= head.height; at = height(at + 1)) blocks[at - 1] = await storedBlock(from, at);
  const changes: StoredChange[] = [];
  for await (const change of changesBetween(from, height(0), head.height)) changes.push(change);
  return {
    blocks,
    state: head.state,
    snapshots: [snapshot],
    base,
    changes,
    rules: from.rules,
    isSound: true,
  };
}
