/** What the state holds of one member: which of its intervals are settled, and its energy in total. */
import { type Cbor, count, keptEnergy, saturated, tuple } from "../../codec.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../../membership/address.ts";
import { type Coverage, cborCoverage, coverageDecoder, NOTHING_CLOSED } from "../../metering/coverage.ts";
import { type Wh, wh } from "../../units.ts";
import { byKey } from "./governance.ts";

/** Generated and consumed energy of one member, in Wh. */
export type EnergyPair = { readonly generated: Wh; readonly consumed: Wh };

/** Settled energy of one member since the genesis. */
export type Totals = {
  readonly generated: Wh;
  readonly consumed: Wh;
  readonly sold: Wh;
  readonly bought: Wh;
  /** Late energy, set against the supplier or the imbalance; the other totals are without it. */
  readonly corrected: EnergyPair;
  /** More than the connection carries: stated, but neither traded nor set against anything. */
  readonly quarantined: EnergyPair;
};

/** One member's place in the state. */
export type MemberState = {
  readonly coverage: Coverage;
  readonly totals: Totals;
  /** Highest sequence number of its settled readings, 0 before the first: a gateway that forgot some goes on above. */
  readonly sequence: number;
};

/** A member of whom nothing was settled yet. */
export const NEW_MEMBER: MemberState = {
  coverage: NOTHING_CLOSED,
  totals: {
    generated: wh(0n),
    consumed: wh(0n),
    sold: wh(0n),
    bought: wh(0n),
    corrected: { generated: wh(0n), consumed: wh(0n) },
    quarantined: { generated: wh(0n), consumed: wh(0n) },
  },
  sequence: 0,
};

type Members = { readonly members: ReadonlyMap<MemberId, MemberState> };

/** @param one energy @param other more @returns both together */
export function energySum(one: EnergyPair, other: EnergyPair): EnergyPair {
  return { generated: wh(one.generated + other.generated), consumed: wh(one.consumed + other.consumed) };
}

/**
 * Totals move no coin, so one that a liar has driven beyond 64 bits may stay there.
 *
 * @param state at the end of a block
 * @returns it with totals that can be encoded
 */
export function withEncodableTotals<State extends Members>(state: State): State {
  const pair = ({ generated, consumed }: EnergyPair) => ({
    generated: saturated(generated),
    consumed: saturated(consumed),
  });
  const members = new Map<MemberId, MemberState>();
  for (const [id, member] of state.members) {
    const { sold, bought, corrected, quarantined } = member.totals;
    const traded = { sold: saturated(sold), bought: saturated(bought) };
    const totals = {
      ...pair(member.totals),
      ...traded,
      corrected: pair(corrected),
      quarantined: pair(quarantined),
    };
    members.set(id, { ...member, totals });
  }
  return { ...state, members };
}

/** @param state any @returns the place of each member in it, in order of ids */
export function cborMembers({ members }: Members): readonly Cbor[] {
  return byKey(members).map(([id, { coverage, totals, sequence }]) => [
    memberIdBytes(id),
    cborCoverage(coverage),
    [totals.generated, totals.consumed, totals.sold, totals.bought],
    cborPair(totals.corrected),
    cborPair(totals.quarantined),
    sequence,
  ]);
}

/** Decoder of one entry of {@link cborMembers}. */
export function memberStateDecoder(value: unknown): readonly [MemberId, MemberState] {
  const [id, coverage, [generated, consumed, sold, bought], corrected, quarantined, sequence] = tuple(
    memberDecoder,
    coverageDecoder,
    tuple(keptEnergy, keptEnergy, keptEnergy, keptEnergy),
    pairDecoder,
    pairDecoder,
    count(),
  )(value);
  return [id, { coverage, totals: { generated, consumed, sold, bought, corrected, quarantined }, sequence }];
}

function pairDecoder(value: unknown): EnergyPair {
  const [generated, consumed] = tuple(keptEnergy, keptEnergy)(value);
  return { generated, consumed };
}

function cborPair({ generated, consumed }: EnergyPair): Cbor {
  return [generated, consumed];
}
