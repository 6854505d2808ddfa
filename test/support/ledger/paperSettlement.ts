/** Contexts, states and readings for tests that call one step of settlement directly. An interval is one hour. */
import type { Correction, CorrectionBasis } from "../../../agent/core/ledger/settlement/correction.ts";
import type { SettledInterval } from "../../../agent/core/ledger/settlement/intervalParts.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { type MemberState, NEW_MEMBER } from "../../../agent/core/ledger/state/memberState.ts";
import { emptyState } from "../../../agent/core/ledger/state/state.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/stateParts.ts";
import { type AccountId, NO_MONEY } from "../../../agent/core/market/accounts.ts";
import type { IntervalOutcome } from "../../../agent/core/market/balance.ts";
import { NO_LATE_MONEY } from "../../../agent/core/market/settleLate.ts";
import { rotated } from "../../../agent/core/market/tieOrder.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { GenesisBody } from "../../../agent/core/membership/genesis.ts";
import type { MeteringPoint } from "../../../agent/core/membership/meteringPoints.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import type { RosterMember } from "../../../agent/core/membership/roster.ts";
import { NOTHING_CLOSED } from "../../../agent/core/metering/coverage.ts";
import type { Reading, SignedReading } from "../../../agent/core/metering/reading.ts";
import { height, intervalIndex } from "../../../agent/core/units.ts";
import { A, D, inMicroCoins, inWh, unsigned } from "../market/plainFigures.ts";
import { testContext } from "./chainBuilder.ts";
import { testPolicy } from "./testPolicy.ts";

/** 10:00 UTC on day 40. */
export const NOW = intervalIndex(970);
const BASE = testContext(1, { mode: "grid-tied", intervalMs: 3_600_000 });

/** Returns a household with a solar meter and a consumption meter, whose connection passes 10,000 Wh an interval. */
export function household(id: MemberId, changes: Partial<RosterMember> = {}): RosterMember {
  return { ...BASE.roster.members[0]!, id, connectionRatingW: 10_000, ...changes };
}

/** Returns a metering point of the gateway `D`, with the same meters. */
export function sitePoint(id: MemberId, kind: MeteringPoint["kind"] = "flat"): RosterMember {
  return household(id, { point: { kind, gateway: D } });
}

/** Returns a context in which the tie order of interval {@link NOW} is the order of `members`. */
export function contextWith(
  members: readonly RosterMember[],
  genesis: Partial<GenesisBody> = {},
): LedgerContext {
  const ids = members.map(({ id }) => id);
  return {
    ...BASE,
    genesis: { ...BASE.genesis, ...genesis },
    roster: { ...BASE.roster, members, byId: new Map(members.map((member) => [member.id, member])) },
    tieOrder: rotated(ids, intervalIndex(ids.length - (NOW % ids.length))),
  };
}

/** Returns the state at height 10 before interval {@link NOW}, under the usual test policy with these changes. */
export function stateWith(
  { roster }: LedgerContext,
  changes: Partial<LedgerState> = {},
  policy: Partial<Policy> = {},
): LedgerState {
  const policies = [unsigned(testPolicy(0, { to: intervalIndex(9_000), ...policy }))];
  return { ...emptyState([...roster.byId.keys()], NOW, policies), height: height(10), ...changes };
}

/** Returns the part of a state in which this protocol version is in force. */
export function underVersion(edition: number): Pick<LedgerState, "rules"> {
  return { rules: { inForce: { edition, from: height(1) }, coming: null } };
}

export function holding(
  ...accounts: readonly (readonly [AccountId, number | bigint])[]
): Pick<LedgerState, "money"> {
  return {
    money: { ...NO_MONEY, accounts: new Map(accounts.map(([id, amount]) => [id, inMicroCoins(amount)])) },
  };
}

/** Returns an unsigned reading of interval {@link NOW}. */
export function readingOf(
  member: MemberId,
  content: Reading["content"],
  changes: Partial<Reading> = {},
): SignedReading {
  const reading = { member, interval: NOW, sequence: 1, boot: 1, time: "synchronised", content } as const;
  return { reading: { ...reading, ...changes }, signature: new Uint8Array(64) };
}

/** Returns an interval in which nothing happened but these parts. */
export function intervalWith(
  parts: Partial<SettledInterval> = {},
  outcome: Partial<IntervalOutcome> = {},
): SettledInterval {
  const { interval = NOW } = parts;
  const signal = { excess: inWh(0), deficit: inWh(0), unmet: inWh(0), unsold: inWh(0) };
  const lists = { positions: [], missing: [], trades: [], orders: [], residuals: [] };
  return {
    interval,
    readings: [],
    compliance: [],
    settlement: null,
    outcome: { interval, ...lists, signal, stop: "balanced", ...outcome },
    ...parts,
  };
}

export function correctionWith(changes: Partial<Correction> = {}): Correction {
  return {
    member: A,
    against: "supplier",
    generated: inWh(0),
    consumed: inWh(0),
    ...NO_LATE_MONEY,
    ...changes,
  };
}

export function basisWith(apartGenerated: number, apartConsumed: number): CorrectionBasis {
  return {
    since: NOW,
    met: inWh(0),
    apart: { generated: inWh(apartGenerated), consumed: inWh(apartConsumed) },
    overRating: inWh(0),
  };
}

/** Returns a member's state with these open gaps, whose boundary registers are unknown. */
export function withOpenGaps(...gaps: readonly (readonly [from: number, to: number])[]): MemberState {
  const open = gaps.map(([from, to]) => ({
    from: intervalIndex(from),
    to: intervalIndex(to),
    before: null,
    after: null,
    swaps: [],
  }));
  return { ...NEW_MEMBER, coverage: { ...NOTHING_CLOSED, gaps: open } };
}
