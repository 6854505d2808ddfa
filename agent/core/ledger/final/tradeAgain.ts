/**
 * Runs the market of a closed interval again with its late positions, and finds what changes for each home. Orders,
 * rewards, the fuel mix tally and the public totals stay as the block records them.
 *
 * @source docs/reference/protocol/final-settlement.md, "Late readings"
 */

import { type MemberEnergy, type MemberPosition, positionOf } from "../../market/position.ts";
import { generatedByFuel, joinedFuels } from "../../market/provenance.ts";
import type { Source } from "../../market/tradeInterval.ts";
import type { MemberId } from "../../membership/address.ts";
import { type Height, type IntervalIndex, type MicroCoins, microCoins, wh } from "../../units.ts";
import type { Difference } from "../reports/difference.ts";
import { marketLines, type StatementLine, type TradedPart } from "../reports/statementLine.ts";
import type { SettledInterval } from "../settlement/settledInterval.ts";
import { tradeAndPrice } from "../settlement/settleInterval.ts";
import {
  type ClosedInterval,
  type LatePosition,
  recordedInterval,
  type Steps,
  termsAt,
} from "./closedIntervals.ts";

/** A difference before it has its place in the block. */
export type Change = Omit<Difference, "ref" | "booked">;

type MemberLine = StatementLine & { readonly member: MemberId };

/** The amounts of a line that only some streets have. */
const OPTIONAL_AMOUNTS = ["direct", "alone", "networkCharge"] as const;

/** Returns how the positions that block `height` has brought change an interval's lines and its homes' energy. */
export function* tradeAgain(
  closed: ClosedInterval,
  at: IntervalIndex,
  height: Height,
): Steps<{ readonly changes: readonly Change[]; readonly energies: readonly MemberEnergy[] }> {
  const recorded = yield* recordedInterval(closed, at);
  const traded = closed.late.filter(({ isTraded }) => isTraded);
  const earlier = traded.filter((position) => position.height < height);
  const arrived = new Set(
    traded.filter((position) => position.height === height).map(({ member }) => member),
  );

  // Lines of different prices stay apart, so that each amount is its energy times its price.
  const changes = new Map<string, MemberLine>();
  const keyOf = ({ member, kind, counterparty, price }: MemberLine) =>
    `${member} ${kind} ${counterparty} ${price}`;
  for (const line of linesWith(closed, recorded, traded))
    changes.set(keyOf(line), sumOf(line, changes.get(keyOf(line))));
  for (const line of linesWith(closed, recorded, earlier))
    changes.set(keyOf(line), sumOf(negated(line), changes.get(keyOf(line))));

  // Arrears change how much of its energy a home has used itself, so its new position replaces the previous one.
  const energiesWith = (late: readonly LatePosition[], sign: bigint) =>
    positionsWith(recorded, late)
      .filter(({ member }) => arrived.has(member))
      .map(({ member, generated, consumed }) => ({
        member,
        generated: wh(sign * generated),
        consumed: wh(sign * consumed),
      }));

  return {
    changes: [...changes.values()]
      .filter(isChange)
      .map((line) => ({ ...line, cause: arrived.has(line.member) ? "own-reading" : "neighbour-reading" })),
    energies: [...energiesWith(earlier, -1n), ...energiesWith(traded, 1n)],
  };
}

/** Returns a line with its energy and amounts reversed. */
export function negated<Line extends Omit<StatementLine, "ref" | "booked">>(line: Line): Line {
  const reversed = {
    ...line,
    received: wh(-line.received),
    given: wh(-line.given),
    fuels: line.fuels.map(([fuel, amount]) => [fuel, wh(-amount)] as const),
    amount: microCoins(-line.amount),
    fee: microCoins(-line.fee),
    carbon: microCoins(-line.carbon),
  };
  return Object.assign(
    reversed,
    optionalAmounts((name) => line[name] && -line[name]),
  );
}

/** Returns every home's lines of an interval in which the late positions trade too. */
function linesWith(
  closed: ClosedInterval,
  recorded: SettledInterval,
  late: readonly LatePosition[],
): readonly MemberLine[] {
  const { interval, readings, outcome, settlement } = recorded;
  const { context, state, policy } = termsAt(closed, interval);
  const { byId } = context.roster;

  const sources = new Map(timelySources(closed, recorded));
  for (const { member, fuels } of late) {
    const generated = joinedFuels([sources.get(member)?.generated ?? [], fuels]);
    sources.set(member, { area: byId.get(member)?.area ?? "", generated });
  }

  // The punctual homes keep the eligibility that the block records. It concerns only a home that still has a deficit.
  const positions = positionsWith(recorded, late);
  const limited = new Set([
    ...(settlement?.ineligible ?? []),
    ...late.filter((one) => one.isIneligible).map(({ member }) => member),
  ]);
  const energy = {
    readings,
    positions,
    missing: outcome.missing.filter(({ member }) => !late.some((one) => one.member === member)),
    sources,
    ineligible: positions.flatMap(({ member, position }) =>
      position < 0n && limited.has(member) ? [member] : [],
    ),
  };

  const again = late.length === 0 ? null : tradeAndPrice(context, state, policy, energy);
  const result: TradedPart =
    again === null
      ? { interval, outcome, settlement }
      : { interval, outcome: again.traded.outcome, settlement: again.settlement };
  const lines = marketLines(state.height, result, new Set(byId.keys()), () => policy?.supplierFuel ?? null);
  return lines.map((line) => Object.assign(line, { member: memberOfLine(result, line) }));
}

/** Returns each home's position, which is the sum of its timely and its late energy. */
function positionsWith(
  { outcome }: SettledInterval,
  late: readonly LatePosition[],
): readonly MemberPosition[] {
  const positions = new Map(outcome.positions.map((position) => [position.member, position]));
  for (const { member, ...added } of late) {
    const { generated = 0n, consumed = 0n } = positions.get(member) ?? {};
    const sum = { generated: wh(generated + added.generated), consumed: wh(consumed + added.consumed) };
    positions.set(member, positionOf({ member, ...sum }));
  }
  return [...positions.values()];
}

function timelySources({ context }: ClosedInterval, { readings, adjustments = [] }: SettledInterval) {
  return readings.flatMap(({ reading: { member, content } }): [MemberId, Source][] => {
    const enrolled = context.roster.byId.get(member);
    if (enrolled === undefined || content.kind !== "measured") return [];
    const isAdjusted = adjustments.some((adjustment) => adjustment.member === member);
    return [[member, { area: enrolled.area, generated: generatedByFuel(enrolled, content, isAdjusted) }]];
  });
}

function memberOfLine({ outcome }: TradedPart, { kind, ref }: StatementLine): MemberId {
  const trade = outcome.trades[ref.place];
  const member =
    kind === "bought" ? trade?.to : kind === "sold" ? trade?.from : outcome.residuals[ref.place]?.member;
  if (member === undefined) throw new RangeError("a line has no trade or residual");
  return member;
}

function sumOf(line: MemberLine, other: MemberLine | undefined): MemberLine {
  if (other === undefined) return line;
  const fuels = new Map(other.fuels);
  for (const [fuel, amount] of line.fuels) fuels.set(fuel, wh((fuels.get(fuel) ?? 0n) + amount));
  const sum = {
    ...line,
    received: wh(line.received + other.received),
    given: wh(line.given + other.given),
    fuels: [...fuels].filter(([, amount]) => amount !== 0n),
    amount: microCoins(line.amount + other.amount),
    fee: microCoins(line.fee + other.fee),
    carbon: microCoins(line.carbon + other.carbon),
  };
  return Object.assign(
    sum,
    optionalAmounts((name) => (line[name] === undefined ? undefined : line[name] + (other[name] ?? 0n))),
  );
}

function optionalAmounts(amountOf: (name: (typeof OPTIONAL_AMOUNTS)[number]) => bigint | undefined) {
  const amounts: Partial<Record<(typeof OPTIONAL_AMOUNTS)[number], MicroCoins>> = {};
  for (const name of OPTIONAL_AMOUNTS) {
    const amount = amountOf(name);
    if (amount !== undefined) amounts[name] = microCoins(amount);
  }
  return amounts;
}

function isChange({ received, given, amount, fee, carbon, fuels }: StatementLine): boolean {
  return fuels.length > 0 || [received, given, amount, fee, carbon].some((figure) => figure !== 0n);
}
