/**
 * Draws late readings of one interval, catch-up readings and resets. Their gaps may lack boundary registers, and the
 * policies change during them.
 */
import * as fc from "fast-check";
import type { Money } from "../../../agent/core/market/accounts.ts";
import type { SeriesFacts } from "../../../agent/core/market/priceSeries.ts";
import { type MemberId, memberIdFromBytes } from "../../../agent/core/membership/address.ts";
import { SINCE } from "../../../agent/core/membership/contracts.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import type { Gap } from "../../../agent/core/metering/coverage.ts";
import { canCarry, energyOf, meterPeriodsOf } from "../../../agent/core/metering/energy.ts";
import type { MeterRegisters, Reading } from "../../../agent/core/metering/reading.ts";
import { type IntervalIndex, intervalIndex, wh } from "../../../agent/core/units.ts";
import { type DrawnMemory, type DrawnMeter, drawnMemory, drawnMeters, remembered } from "./drawMeters.ts";
import { amountUpTo, drawnPolicy, drawnPriceTerms } from "./drawPolicy.ts";
import { drawnMoney } from "./drawTerms.ts";
import type { PaperStreet } from "./paperStreet.ts";

/** A late reading and the inputs of its settlement. Its member is the only one in the street. */
export type DrawnLate = SeriesFacts &
  PaperStreet & {
    readonly member: MemberId;
    /** The reading's last interval. */
    readonly interval: IntervalIndex;
    readonly content: Reading["content"];
    readonly gap: Gap;
    readonly policies: readonly Policy[];
    readonly money: Money;
  };

/** The random values of a late reading. */
type LateDraw = {
  readonly address: Uint8Array;
  readonly meters: readonly DrawnMeter[];
  readonly memories: readonly [before: DrawnMemory, after: DrawnMemory];
  readonly kind: Reading["content"]["kind"];
  readonly mode: PaperStreet["mode"];
  readonly advances: readonly bigint[];
  readonly carries: readonly [before: bigint, after: bigint];
  /** The reading's distance from the ends of the gap, and its number of intervals. */
  readonly away: readonly [before: number, after: number];
  readonly length: number;
  readonly hasEdges: readonly [before: boolean, after: boolean];
  readonly connection: (typeof CONNECTIONS)[number];
};

const FIRST = 1_000;
const FIRST_REGISTER = 500n;
const MOST_REGISTERS = 8;
/** The longest policy, and the longest pause between policies. */
const MOST_WINDOW = 8;
const WINDOWS = 3;
/**
 * An unlimited connection with seven intervals a week, a 7 Wh connection with four intervals a day, two homes and a
 * farm.
 */
const CONNECTIONS = [
  { ratingW: 1_000_000_000, intervalMs: 86_400_000, timeLapse: 1_000_000_000 },
  { ratingW: 1, intervalMs: 25_200_000, timeLapse: 1 },
  { ratingW: 11_000, intervalMs: 900_000, timeLapse: 1 },
  { ratingW: 4_000, intervalMs: 3_600_000, timeLapse: 1 },
  { ratingW: 30_000, intervalMs: 900_000, timeLapse: 1 },
] as const;

/** Returns an arbitrary for one late reading under a protocol version. */
export function drawnLate(edition: number): fc.Arbitrary<DrawnLate> {
  const carry = amountUpTo(0n, 3n).map((amount) => -amount);
  const isKnown = fc.constantFrom(true, false, true, true, true);
  return fc
    .record({
      address: fc.uint8Array({ minLength: 20, maxLength: 20 }),
      meters: drawnMeters(edition),
      memories: fc.tuple(drawnMemory(edition), drawnMemory(edition)),
      kind: fc.constantFrom("measured", "spanning", "spanning", "spanning", "missing"),
      mode: fc.constantFrom("islanded", "grid-tied"),
      advances: fc.array(amountUpTo(2n, 40n, 3_000n, 30_000n, 200_000n, 2n ** 57n), {
        minLength: MOST_REGISTERS,
        maxLength: MOST_REGISTERS,
      }),
      carries: fc.tuple(carry, carry),
      away: fc.tuple(fc.constantFrom(0, 0, 1), fc.constantFrom(0, 0, 2)),
      length: fc.integer({ min: 1, max: 7 }),
      hasEdges: fc.tuple(isKnown, isKnown),
      connection: fc.constantFrom(...CONNECTIONS),
    } satisfies { [K in keyof LateDraw]: fc.Arbitrary<LateDraw[K]> })
    .chain((draw) => {
      const member = memberIdFromBytes(draw.address);
      const terms = fc.record({
        policies: drawnPolicies(member, edition),
        money: drawnMoney([member]),
      });
      return terms.map(({ policies, money }) => ({ ...lateOf(draw, edition), policies, money }));
    });
}

function drawnPolicies(member: MemberId, edition: number): fc.Arbitrary<readonly Policy[]> {
  const window = fc.record({
    pause: fc.nat(MOST_WINDOW / 2),
    length: fc.integer({ min: 1, max: MOST_WINDOW }),
    terms: drawnPriceTerms(edition),
  });
  return fc
    .tuple(fc.array(window, { maxLength: WINDOWS, size: "max" }), fc.nat(2 * MOST_WINDOW))
    .chain(([windows, age]) => {
      let at = FIRST - age;
      const policies = windows.map(({ pause, length, terms }, index) => {
        const from = intervalIndex(at + pause);
        at = from + length;
        return drawnPolicy({ from, to: intervalIndex(at), version: index + 1 }, [member], terms);
      });
      return fc.tuple(...policies);
    });
}

function lateOf(draw: LateDraw, edition: number): Omit<DrawnLate, "policies" | "money"> {
  const { kind, mode, hasEdges, memories } = draw;
  const { ratingW, ...pace } = draw.connection;
  const length = kind === "spanning" ? draw.length : 1;
  const [away, beyond] = draw.away;
  const from = intervalIndex(kind === "spanning" ? FIRST : FIRST + away);
  const to = intervalIndex(from + length - 1);
  const meters = metersFrom(draw);
  const [before, after] = draw.carries.map((carry) =>
    wh(canCarry(meterPeriodsOf(draw, { meters })) ? carry : 0n),
  );
  const edge = (side: "start" | "end", carry = wh(0n)) => ({
    registers: meters.map((meter) => meter[side]),
    carry,
  });
  const member = memberIdFromBytes(draw.address);
  return {
    mode,
    seed: new Uint8Array(),
    ...pace,
    members: [{ id: member, area: "street", meters: draw.meters, ratingW }],
    member,
    interval: to,
    content: contentOf({ ...draw, edition }, meters, from, before),
    gap: {
      from: intervalIndex(FIRST),
      to: intervalIndex(to + beyond),
      before: hasEdges[0] ? { ...edge("start", before), ...remembered(memories[0], FIRST) } : null,
      after: hasEdges[1] ? { ...edge("end", after), ...remembered(memories[1], to) } : null,
      swaps: [],
    },
  };
}

function metersFrom({ meters, advances }: LateDraw): readonly MeterRegisters[] {
  let used = 0;
  return meters.map(({ role, resolutionMilliWh }, meter) => {
    const own = advances.slice(used, used + (role === "grid" ? 2 : 1));
    used += own.length;
    const start = own.map(() => wh(FIRST_REGISTER));
    return { meter, start, end: own.map((advance) => wh(FIRST_REGISTER + advance)), resolutionMilliWh };
  });
}

function contentOf(
  { kind, edition, ...draw }: LateDraw & { readonly edition: number },
  meters: readonly MeterRegisters[],
  from: IntervalIndex,
  carryIn = wh(0n),
): Reading["content"] {
  if (kind === "missing") return { kind, reason: "register-reset" };
  if (kind === "spanning") return { kind, from, meters };
  const { generated, consumed } = energyOf(
    meterPeriodsOf(draw, { meters }),
    carryIn,
    edition >= SINCE.meterArrangements,
  );
  const position = wh(generated - consumed);
  const framesHash = "0".repeat(64) as Extract<Reading["content"], { kind: "measured" }>["framesHash"];
  return {
    kind,
    startOffsetMs: 0,
    endOffsetMs: 0,
    meters,
    carryIn,
    generated,
    consumed,
    position,
    framesHash,
  };
}
