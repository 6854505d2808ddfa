/**
 * Fetches the readings that have been waiting during a standstill. Unlike the ordinary sync, it asks all neighbours
 * at the same time, so that a slow one delays no other. It uses the ordinary request.
 *
 * @source docs/reference/protocol/standstill.md, "Fetching the readings"
 */
import { backOff } from "../../base/backOff.ts";
import { answerTimeoutMs, longestRoundMs } from "../../core/consensus/timing.ts";
import { isAgentError } from "../../core/errors.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import type { Height, IntervalIndex } from "../../core/units.ts";
import { LONGEST_ANSWER_BYTES, readSyncAnswer, type SyncAnswer } from "../../core/wire/syncAnswer.ts";
import { encodeSyncRequest, MAX_INTERVALS_REPORTED, type SyncSummary } from "../../core/wire/syncRequest.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { GossipValidator, Transport } from "../../ports/transport.ts";
import type { Backlog, Lacking } from "../consensus/backlog.ts";
import { gatewayCount } from "../consensus/gatewayCount.ts";
import { ownSummary, type SummarySources } from "./ownSummary.ts";
import { takeMessages } from "./syncIntake.ts";
import type { SyncPeers } from "./syncPeers.ts";

/** The dependencies of {@link BacklogFetch}. */
export type BacklogFetchModules = SummarySources & {
  readonly transport: Pick<Transport, "request">;
  /** The gossip validator. */
  readonly validate: GossipValidator;
  readonly peers: Pick<SyncPeers, "claim" | "claimed">;
  readonly clock: Clock;
  readonly onFault: (error: unknown) => void;
};

/** The requests to one neighbour at one height, since the last one that brought a reading. */
type Attempts = { readonly head: Height; count: number; emptySinceMs: number | null };

/** The pause after a request. It doubles while the neighbour sends nothing new. */
const FIRST_PAUSE_MS = 100;
const LONGEST_PAUSE_MS = 1_000;
/**
 * A neighbour fills its pool from its outbox only a moment after it has stored a block. An empty response therefore
 * counts only if it is repeated after this fraction of the longest round, which is usually 5 s.
 */
const REFILL_SHARE = 1 / 12;

/** Asks each neighbour for readings, with one request to it at a time. */
export class BacklogFetch {
  readonly #modules: BacklogFetchModules;
  /** The neighbours with a request or a pause in progress. The roster bounds the size of both maps. */
  readonly #busy = new Map<MemberId, Cancel>();
  readonly #attempts = new Map<MemberId, Attempts>();
  #isStopped = false;

  constructor(modules: BacklogFetchModules) {
    this.#modules = modules;
  }

  /** Sends no further requests, and ignores the responses that are still to come. */
  stop(): void {
    this.#isStopped = true;
    for (const cancel of this.#busy.values()) cancel();
  }

  /** Asks each idle neighbour for its own readings, and for those of the gateways that may be behind it. */
  fetch({ lacking, neighbours, last }: Backlog): void {
    const { ledger, consensus, peers, onFault } = this.#modules;
    // While a block is being stored, the pool has no room for the next readings. The next height asks for them.
    if (consensus.instance.config.height <= ledger.state.height) return;

    const urgent = lacking.filter(({ isUrgent }) => isUrgent);

    for (const neighbour of neighbours) {
      const held = urgent.filter(({ gateway, link }) => gateway.id === neighbour.id || link === "heard");
      // A neighbour that is ahead would respond with blocks, which the ordinary sync fetches.
      const isAhead = (peers.claimed(neighbour.peerId) ?? 0) > ledger.state.height;
      if (this.#isStopped || held.length === 0 || isAhead || this.#busy.has(neighbour.id)) continue;

      this.#busy.set(neighbour.id, () => {});
      this.#fetchFrom(neighbour, held, last).catch((error: unknown) => {
        if (!this.#isStopped) onFault(error);
      });
    }
  }

  async #fetchFrom(neighbour: RosterMember, wanted: readonly Lacking[], last: IntervalIndex): Promise<void> {
    const { ledger, consensus, clock } = this.#modules;
    const summary = this.#summaryWanting(new Set(wanted.flatMap(({ members }) => members)));
    const attempts = this.#attemptsAt(neighbour.id, summary.head);

    const answer = await this.#ask(neighbour.peerId, summary);
    if (this.#isStopped) return;

    const before = this.#pooledReadings();
    const refusal =
      (await takeMessages(this.#modules, "transactions", answer?.transactions ?? [], neighbour.peerId)) ??
      (await takeMessages(this.#modules, "readings", answer?.readings ?? [], neighbour.peerId));
    if (this.#isStopped) return;

    // Only a neighbour with the same head has the same intervals in its pool.
    const isLevel = answer?.head === summary.head && ledger.state.height === summary.head && refusal === null;
    const isAskedForOwn = wanted.some(({ gateway }) => gateway.id === neighbour.id);
    const hasBrought = this.#pooledReadings() > before;
    attempts.count = hasBrought ? 0 : attempts.count + 1;
    attempts.emptySinceMs =
      isLevel && isAskedForOwn && !hasBrought ? (attempts.emptySinceMs ?? clock.monotonicMs()) : null;

    const emptyMs = clock.monotonicMs() - (attempts.emptySinceMs ?? Number.POSITIVE_INFINITY);
    if (emptyMs >= this.#refillMs()) consensus.standstill.noteDelivered(neighbour.id, last);

    // The second check sends the next request, if readings are still missing.
    const pauseMs = backOff(attempts.count, FIRST_PAUSE_MS, LONGEST_PAUSE_MS);
    const resume = () => {
      this.#busy.delete(neighbour.id);
      consensus.standstill.check();
    };
    this.#busy.set(neighbour.id, clock.after(pauseMs, resume));
    consensus.standstill.check();
  }

  /** Returns a summary that claims every reading but the wanted ones, so that each reading is sent only once. */
  #summaryWanting(wanted: ReadonlySet<MemberId>): SyncSummary {
    const own = ownSummary(this.#modules);
    const held = new Map(own.readings.map(({ interval, members }) => [interval, members]));
    const everybody = this.#modules.ledger.next.roster.members.map(({ id }) => id);

    const readings = Array.from({ length: MAX_INTERVALS_REPORTED }, (_, index) => {
      const interval = laterInterval(own.nextInterval, index);
      const members = everybody.filter((id) => !wanted.has(id) || held.get(interval)?.has(id));
      return { interval, members: new Set(members) };
    });
    return { ...own, readings };
  }

  /** Returns null without a readable response. The ordinary sync reports what is wrong with such a neighbour. */
  async #ask(peerId: string, summary: SyncSummary): Promise<SyncAnswer | null> {
    const { transport, ledger, peers } = this.#modules;
    const request = encodeSyncRequest(summary, ledger.wireRoster);
    const timeoutMs = answerTimeoutMs(gatewayCount(ledger.next));

    try {
      const bytes = await transport.request(peerId, request, {
        timeoutMs,
        maxAnswerBytes: LONGEST_ANSWER_BYTES,
      });
      const read = readSyncAnswer(bytes, ledger.next.roster.chainId, LONGEST_ANSWER_BYTES);
      if (read.kind !== "accept") return null;

      if (read.value.head > ledger.state.height) peers.claim(peerId, read.value.head, read.value.lowest);
      return read.value;
    } catch (error) {
      if (!isAgentError(error)) throw error;
      return null;
    }
  }

  #attemptsAt(neighbour: MemberId, head: Height): Attempts {
    const known = this.#attempts.get(neighbour);
    const attempts = known?.head === head ? known : { head, count: 0, emptySinceMs: null };
    this.#attempts.set(neighbour, attempts);
    return attempts;
  }

  #pooledReadings(): number {
    return this.#modules.readingPool.held().reduce((sum, { members }) => sum + members.size, 0);
  }

  #refillMs(): number {
    const { next } = this.#modules.ledger;
    return REFILL_SHARE * longestRoundMs(next.genesis.intervalMs, gatewayCount(next));
  }
}
