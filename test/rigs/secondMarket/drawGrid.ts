/**
 * Draws intervals with feed-in requests, offers, source restrictions, critical members, a split method and a target
 * mix.
 */

import {
  byDevice,
  type Device,
  type StandingOffer,
  suppliesEnergy,
} from "../../../agent/core/grid/deviceOffer.ts";
import { type GridState, NO_GRID, type StandingPlan } from "../../../agent/core/grid/gridState.ts";
import { MAX_GRID_WH } from "../../../agent/core/grid/periods.ts";
import { NO_MONEY } from "../../../agent/core/market/accounts.ts";
import { fuelAmountsOf } from "../../../agent/core/market/provenance.ts";
import { NEWEST_PROTOCOL_VERSION, SINCE } from "../../../agent/core/membership/contracts.ts";
import { FUELS } from "../../../agent/core/membership/meterRoles.ts";
import { type Policy, SPLITS } from "../../../agent/core/membership/policy.ts";
import { intervalIndex, type PricePerKwh, pricePerKwh, type Wh, wh } from "../../../agent/core/units.ts";
import { sampleOf } from "../../support/base/sampleOf.ts";
import { type Draw, drawFor } from "../sim/draw.ts";
import { type DrawnInterval, drawnInterval } from "./drawInterval.ts";
import { AREAS } from "./drawTerms.ts";
import { byId } from "./paperStreet.ts";
import { EARLIER, HEIGHT } from "./settleFirst.ts";

/** Draws amounts and prices on the scale of the interval. */
type Sized = Draw & { readonly energy: () => Wh; readonly price: () => PricePerKwh };

/** Draws `count` intervals, which are the same for the same count and seed. Every third uses protocol version 4. */
export function drawGridIntervals(count: number, seed: number): readonly DrawnInterval[] {
  return sampleOf(drawnInterval(SINCE.grid), { numRuns: count, seed }).map((drawn, index) =>
    withGrid(
      { ...drawn, edition: index % 3 === 0 ? SINCE.grid : NEWEST_PROTOCOL_VERSION },
      sized(drawFor(seed, `grid ${index}`), drawn),
    ),
  );
}

function withGrid(drawn: DrawnInterval, draw: Sized): DrawnInterval {
  const criticalShare = draw.one([0, 0, 0.2, 0.2, 1]);
  return {
    ...drawn,
    money: draw.chance(0.5) ? NO_MONEY : drawn.money,
    policies: drawn.policies.map((policy) => withMixAndSplit(policy, draw)),
    critical: drawn.members.filter(() => draw.chance(criticalShare)).map(({ id }) => id),
    grid: { ...NO_GRID, ...wordsOf(drawn, draw), ...devicesOf(drawn, draw), ...choicesOf(drawn, draw) },
  };
}

function sized(draw: Draw, { members, policies }: DrawnInterval): Sized {
  const generated = members.map(({ content }) =>
    content?.kind === "measured" ? Number(content.generated) : 0,
  );
  const mostWh = Math.min(Math.max(1, ...generated), Number(MAX_GRID_WH));
  const named = policies.flatMap(({ floor, cap, prices }) => [
    floor,
    cap,
    ...prices.flatMap((step) => [step.trade, step.supplierSells, step.supplierBuys]),
  ]);
  const prices = [0, 1, ...named.map(Number)];
  return {
    ...draw,
    energy: () => wh(BigInt(draw.integer(1, mostWh))),
    price: () =>
      pricePerKwh(
        BigInt(draw.chance(0.5) ? draw.one(prices) : draw.integer(Math.min(...prices), Math.max(...prices))),
      ),
  };
}

function withMixAndSplit(policy: Policy, draw: Draw): Policy {
  return {
    ...policy,
    mixTarget: FUELS.filter(() => draw.chance(0.6)).map((fuel) => [fuel, draw.one([0, 50, 140])]),
    ...(draw.chance(0.4) && { reachMix: true as const }),
    ...(draw.chance(0.5) && { split: draw.one(SPLITS) }),
  };
}

function wordsOf({ mode, interval }: DrawnInterval, draw: Sized): Partial<GridState> {
  if (mode === "islanded") return {};
  const spans = () =>
    [0, 2]
      .filter(() => draw.chance(0.6))
      .map((later) => ({
        from: intervalIndex(interval + later),
        to: intervalIndex(interval + later + draw.integer(1, 2)),
      }));
  const stated = () => (draw.chance(0.7) ? draw.price() : null);
  const unsigned = (price: PricePerKwh) => pricePerKwh(price < 0n ? -price : price);
  return {
    supply: spans().map((span) => ({ ...span, deficit: draw.energy(), sells: stated(), buys: stated() })),
    calls: spans().map((span) => ({ ...span, wh: draw.energy(), price: unsigned(draw.price()) })),
  };
}

function devicesOf({ members, interval, mode, edition = 1 }: DrawnInterval, draw: Sized): Partial<GridState> {
  const share = draw.one([0, 0.3, 0.8]);
  const devices = members
    .flatMap(({ id: member, meters }) =>
      FUELS.filter((fuel) => meters.some((meter) => meter.fuel === fuel)).flatMap((fuel) =>
        (fuel === "battery" ? (["discharge", "charge"] as const) : (["run"] as const)).map((action) => ({
          member,
          fuel,
          action,
        })),
      ),
    )
    .sort(byDevice);
  const some = () => devices.filter(() => draw.chance(share));
  return {
    offers: some()
      .map((device) => offerOf(device, interval, draw))
      .map((offer) =>
        edition >= SINCE.leastDispatch && draw.chance(0.5)
          ? { ...offer, least: wh(offer.wh / draw.one([1n, 2n, 5n])) }
          : offer,
      ),
    plans: [0, 1]
      .filter(() => draw.chance(0.7))
      .map((later) => planOf(some(), interval + later, mode === "grid-tied", draw)),
    misses: byId(members)
      .filter(() => draw.chance(0.2))
      .map(({ id }) => ({
        member: id,
        count: draw.integer(1, 3),
        last: intervalIndex(Math.max(0, interval - draw.one([1, 95, 96]))),
      })),
  };
}

function offerOf(device: Device, interval: number, draw: Sized): StandingOffer {
  return {
    ...device,
    wh: draw.energy(),
    total: draw.chance(0.4) ? draw.energy() : null,
    price: draw.price(),
    from: intervalIndex(interval + draw.one([0, 0, 0, 2, 3])),
    to: draw.chance(0.7) ? null : intervalIndex(interval + draw.integer(1, 4)),
  };
}

function planOf(devices: readonly Device[], at: number, mayBeCalled: boolean, draw: Sized): StandingPlan {
  const reason = draw.one(["deficit", "surplus", mayBeCalled ? "call" : "deficit"] as const);
  return {
    interval: intervalIndex(at),
    givenAt: draw.chance(0.15) ? HEIGHT : EARLIER,
    promised: reason === "call" ? draw.energy() : null,
    dispatches: devices
      .filter((device) => suppliesEnergy(device) !== (reason === "surplus"))
      .map((device) => {
        const amount = draw.energy();
        return { ...device, wh: amount, called: wh(reason === "call" ? amount / draw.one([1n, 2n]) : 0n) };
      }),
  };
}

function choicesOf({ members, policies }: DrawnInterval, draw: Sized): Partial<GridState> {
  const share = draw.one([0, 0.3, 0.3, 0.9]);
  const conditions = byId(members)
    .filter(() => draw.chance(share))
    .map(({ id }) => {
      const named = draw.some(FUELS, draw.integer(0, 4));
      const area = named.length === 0 || draw.chance(0.3) ? draw.one(AREAS) : null;
      return { member: id, fuels: FUELS.filter((fuel) => named.includes(fuel)), area };
    });
  const policyVersion = (policies[0]?.version ?? 1) + Number(draw.chance(0.1));
  const fuels = fuelAmountsOf(() => (draw.chance(0.6) ? draw.energy() : 0n));
  return { conditions, mix: draw.chance(0.9) ? { policyVersion, fuels } : null };
}
