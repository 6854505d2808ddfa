/** A simulated gateway: the production core, inbox and proposal builder on a simulated disk and clock. */

import { isForeignVote, keepHeld } from "../../../agent/core/consensus/ownVote.ts";
import { type LedgerContext, newestEpoch } from "../../../agent/core/ledger/state/context.ts";
import type { SignedTransaction, TransactionSigner } from "../../../agent/core/ledger/state/transaction.ts";
import { validateTransaction } from "../../../agent/core/ledger/transactions/validateTransaction.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { gatewaysOf } from "../../../agent/core/membership/roster.ts";
import { type UnixMs, unixMs } from "../../../agent/core/units.ts";
import type { Verdict } from "../../../agent/core/verdict.ts";
import { encodeReadingMessage, encodeTransactionMessage } from "../../../agent/core/wire/envelope.ts";
import type { Clock } from "../../../agent/ports/clock.ts";
import type { Channel } from "../../../agent/ports/transport.ts";
import { roundTrips } from "../../../agent/services/consensus/roundTrips.ts";
import { onceAdmitted } from "../../../agent/services/duties/onceAdmitted.ts";
import { adoptedAbove } from "../../../agent/services/ledger/epochStart.ts";
import type { LedgerService } from "../../../agent/services/ledger/ledger.ts";
import { inbox } from "../../../agent/services/network/inbox.ts";
import { poolHeld, poolPending } from "../../../agent/services/pools/pendingReadings.ts";
import { readingPool } from "../../../agent/services/pools/readingPool.ts";
import { type TransactionPool, transactionPool } from "../../../agent/services/pools/transactionPool.ts";
import type { Draw } from "./draw.ts";
import { freeSequence } from "./freeSequence.ts";
import { GatewayDisk } from "./gatewayDisk.ts";
import type { ConsensusParts, InboxParts, Life, MeteringParts, Pools } from "./gatewayLife.ts";
import type { GatewayOptions, GatewayWorld } from "./gatewayWorld.ts";
import { startOwnRequests } from "./ownRequests.ts";
import { simReleases } from "./rules/simReleases.ts";
import type { DiskFault } from "./scenario.ts";
import { simClock } from "./simClock.ts";
import { SimConsensus } from "./simConsensus.ts";
import { entersEpoch, mayVote } from "./simEpoch.ts";
import { SimLedger } from "./simLedger.ts";
import { SimMetering } from "./simMetering.ts";
import { SimOutbox, simHeard } from "./simOutbox.ts";

/** One gateway, which may be running or switched off. */
export class Gateway {
  readonly options: GatewayOptions;
  readonly disk: GatewayDisk;
  /** How far its wall clock is ahead of true time. */
  clockOffsetMs = 0;
  /** The largest error that its clock has had, in either direction. */
  mostClockOffsetMs = 0;
  /** True if it has lost its vote journal. It then follows the chain without voting until it has rejoined. */
  isObserver = false;
  /** The newest protocol version that it supports from its next start on. */
  release = NEWEST_PROTOCOL_VERSION;
  readonly #world: GatewayWorld;
  #context: LedgerContext;
  #life: Life | null = null;
  #lives = 0;

  constructor(options: GatewayOptions, world: GatewayWorld) {
    this.options = options;
    this.#world = world;
    this.#context = world.street.context;
    this.disk = new GatewayDisk(options.hasFsync);
  }

  get isUp(): boolean {
    return this.#life !== null;
  }

  /**
   * The state of the running process.
   * @throws RangeError while the gateway is switched off
   */
  get life(): Life {
    if (this.#life === null) throw new RangeError(`${this.options.name} is down`);
    return this.#life;
  }

  /** True while it is running and is a member in its own ledger. Only then does it accept its household's requests. */
  get isAdmitted(): boolean {
    return this.#life?.ledger.next.roster.byId.has(this.options.member.id) === true;
  }

  nowMs(): UnixMs {
    return unixMs(Math.max(0, Math.floor(this.#world.trueMs() + this.clockOffsetMs)));
  }

  /** The context from its genesis file. */
  get context(): LedgerContext {
    return this.#context;
  }

  /**
   * Restarts with another genesis file. `draw` decides which unsynced data survives the stop.
   * @returns false if it refuses the file and runs with its previous one
   */
  restartWith(context: LedgerContext, draw: Draw): boolean {
    if (this.isUp) this.crash("cache-only", draw);
    const before = this.#context;
    this.#context = context;
    if (this.boot()) return true;
    this.#context = before;
    this.boot();
    return false;
  }

  /**
   * Starts the gateway from the content of its disk.
   * @returns false if it refuses its genesis file
   */
  boot(): boolean {
    const boot = this.disk.open();
    if (!entersEpoch(this.disk, newestEpoch(this.context))) return false;
    this.#lives += 1;
    this.isObserver = !mayVote(this.disk);
    const ledger = new SimLedger(this.context, this.disk.blocks);
    const releases = simReleases(this, ledger, this.#newClock());
    this.#open(ledger);
    const outbox = new SimOutbox(this.disk.outbox, this.context, this.options.member);
    const parts = { releases, ...this.#newPools(ledger, outbox, releases) };
    const measured = roundTrips(() => ledger.next.roster.members, this.options.member.name);
    const heard = simHeard(outbox, ledger, this.#newClock());
    const metering = this.#newMetering({ ledger, outbox, boot, heard, ...parts });
    const consensus = this.#newConsensus({ ledger, outbox, metering, roundTrips: measured, ...parts });
    const judge = this.#newInbox({ ledger, consensus, heard, ...parts });
    this.#life = { ledger, outbox, ...parts, consensus, judge, roundTrips: measured };
    this.#world.onBoot(this);
    consensus.start();
    metering.spanGaps(ledger.state);
    this.#startRequests(ledger, parts.transactionPool);
    onceAdmitted(ledger as unknown as LedgerService, this.options.member.id, () => metering.start());
    return true;
  }

  /**
   * Signs a transaction with the next free sequence number and publishes it.
   * @returns false if the transaction is refused
   */
  submit(
    signedAs: (sequence: number) => SignedTransaction,
    id: TransactionSigner = this.options.member.id,
  ): boolean {
    const { transactionPool, ledger } = this.life;
    const signed = signedAs(freeSequence(this.life, id));
    if (validateTransaction(this.context, ledger.state, signed).kind !== "accept") return false;
    if (transactionPool.add(signed).kind !== "accept") return false;
    const { chainId } = this.context.roster;
    this.#world.publish(this, { channel: "transactions", signed }, encodeTransactionMessage(signed, chainId));
    return true;
  }

  /** Cuts the power. `fault` is the damage to the disk in addition to the loss of its cache. */
  crash(fault: DiskFault, draw: Draw): void {
    this.#lives += 1;
    this.#life = null;
    this.disk.cutPower(fault, draw);
  }

  /** Handles a message and returns the verdict for the transport. A gateway that is switched off ignores it. */
  receive(channel: Channel, bytes: Uint8Array, peerId: string): Verdict<unknown> {
    if (this.#life === null) return { kind: "ignore", code: "DOWN" };
    return this.#life.judge({ channel, bytes, peerId });
  }

  /** Opens the stored chain, and appends the block that the newest epoch adopts if that block is next. */
  #open(ledger: SimLedger): void {
    const damage = ledger.open();
    if (damage !== null)
      this.#world.onFault(`${this.options.name}: stored chain does not verify at ${damage}`);
    const next = adoptedAbove(this.context, ledger.state);
    if (next === null) return;
    this.#world.onAdopted(this, next.entry);
    ledger.write(next.entry);
    ledger.commit(next.entry, next.verified.state);
    this.disk.forgetVotesBelow(next.entry.height);
  }

  /** Restores the pools of pending items from the disk. */
  #newPools(ledger: SimLedger, outbox: SimOutbox, releases: Life["releases"]): Pools {
    const pool = readingPool(
      () => this.#world.trueMs(),
      (signed) => this.#world.onContradiction(this, signed),
    );
    const isReadable = (signed: SignedTransaction) => releases.isReadable(signed);
    const transactions = transactionPool(this.context, () => this.#world.trueMs(), isReadable);
    const pools = { readingPool: pool, transactionPool: transactions };
    const { records } = this.disk.votes.read();
    for (const { message } of records) this.#world.onDurable(this, { channel: "votes", message });
    for (const signed of outbox.records) this.#world.onDurable(this, { channel: "readings", signed });
    poolPending(this.context, ledger.state, pool, outbox.offered(ledger.state, outbox.records));
    poolHeld(records.reduce(keepHeld, null)?.items ?? [], pools, ledger.state);
    return pools;
  }

  #newConsensus(parts: ConsensusParts): SimConsensus {
    const { fsyncMs, publish, onDecision, onAdopted, onOutput, onMissing, onFault } = this.#world;
    const { readingPool, outbox, metering } = parts;
    return new SimConsensus({
      ...parts,
      context: this.context,
      member: this.options.member,
      isVoter: !this.isObserver,
      kept: this.disk.ownVotes,
      disk: this.disk,
      clock: this.#newClock(),
      fsyncMs,
      publish: (message, wire) => publish(this, { channel: "votes", message }, wire),
      onRefused: (what) => {
        if (this.options.isSound) onFault(`${this.options.name} may not sign its own vote: ${what}`);
      },
      onCommit: (state) => {
        poolPending(this.context, state, readingPool, outbox.offered(state));
        metering.spanGaps(state);
      },
      onDecision: (certificate, entry) => onDecision(this, certificate, entry),
      onAdopted: (entry) => onAdopted(this, entry),
      onOutput: (output, before) => onOutput(this, output, before),
      onApplied: (input, outputs, instance) => this.#world.onApplied(this, input, outputs, instance),
      onTimer: (timeoutMs) => this.#world.onTimer(this, timeoutMs),
      onMissing: () => onMissing(this),
      peerPresence: { peers: () => this.#peersOf(parts.ledger) },
      onBacklog: (backlog) => this.#world.onBacklog(this, backlog),
    });
  }

  #peersOf(ledger: SimLedger) {
    return gatewaysOf(ledger.next.roster)
      .filter(({ id }) => id !== this.options.member.id)
      .map(
        (member) =>
          ({ member, state: this.#world.isLinked(this, member.id) ? "connected" : "away" }) as const,
      );
  }

  #newInbox({ ledger, consensus, ...parts }: InboxParts): Life["judge"] {
    return inbox({
      ...parts,
      context: this.context,
      ledger: ledger as unknown as LedgerService,
      clock: this.#newClock(),
      refusals: { note: () => {}, counts: () => [] },
      onVote: (message) => {
        consensus.receive(message);
        this.#world.onHeard(this, message);
      },
      heightInProgress: () => consensus.instance.config.height,
      self: this.options.member.id,
      onFarVote: () => {},
      isForeign: (message) => isForeignVote(consensus.kept, message),
      onForeign: (message) => {
        // A Byzantine member can receive a vote that its twin or its adversary has signed.
        if (this.options.isSound)
          this.#world.onFault(`${this.options.name} takes a ${message.kind} of its own for a foreign one`);
      },
    });
  }

  #startRequests(ledger: SimLedger, transactions: TransactionPool): void {
    const { fsyncMs, isBehind } = this.#world;
    const clock = this.#newClock();
    startOwnRequests({
      gateway: this,
      life: `${this.options.name} ${this.#lives}`,
      ledger,
      transactions,
      isBehind: () => isBehind(this),
      onReturn: (height) => {
        this.#world.onRejoin(this, height);
        clock.after(fsyncMs, () => {
          this.disk.standing.sync();
          this.isObserver = false;
          this.life.consensus.regainVote();
        });
      },
    });
  }

  #newMetering(parts: MeteringParts): SimMetering {
    const { readingPool } = parts;
    const { fsyncMs, trueMs, publish } = this.#world;
    const { chainId } = this.context.roster;
    const clock = this.#newClock();
    return new SimMetering({
      ...parts,
      context: this.context,
      member: this.options.member,
      household: this.options.household,
      fsyncMs,
      nowMs: () => this.nowMs(),
      trueMs,
      after: (delayMs, run) => void clock.after(delayMs, run),
      onDurable: (signed) => this.#world.onDurable(this, { channel: "readings", signed }),
      onReading: (signed) => {
        readingPool.add(signed);
        publish(this, { channel: "readings", signed }, encodeReadingMessage(signed, chainId));
      },
    });
  }

  /** Returns a clock whose callbacks stop when the gateway does. */
  #newClock(): Clock {
    const born = this.#lives;
    const isAlive = () => this.#lives === born;
    return simClock(this.#world, () => this.nowMs(), isAlive);
  }
}
