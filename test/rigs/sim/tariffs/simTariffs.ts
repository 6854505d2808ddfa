/** Submits policies with tariffs, and valid and invalid series of market prices, in mode "tariffs". */

import type { PriceSeries } from "../../../../agent/core/market/priceSeries.ts";
import type { MemberId } from "../../../../agent/core/membership/address.ts";
import { AFTER_ENDS, type Policy } from "../../../../agent/core/membership/policy.ts";
import type { PolicyTariff, PriceFormula } from "../../../../agent/core/membership/tariff.ts";
import { intervalIndex, pricePerKwh } from "../../../../agent/core/units.ts";
import { simTransaction } from "../censorship.ts";
import { type Draw, drawFor } from "../draw.ts";
import { drawnPolicy } from "../simPolicy.ts";
import { submitAsAdmin } from "../submitAsAdmin.ts";
import type { World } from "../world.ts";
import { localMinuteOfWeek } from "./expectedTariff.ts";

/** The checker does not model the limit of 16 policies, so a run stays well below it. */
const MOST_POLICIES = 6;
const DAY_MS = 86_400_000;

/** Schedules the submissions. Call it before the run begins. */
export function startTariffWishes(world: World): void {
  const { scenario, street, gateways } = world;
  const draw = drawFor(scenario.seed, "tariff wishes");
  const members = street.members.map(({ id }) => id);
  const deploy = () => {
    world.after(draw.within(0.5, 3) * scenario.intervalMs, deploy);
    const gateway = draw.one(gateways);
    if (!gateway.isAdmitted) return;
    const { policies, nextInterval } = gateway.life.ledger.state;
    const version = 1 + Math.max(0, ...policies.map(({ policy }) => policy.version));
    if (version > MOST_POLICIES) return;
    const from = nextInterval + draw.integer(3, 5);
    const plain = drawnPolicy(draw, members, version, from, from + draw.one([2, 4, 40]));
    const policy = draw.chance(0.1) ? plain : withTariff(plain, draw, members, scenario.intervalMs);
    submitAsAdmin(street, gateway, () => ({ kind: "policy", signed: street.signPolicy(policy) }));
  };
  const publish = () => {
    world.after(draw.within(0.1, 0.5) * scenario.intervalMs, publish);
    const gateway = draw.one(gateways);
    if (!gateway.isAdmitted) return;
    const series = drawnSeries(draw, gateway.life.ledger.state.nextInterval, scenario.intervalMs);
    gateway.submit((sequence) => simTransaction(gateway, sequence, { kind: "prices", series }));
  };
  deploy();
  publish();
}

/** Turns the price steps into weekly prices that change within the next few intervals, as the clocks do. */
function withTariff(plain: Policy, draw: Draw, members: readonly MemberId[], intervalMs: number): Policy {
  const step = Math.ceil(intervalMs / 60_000);
  const minutes = draw.one([0, 60, -210]);
  const first = localMinuteOfWeek(plain.from * intervalMs, minutes);
  const formula = (): PriceFormula | null =>
    draw.one([
      null,
      { permille: draw.integer(0, 2_000), markup: pricePerKwh(BigInt(draw.integer(-999, 99_999))) },
      { permille: 1_000, markup: pricePerKwh(0n) },
    ]);
  const tariff: PolicyTariff = {
    currency: "EUR",
    supplierPaidBy: draw.one(["homes", "street"]),
    timeZone: "UTC",
    offsets: [
      { from: plain.from, minutes },
      { from: intervalIndex(plain.from + draw.integer(1, 4)), minutes: minutes + draw.one([-2, 2]) * step },
    ],
    week: plain.prices.map(({ from: _, ...prices }, k) => ({
      ...prices,
      minute: k === 0 ? 0 : first + k * step,
    })),
    mix: [],
    dated: {
      publisher: draw.one(members.slice(0, 2)),
      zone: null,
      trade: formula(),
      supplierSells: formula(),
      supplierBuys: formula(),
    },
  };
  if (draw.chance(0.2)) return { ...plain, tariff: { ...tariff, week: [], dated: null } };
  return { ...plain, ...draw.one([{}, { afterEnd: draw.one(AFTER_ENDS) }]), prices: [], tariff };
}

/** Draws a series that may start too early or end too late. Its prices can lie beyond every floor and cap. */
function drawnSeries(draw: Draw, nextInterval: number, intervalMs: number): PriceSeries {
  return {
    from: intervalIndex(nextInterval + draw.integer(2, 5)),
    step: draw.one([1, 1, 1, 2, DAY_MS / intervalMs]),
    prices: Array.from({ length: draw.integer(1, 5) }, () =>
      pricePerKwh(BigInt(draw.integer(-100_000, 500_000))),
    ),
  };
}
