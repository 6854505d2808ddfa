/**
 * Finds the readings that the pool lacks for the intervals that have been waiting during a standstill.
 *
 * @source docs/reference/protocol/standstill.md
 */
import { MAX_ENTRIES } from "../../core/consensus/roundWork.ts";
import { graceMs } from "../../core/consensus/timing.ts";
import { MAX_INTERVALS_PER_BLOCK } from "../../core/ledger/blocks/block.ts";
import { contextOfNext, type LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { meteringPointsOf, type RosterMember } from "../../core/membership/roster.ts";
import { intervalAt, laterInterval } from "../../core/metering/interval.ts";
import { type IntervalIndex, type UnixMs, unixMs } from "../../core/units.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { ReadingPool } from "../pools/readingPool.ts";

/** How this gateway reaches another: over its own link, through a neighbour, or not at all. */
export type Link = "connected" | "heard" | "away";

/** A gateway that may hold readings that the pool lacks. */
export type Lacking = {
  readonly gateway: RosterMember;
  readonly link: Link;
  /** The members for which it signs readings: itself and its metering points. */
  readonly members: readonly MemberId[];
  /** The first interval for which one of those readings is missing. */
  readonly from: IntervalIndex;
  /** True if that interval belongs in the next block. */
  readonly isUrgent: boolean;
};

/** The oldest intervals that are due, up to the most that one block can close. */
export type Backlog = {
  readonly last: IntervalIndex;
  /** The number of pooled readings. */
  readonly readings: number;
  readonly lacking: readonly Lacking[];
  /** The gateways that can be asked for readings. */
  readonly neighbours: readonly RosterMember[];
};

/** The dependencies of {@link backlogOf}. */
export type BacklogModules = {
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state">;
  readonly readingPool: Pick<ReadingPool, "held">;
  /** Lists the other gateways. */
  readonly peerPresence: {
    readonly peers: () => readonly { readonly member: RosterMember; readonly state: Link }[];
  };
};

/**
 * Compares the pool with the intervals that are due.
 *
 * @param deliveredThrough returns the interval up to which a gateway is known to have no further readings
 */
export function backlogOf(
  { context, ledger, readingPool, peerPresence }: BacklogModules,
  nowMs: UnixMs,
  deliveredThrough: (gateway: MemberId) => number,
): Backlog {
  const { intervalMs } = context.genesis;
  const { nextInterval } = ledger.state;
  const { roster } = contextOfNext(context, ledger.state);
  const due = intervalAt(unixMs(nowMs - graceMs(intervalMs)), intervalMs) - nextInterval;
  const length = Math.min(due, MAX_INTERVALS_PER_BLOCK);
  const intervals = Array.from({ length }, (_, index) => laterInterval(nextInterval, index));

  // The block of a large street has room for fewer intervals. One fetch then serves several blocks.
  const urgentBefore = nextInterval + Math.ceil(MAX_ENTRIES / roster.members.length);

  const held = new Map(readingPool.held().map(({ interval, members }) => [interval, members]));
  const peers = peerPresence.peers();
  const lacking = peers.flatMap(({ member: gateway, state: link }): readonly Lacking[] => {
    const metered = [gateway, ...meteringPointsOf(roster, gateway.id)].filter(
      ({ meters }) => meters.length > 0,
    );
    const members = metered.map(({ id }) => id);
    const through = deliveredThrough(gateway.id);
    const from = intervals.find((one) => one > through && members.some((id) => !held.get(one)?.has(id)));
    return from === undefined ? [] : [{ gateway, link, members, from, isUrgent: from < urgentBefore }];
  });

  return {
    last: intervals.at(-1) ?? nextInterval,
    readings: [...held.values()].reduce((sum, members) => sum + members.size, 0),
    lacking,
    neighbours: peers.filter(({ state }) => state === "connected").map(({ member }) => member),
  };
}
