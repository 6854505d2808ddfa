/**
 * The state of a site's main meter: the metering difference carried forward, and the energy that was settled
 * while the meter was silent.
 *
 * @source docs/reference/protocol/sites.md, "Silent meters"
 */

import {
  type Cbor,
  count,
  energy,
  extensibleTuple,
  interval,
  list,
  MAX_WH,
  nullable,
  signedEnergy,
  tuple,
  withOptionalFields,
} from "../../codec.ts";
import { least } from "../../integers.ts";
import { MAX_GAPS, type Piece } from "../../metering/coverage.ts";
import { type IntervalIndex, type Wh, wh } from "../../units.ts";
import { cborHouseCovers, type HouseCover, houseCoversDecoder } from "./houseCover.ts";
import { type EnergyPair, energySum } from "./memberState.ts";

/**
 * The most energy recorded per direction in one silent period, in Wh. Subtracting it from any reading leaves
 * a value that a block can encode.
 */
const MAX_ADVANCED_WH = MAX_WH / 64n;

/**
 * The energy bought from the supplier (`consumed`) and fed in (`generated`) while the main meter was silent.
 * It is subtracted from the main meter's late reading, so that it is not settled twice.
 */
export type Advance = EnergyPair & {
  readonly from: IntervalIndex;
  readonly to: IntervalIndex;
  /** The number of its intervals that no late reading has covered yet. */
  readonly open: number;
};

/** The state of a ledger that has a main meter. */
export type MainState = {
  /** The main meter's first interval. */
  readonly since: IntervalIndex;
  /** The negative metering difference carried forward because the sub-meters are ahead, in Wh ≤ 0. */
  readonly carry: Wh;
  /** Sorted oldest first. Only advances in the main meter's open gaps are kept. */
  readonly advances: readonly Advance[];
  /**
   * What the house paid and earned for silent metering points, sorted by point and then by time. Absent
   * before protocol version 5, and if there is nothing.
   */
  readonly covers?: readonly HouseCover[];
  /**
   * The last interval of a retired main meter, kept while gaps from its time are still open. Set only from
   * protocol version 5 on.
   */
  readonly until?: IntervalIndex;
};

/**
 * Records the energy that was settled with the supplier in an interval in which the main meter was silent.
 */
export function withAdvance(
  advances: readonly Advance[],
  at: IntervalIndex,
  settled: EnergyPair,
): readonly Advance[] {
  const running = advances.find(({ to }) => to === at - 1);
  const sum = (direction: keyof EnergyPair) =>
    wh(least((running?.[direction] ?? 0n) + settled[direction], MAX_ADVANCED_WH));
  const grown = {
    from: running?.from ?? at,
    to: at,
    open: (running?.open ?? 0) + 1,
    generated: sum("generated"),
    consumed: sum("consumed"),
  };
  return [...advances.filter((one) => one !== running), grown].slice(-MAX_GAPS);
}

/**
 * Splits the advances into the part that a late reading of the main meter covers and the rest. A partly
 * covered advance is split in proportion to time.
 */
export function takeAdvanced(
  advances: readonly Advance[],
  covered: Pick<Piece, "from" | "to">,
): { readonly taken: EnergyPair; readonly left: readonly Advance[] } {
  let taken: EnergyPair = { generated: wh(0n), consumed: wh(0n) };
  const left = advances.flatMap((one) => {
    const shared = Math.min(one.open, Math.min(one.to, covered.to) - Math.max(one.from, covered.from) + 1);
    if (shared <= 0) return [one];
    const part = (amount: Wh) => wh((amount * BigInt(shared)) / BigInt(one.open));
    const generated = part(one.generated);
    const consumed = part(one.consumed);
    taken = energySum(taken, { generated, consumed });
    const rest = { generated: wh(one.generated - generated), consumed: wh(one.consumed - consumed) };
    return shared === one.open ? [] : [{ ...one, ...rest, open: one.open - shared }];
  });
  return { taken, left };
}

/** Encodes the main meter's state. */
export function cborMainState({ since, carry, advances, covers, until }: MainState): Cbor {
  const listed = advances.map(({ from, to, open, generated, consumed }) => [
    from,
    to,
    open,
    generated,
    consumed,
  ]);
  return withOptionalFields([since, carry, listed], cborHouseCovers(covers), until ?? null);
}

/** Decoder of {@link cborMainState}. */
export function mainStateDecoder(value: unknown): MainState {
  const advance = tuple(interval, interval, count(), energy, energy);
  const [since, carry, listed, covers, until] = extensibleTuple(
    3,
    interval,
    signedEnergy,
    list(advance, MAX_GAPS),
    nullable(houseCoversDecoder),
    nullable(interval),
  )(value);
  const advances = listed.map(([from, to, open, generated, consumed]) => ({
    from,
    to,
    open,
    generated,
    consumed,
  }));
  return { since, carry, advances, ...(covers && { covers }), ...(until !== null && { until }) };
}
