/** Checks a street against its true flows and its prices alone. Nothing in this folder imports the product. */
import { checkDevices } from "./deviceChecks.ts";
import { checkBookedEnergy, checkPaidEnergy, checkTimeliness, type Party } from "./energyChecks.ts";
import { checkFeedIn } from "./feedInChecks.ts";
import { checkBalance, checkLateMoney, checkTimelyMoney } from "./moneyChecks.ts";
import type { Finding, ObservedStreet, Violation } from "./observations.ts";

export function violationsOf(street: ObservedStreet): Violation[] {
  return [...checkHomes(street), ...checkIntervals(street), ...checkFeedIn(street)]
    .filter(({ at }) => at >= street.checkedFrom)
    .map(({ check, detail }) => ({ check, detail }));
}

function* checkHomes(street: ObservedStreet): Generator<Finding> {
  for (const home of street.homes) {
    yield* checkBookedEnergy(street, home);
    for (const booking of home.bookings)
      if (booking.kind === "late") yield* checkLateMoney(street, home, booking);
    yield* checkTimeliness(street, home);
    yield* checkBalance(street, home);
    yield* checkDevices(street, home);
  }
}

function* checkIntervals(street: ObservedStreet): Generator<Finding> {
  const byInterval = Array.from({ length: street.intervals }, (): Party[] => []);
  for (const home of street.homes)
    for (const booking of home.bookings)
      if (booking.kind === "timely") byInterval[booking.from]?.push({ home, booking });
  for (const [at, parties] of byInterval.entries()) {
    yield* checkPaidEnergy(street, at, parties);
    yield* checkTimelyMoney(street, at, parties);
  }
}
