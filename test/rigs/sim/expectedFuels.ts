/**
 * Computes the fuels of each excess and each trade in an interval. A simulated home has generators of one fuel. From
 * protocol version 5 on, it may also export energy that they did not count, whose fuel is undeclared.
 */
import type { SettledInterval } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { EnrolmentBody } from "../../../agent/core/membership/enrolment.ts";
import { sharesStepByStep, sum } from "../../support/market/largestRemainder.ts";
import { expectedAdvance, expectedUnmetered } from "./expectedReading.ts";

/** The positive Wh of each fuel, with undeclared energy last. */
export type Fuels = readonly (readonly [fuel: string, wh: bigint])[];

type Enrolled = Pick<EnrolmentBody, "meters">;
type Interval = Pick<SettledInterval, "readings" | "outcome" | "settlement">;

/** Returns the fuel of a household's generators. */
export function fuelOf({ meters }: Enrolled): string {
  return meters.find(({ role }) => role === "generation")?.fuel ?? "undeclared";
}

/** Returns the fuels of a member's excess in an interval, or none if it has no excess. */
export function excessFuels({ readings, outcome }: Interval, member: MemberId, enrolled: Enrolled): Fuels {
  const excess = outcome.positions.find((one) => one.member === member)?.position ?? 0n;
  const content = readings.find(({ reading }) => reading.member === member)?.reading.content;
  if (excess <= 0n || content?.kind !== "measured") return [];
  const roles = enrolled.meters.map(({ role }) => role);
  const unmetered = expectedUnmetered(content, roles);
  if (unmetered === 0n) return [[fuelOf(enrolled), excess]];
  return partOf(excess, [
    [fuelOf(enrolled), expectedAdvance(content.meters, roles, "generation")],
    ["undeclared", unmetered],
  ]);
}

/**
 * Returns the fuels of each trade. A buyer's restriction may choose among a seller's fuels, so the block's choice is
 * accepted as long as the seller has that much left. Otherwise a trade takes its share of each fuel.
 */
export function tradeFuels(settled: Interval, enrolledOf: (member: MemberId) => Enrolled): readonly Fuels[] {
  const open = new Map<MemberId, Fuels>();
  return settled.outcome.trades.map(({ from, wh }, index) => {
    const left = open.get(from) ?? excessFuels(settled, from, enrolledOf(from));
    const chosen = settled.settlement?.trades[index]?.fuels ?? [];
    const isPossible =
      sum(chosen.map(([, part]) => part)) === wh && chosen.every(([fuel, part]) => part <= whOf(left, fuel));
    const taken = isPossible ? chosen : partOf(wh, left);
    open.set(
      from,
      left.map(([fuel, part]) => [fuel, part - whOf(taken, fuel)]),
    );
    return taken;
  });
}

function partOf(total: bigint, fuels: Fuels): Fuels {
  const shares = sharesStepByStep(
    total,
    fuels.map(([, amount], rank) => ({ amount, rank })),
  );
  return fuels.map(([fuel], at) => [fuel, shares[at]!] as const).filter(([, wh]) => wh > 0n);
}

function whOf(fuels: Fuels, fuel: string): bigint {
  return fuels.find(([one]) => one === fuel)?.[1] ?? 0n;
}
