/** Checks that money is what the prices allow for the energy, and that being late never pays. */
import { INTERVALS_PER_HOUR, intervalOf } from "../plan/calendar.ts";
import { AUCTION, CALL_PRICE, CARBON, FEE, pricesAt } from "../plan/prices.ts";
import { NETTING_INTERVALS, ROUNDING_MICRO_COINS } from "./bounds.ts";
import { type Party, positionOf } from "./energyChecks.ts";
import { coinsText, finding, sumOf, uncertaintyOf, whText } from "./findings.ts";
import type {
  Finding,
  LateBooking,
  ObservedHome,
  ObservedStreet,
  TimelyBooking,
  TrueInterval,
} from "./observations.ts";

/** Returns the Wh that a feed-in request asks for in an interval, or 0 without a request. */
export function calledWh({ plan, firstInterval }: ObservedStreet, at: number): number {
  const call = plan.calls.find(({ atHour, hours }) => {
    const passed = firstInterval + at - intervalOf(atHour);
    return passed >= 0 && passed < hours * INTERVALS_PER_HOUR;
  });
  return call?.wh ?? 0;
}

export function* checkTimelyMoney(
  street: ObservedStreet,
  at: number,
  parties: readonly Party[],
): Generator<Finding> {
  const { trade } = pricesAt(street.firstInterval + at);
  const found = street.tradePrices.get(at);
  const bounded = found === undefined ? null : Math.min(AUCTION.cap, Math.max(AUCTION.floor, found));
  const price = street.plan.pricing === "auction" ? bounded : trade;
  for (const { home, booking } of parties) {
    const { money, arrearsWh, arrearsMoney } = booking;
    const { least, most } = moneyDue(street, booking, price);
    if (money > most + ROUNDING_MICRO_COINS || money < least - ROUNDING_MICRO_COINS)
      yield finding(street, home, "money", [at, at], `${coinsText(money)} booked, ${coinsText(most)} due`);
    if (arrearsMoney > (arrearsWh * worstPrices(street, at).earned) / 1_000 + ROUNDING_MICRO_COINS)
      yield finding(
        street,
        home,
        "gain-by-silence",
        [at, at],
        `${coinsText(arrearsMoney)} for ${whText(arrearsWh)} of arrears`,
      );
  }
  yield* checkRewards(street, at, parties, price ?? AUCTION.floor);
}

/** A late booking must be no better than the worst outcome on time, and no worse than the worst prices of its span. */
export function* checkLateMoney(
  street: ObservedStreet,
  home: ObservedHome,
  booking: LateBooking,
): Generator<Finding> {
  const { from, to, money } = booking;
  const covered = home.truth
    .slice(from, to + 1)
    .map((flow, later) => ({ ...flow, ...worstPrices(street, from + later) }));
  if (covered.length === 0) return;
  const dearest = covered.reduce((most, { paid }) => Math.max(most, paid), 0);
  // Generation that a silent inverter reports late may be priced over earlier intervals too.
  const cheapest = Math.min(AUCTION.floor, ...covered.map(({ earned }) => earned));
  const spread = dearest - cheapest;
  const tolerance = (uncertaintyOf(home, from, to) * spread) / 1_000 + ROUNDING_MICRO_COINS;
  const onTime = sumOf(covered, ({ netWh, earned, paid }) => netWh * (netWh > 0 ? earned : paid)) / 1_000;
  const netting = (nettedWh(home, booking) * spread) / 1_000;
  if (money > onTime + netting + tolerance)
    yield finding(
      street,
      home,
      "gain-by-silence",
      [from, to],
      `${coinsText(money)} late, ${coinsText(onTime)} at worst on time`,
    );
  const least = sumOf(covered, ({ inWh, outWh }) => outWh * cheapest - inWh * dearest) / 1_000;
  if (money < least - tolerance)
    yield finding(
      street,
      home,
      "late-overcharge",
      [from, to],
      `${coinsText(money)} booked, at worst ${coinsText(least)} due`,
    );
}

/** No money may reach or leave an account except through the bookings that the other checks have seen. */
export function* checkBalance(street: ObservedStreet, home: ObservedHome): Generator<Finding> {
  const booked = sumOf(
    home.bookings,
    (one) => one.money + (one.kind === "timely" ? one.arrearsMoney + one.reward : 0),
  );
  const last = street.intervals - 1;
  if (booked !== home.balance)
    yield finding(
      street,
      home,
      "balance",
      [last, last],
      `the account holds ${coinsText(home.balance)}, the bookings give ${coinsText(booked)}`,
    );
}

/** `price` is the price between neighbours, or null if an auction found none. */
function moneyDue(
  { plan, firstInterval }: ObservedStreet,
  booking: TimelyBooking,
  price: number | null,
): { least: number; most: number } {
  const { supplierSells, supplierBuys } = pricesAt(firstInterval + booking.from);
  const { soldWh, boughtWh, fedInWh, suppliedWh } = booking;
  // An island has no supplier. What a home draws there costs the same whether or not a neighbour's meter shows it.
  const [fromStreetWh, fromSupplierWh] =
    plan.mode === "islanded" ? [boughtWh + suppliedWh, 0] : [boughtWh, suppliedWh];
  const fixed =
    fedInWh * supplierBuys - fromSupplierWh * (supplierSells + CARBON.perKwh) - fromStreetWh * FEE;
  const traded = [price ?? AUCTION.floor, price ?? AUCTION.cap].map((one) => (soldWh - fromStreetWh) * one);
  // A neighbour's energy carries the carbon premium only as far as it came from a generator.
  return {
    least: (fixed + Math.min(...traded) - fromStreetWh * CARBON.perKwh) / 1_000,
    most: (fixed + Math.max(...traded)) / 1_000,
  };
}

function* checkRewards(
  street: ObservedStreet,
  at: number,
  parties: readonly Party[],
  price: number,
): Generator<Finding> {
  const rewardedWh = sumOf(parties, ({ booking }) => booking.rewardedWh);
  if (rewardedWh > calledWh(street, at))
    yield finding(
      street,
      null,
      "reward",
      [at, at],
      `${whText(rewardedWh)} rewarded, ${whText(calledWh(street, at))} called for`,
    );
  const { supplierBuys } = pricesAt(street.firstInterval + at);
  for (const { home, booking } of parties) {
    if (booking.reward === 0) continue;
    // The reward is largest if it goes to those Wh for which the market paid least.
    const [cheapWh, low, high] =
      supplierBuys <= price ? [booking.fedInWh, supplierBuys, price] : [booking.soldWh, price, supplierBuys];
    const atLowWh = Math.min(booking.rewardedWh, cheapWh);
    const most =
      (atLowWh * (CALL_PRICE - low) + (booking.rewardedWh - atLowWh) * (CALL_PRICE - high)) / 1_000;
    if (booking.rewardedWh > positionOf(booking) || booking.reward > most + ROUNDING_MICRO_COINS)
      yield finding(
        street,
        home,
        "reward",
        [at, at],
        `${coinsText(booking.reward)} for ${whText(booking.rewardedWh)}; the call's price leaves ${coinsText(most)}`,
      );
  }
}

/** Returns the least that a kWh can earn in an interval, and the most that it can cost. */
function worstPrices({ plan, firstInterval }: ObservedStreet, at: number): { earned: number; paid: number } {
  const { trade, supplierSells, supplierBuys } = pricesAt(firstInterval + at);
  const [low, high] = plan.pricing === "auction" ? [AUCTION.floor, AUCTION.cap] : [trade, trade];
  return {
    earned: Math.min(low, supplierBuys, plan.mode === "islanded" ? 0 : supplierBuys),
    paid: Math.max(high + FEE, supplierSells) + CARBON.perKwh,
  };
}

/**
 * Two registers cannot tell whether energy went both ways at once or in turns. A short gap may therefore be netted as
 * far as energy went both ways in the intervals on either side of it.
 */
function nettedWh(home: ObservedHome, { from, to }: LateBooking): number {
  const length = to - from + 1;
  if (length === 1 || length > NETTING_INTERVALS) return 0;
  const bothWays = (at: number, flow: TrueInterval | undefined = home.truth[at]) =>
    flow === undefined ? 0 : Math.min(flow.inWh, flow.outWh) + uncertaintyOf(home, at, at);
  const covered = home.truth.slice(from, to + 1);
  const inTurns = Math.min(
    sumOf(covered, ({ netWh }) => Math.max(0, netWh)),
    sumOf(covered, ({ netWh }) => Math.max(0, -netWh)),
  );
  return Math.min(inTurns, length * Math.min(bothWays(from - 1), bothWays(to + 1)));
}
