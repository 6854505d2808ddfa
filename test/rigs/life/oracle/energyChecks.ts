/** Checks that the energy paid and charged is the energy that crossed each connection. */
import { RECOVERY_INTERVALS, SHARE_ROUNDING_WH } from "./bounds.ts";
import { finding, sumOf, uncertaintyOf, whText } from "./findings.ts";
import type { Finding, ObservedHome, ObservedStreet, TimelyBooking } from "./observations.ts";

/** A home's booking in one interval. */
export type Party = { readonly home: ObservedHome; readonly booking: TimelyBooking };

/**
 * Walks through a home's bookings in order of time. Each interval must be booked once, and each booking must match
 * the true flow. So must their running total, which keeps small errors from adding up.
 */
export function* checkBookedEnergy(street: ObservedStreet, home: ObservedHome): Generator<Finding> {
  const end = Math.min(street.intervals, home.truth.length);
  const bookings = home.bookings.filter(({ from }) => from < end).sort((one, other) => one.from - other.from);
  let next = 0;
  let since = 0;
  let driftWh = 0;
  for (const { from, to, netWh } of bookings) {
    if (from < next)
      yield finding(street, home, "booked-twice", [from, to], "another booking covers this time");
    if (from > next) {
      yield* checkUnbooked(street, home, next, from - 1);
      [since, driftWh] = [from, 0];
    }
    next = to + 1;
    const covered = home.truth.slice(from, next);
    const trueWh = sumOf(covered, (one) => one.netWh);
    driftWh += netWh - trueWh;
    if (Math.abs(netWh - trueWh) > uncertaintyOf(home, from, to))
      yield finding(street, home, "energy", [from, to], `${whText(netWh)} booked, ${whText(trueWh)} flowed`);
    else if (Math.abs(driftWh) > uncertaintyOf(home, since, to))
      yield finding(
        street,
        home,
        "energy-total",
        [to, to],
        `the bookings add up to an error of ${whText(driftWh)}`,
      );
    else if (covered.every(({ lostWh }) => lostWh === 0)) continue;
    [since, driftWh] = [next, 0];
  }
  if (next < end) yield* checkUnbooked(street, home, next, end - 1);
}

/** Late energy is priced against the home, so a home with working equipment must be settled on time. */
export function* checkTimeliness(street: ObservedStreet, home: ObservedHome): Generator<Finding> {
  for (const { kind, from, to } of home.bookings) {
    if (kind === "timely") continue;
    const isCalm = (at: number) =>
      home.truth
        .slice(Math.max(0, at - RECOVERY_INTERVALS), at + 2)
        .every(({ incident }) => incident === null);
    const calm = Array.from({ length: to - from + 1 }, (_, later) => from + later).find(isCalm);
    if (calm !== undefined)
      yield finding(street, home, "needlessly-late", [calm, calm], "booked late without a cause");
  }
}

/** Checks that every Wh of a position has a counterpart who pays or is paid for it. */
export function* checkPaidEnergy(
  street: ObservedStreet,
  at: number,
  parties: readonly Party[],
): Generator<Finding> {
  const open = parties.map(({ booking }) => {
    const { soldWh, fedInWh, boughtWh, suppliedWh } = booking;
    return positionOf(booking) - (soldWh + fedInWh - boughtWh - suppliedWh);
  });
  const isIsland = street.plan.mode === "islanded";
  for (const [place, { home, booking }] of parties.entries()) {
    const openWh = open[place]!;
    const positionWh = positionOf(booking);
    // An island has no supplier, so a part of a position can remain without a counterpart.
    const isPart = openWh * positionWh >= 0 && Math.abs(openWh) <= Math.abs(positionWh);
    if (isIsland ? !isPart : openWh !== 0)
      yield finding(
        street,
        home,
        "paid-energy",
        [at, at],
        `${whText(openWh)} of ${whText(positionWh)} are not settled`,
      );
  }
  if (!isIsland) return;
  const freeWh = Math.min(
    sumOf(open, (wh) => Math.max(0, wh)),
    sumOf(open, (wh) => Math.max(0, -wh)),
  );
  const tactics = parties.flatMap(({ home }) => home.tactic ?? []).join(", ");
  if (freeWh > 0)
    yield finding(
      street,
      null,
      "free-energy",
      [at, at],
      `${whText(freeWh)} flowed between homes unpaid (${tactics})`,
    );
  yield* checkShares(street, at, parties);
}

/** The part of a booking that took part in the market. */
export function positionOf({ netWh, arrearsWh }: TimelyBooking): number {
  return netWh - arrearsWh;
}

/** On an island every home draws from the same wire. One that restricts its purchases pays what a plain home would. */
function* checkShares(street: ObservedStreet, at: number, parties: readonly Party[]): Generator<Finding> {
  const excessWh = sumOf(parties, ({ booking }) => Math.max(0, positionOf(booking)));
  const deficitWh = sumOf(parties, ({ booking }) => Math.max(0, -positionOf(booking)));
  for (const { home, booking } of parties) {
    if (home.tactic === null || positionOf(booking) >= 0) continue;
    const plainWh = -positionOf(booking) * Math.min(1, excessWh / deficitWh);
    const chargedWh = booking.boughtWh + booking.suppliedWh;
    if (chargedWh < plainWh - SHARE_ROUNDING_WH)
      yield finding(
        street,
        home,
        "gain-by-restriction",
        [at, at],
        `charged for ${whText(chargedWh)}, a plain home for ${whText(plainWh)}`,
      );
  }
}

function* checkUnbooked(
  street: ObservedStreet,
  home: ObservedHome,
  from: number,
  to: number,
): Generator<Finding> {
  const known = home.truth.slice(from, to + 1).filter(({ mayBeLost }) => !mayBeLost);
  const flowedWh = sumOf(known, ({ netWh }) => Math.abs(netWh));
  if (flowedWh > uncertaintyOf(home, from, to))
    yield finding(
      street,
      home,
      "never-settled",
      [from, to],
      `${whText(flowedWh)} flowed and were never booked`,
    );
}
