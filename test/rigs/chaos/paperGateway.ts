/**
 * A gateway without its own network or timers. It runs the product's services on real key files, journals and a real
 * ledger, and its caller advances it from one interval to the next.
 */
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { openOutbox } from "../../../agent/adapters/journal/fileOutbox.ts";
import { voteJournalAtStart } from "../../../agent/adapters/journal/voteJournalAtStart.ts";
import { openSigner } from "../../../agent/adapters/signer/fileSigner.ts";
import { loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { dataDisk } from "../../../agent/adapters/store/dataDisk.ts";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import type { Message, UnsignedMessage } from "../../../agent/core/consensus/message.ts";
import type { CommitBasis } from "../../../agent/core/consensus/ownVote.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { NONCE_BYTES } from "../../../agent/core/ledger/state/transaction.ts";
import type { RosterMember } from "../../../agent/core/membership/roster.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import type { Height } from "../../../agent/core/units.ts";
import type { GatewayPlace } from "../../../agent/demo/street/setup.ts";
import type { Clock } from "../../../agent/ports/clock.ts";
import type { LedgerStore } from "../../../agent/ports/ledgerStore.ts";
import type { Logger } from "../../../agent/ports/logger.ts";
import type { Outbox } from "../../../agent/ports/outbox.ts";
import type { Signer } from "../../../agent/ports/signer.ts";
import type { VoteJournal } from "../../../agent/ports/voteJournal.ts";
import { Duties } from "../../../agent/services/duties/duties.ts";
import { LedgerService } from "../../../agent/services/ledger/ledger.ts";
import { Releases } from "../../../agent/services/ledger/releases.ts";
import { createMetering } from "../../../agent/services/metering/createMetering.ts";
import { LateReadings } from "../../../agent/services/metering/lateReadings.ts";
import { LostReadings } from "../../../agent/services/metering/lostReadings.ts";
import type { MeteringService } from "../../../agent/services/metering/metering.ts";
import type { MeteredMeter } from "../../../agent/services/metering/meterReader.ts";
import { ownReadings } from "../../../agent/services/metering/ownReadings.ts";
import { memberOfKey } from "../../../agent/services/ownMember.ts";
import type { ReadingPool } from "../../../agent/services/pools/readingPool.ts";
import type { TransactionPool } from "../../../agent/services/pools/transactionPool.ts";
import { type OwnVotes, ownVotes } from "../../../agent/services/voting/ownVotes.ts";
import { VotingRight } from "../../../agent/services/voting/votingRight.ts";
import { memoryFrames } from "../../support/fakes/memoryFrames.ts";

/** The objects that all gateways of the street share, so that no message between them is lost. */
export type PaperWorld = {
  readonly context: LedgerContext;
  readonly clock: Clock;
  readonly readingPool: ReadingPool;
  readonly transactionPool: TransactionPool;
  /** Returns a gateway's meters in the order of its enrolment. */
  readonly metersOf: (place: GatewayPlace) => readonly MeteredMeter[];
  /** Called for every unexpected error. */
  readonly onFault: (error: unknown) => void;
};

/** The contents of a data directory, opened as at a start. */
type Disk = {
  readonly store: LedgerStore;
  readonly voteJournal: VoteJournal;
  readonly outbox: Outbox;
  readonly transactionOutbox: Outbox;
};

/** The same limits as in the product. Few of a gateway's own transactions are pending at a time. */
const TRANSACTION_OUTBOX = { capacityBytes: 262_144, maxPending: 64 };
/** The time allowed for the writes that follow the last commit to reach the disk. */
const QUIET_MS = 500;

/** Owns one data directory until it is closed. */
export class PaperGateway {
  readonly self: RosterMember;
  readonly ledger: LedgerService;
  readonly #disk: Disk;
  readonly #votes: OwnVotes;
  readonly #votingRight: VotingRight;
  readonly #duties: Duties;
  readonly #metering: MeteringService;
  readonly #late: LateReadings;

  private constructor(world: PaperWorld, place: GatewayPlace, disk: Disk, signer: Signer) {
    const { context, onFault } = world;
    const { store, outbox, voteJournal } = disk;
    const logger = faultLog(onFault);
    this.self = memberOfKey(context, signer.publicKey);
    this.#disk = disk;
    this.ledger = new LedgerService({ context, store, outbox, logger, self: this.self.id });
    const releases = new Releases({ ...world, store, ledger: this.ledger });
    const common = { ...world, ...disk, releases, self: this.self.id, signer, logger, ledger: this.ledger };
    const alone = { transport: { peers: () => [] }, behindBy: () => 0, isBehind: () => false };
    this.#votingRight = new VotingRight({
      ...common,
      ...alone,
      disk: dataDisk(place.directory),
      spare: null,
      ledgersMovedAside: 0,
      failedRuns: 0,
      onRenew: () => onFault(new Error(`${this.self.name} asks for a new run`)),
    });
    this.#duties = new Duties({
      ...common,
      ...alone,
      changes: { follow: async () => {} },
      votingRight: this.#votingRight,
      drawNonce: () => Uint8Array.from(randomBytes(NONCE_BYTES)),
      publish: () => {},
    });
    const electorsAt = (at: Height) => this.ledger.contextAt(at).voters.voters.map(({ id }) => id);
    this.#votes = ownVotes({ context, signer, journal: voteJournal, electorsAt, onFailed: onFault });
    const state = () => this.ledger.state;
    const heard = new LostReadings({ ...common, state, hasOthers: () => false, isAmnesiac: () => false });
    const own = {
      ...common,
      heard,
      meters: world.metersOf(place),
      readings: ownReadings({ ...common, heard }),
      frames: memoryFrames(0),
      onReading: (signed: SignedReading) => void world.readingPool.add(signed),
    };
    this.#metering = createMetering(own, this.self);
    this.#late = new LateReadings({ ...own, readingsOf: () => own.readings });
  }

  /** Starts a gateway for the first time in its prepared directory. */
  static async start(world: PaperWorld, place: GatewayPlace): Promise<PaperGateway> {
    const { directory } = place;
    const signer = openSigner((await loadKeys(join(directory, "keys"))).ledger);
    const store = await openStore(join(directory, "ledger"));
    const voteJournal = await voteJournalAtStart(join(directory, "votes.journal"));
    const outbox = await openOutbox(join(directory, "outbox.journal"));
    const transactionOutbox = await openOutbox(join(directory, "transactions.journal"), TRANSACTION_OUTBOX);
    const disk = { store, voteJournal, outbox, transactionOutbox };
    const gateway = new PaperGateway(world, place, disk, signer);
    await gateway.#start();
    return gateway;
  }

  async #start(): Promise<void> {
    await this.ledger.start();
    await this.#votingRight.start();
    await this.#duties.start();
    this.#late.start();
    this.#metering.start();
  }

  /**
   * Signs a vote, and returns it once it is durable in the journal. `basis` is for a COMMIT.
   *
   * @throws Error when the gateway may not cast this vote
   */
  async vote<Vote extends UnsignedMessage>(vote: Vote, basis: CommitBasis | null = null) {
    if (!this.#votingRight.isVoter) throw new Error(`${this.self.name} does not vote`);
    const signed = await this.#votes.once(vote, basis);
    if (signed === null) throw new Error(`${this.self.name} may not sign its ${vote.kind}`);
    return signed as Extract<Message, { kind: Vote["kind"] }>;
  }

  /** Stops all services cleanly, and marks the ledger as verified. */
  async stop(): Promise<void> {
    this.#metering.stop();
    this.#late.stop();
    this.#duties.stop();
    this.#votingRight.stop();
    await new Promise((resolve) => setTimeout(resolve, QUIET_MS));
    const { store, voteJournal, outbox, transactionOutbox } = this.#disk;
    await store.markVerified();
    for (const part of [transactionOutbox, outbox, voteJournal, store]) await part.close();
  }
}

/** Returns a logger that treats every logged error as a fault, because nothing should fail here. */
function faultLog(onFault: (error: unknown) => void): Logger {
  const silent = () => {};
  const error = (event: string, cause: unknown) => onFault(new Error(event, { cause }));
  return { debug: silent, info: silent, warn: silent, error };
}
