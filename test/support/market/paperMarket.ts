/** Inputs for tests that call one rule of the market directly. They are of interval 12, whose tie order is A, B, C, D. */

import type { Delivery } from "../../../agent/core/grid/delivery.ts";
import type { DeviceAction, Dispatch, StandingOffer } from "../../../agent/core/grid/deviceOffer.ts";
import type { MixOrder } from "../../../agent/core/grid/mix.ts";
import type { FeedInPeriod } from "../../../agent/core/grid/periods.ts";
import type { PlanInput } from "../../../agent/core/grid/plan.ts";
import type { BalanceInput } from "../../../agent/core/market/balance.ts";
import { type Bid, type BidSide, NO_PREFERENCE } from "../../../agent/core/market/bid.ts";
import type { ConsumptionOrder, GenerationOrder } from "../../../agent/core/market/curtail.ts";
import { positionOf } from "../../../agent/core/market/position.ts";
import {
  type FuelAmounts,
  fuelAmountsOf,
  PROVENANCES,
  type Provenance,
} from "../../../agent/core/market/provenance.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import { A, B, C, D, inWh, perKwh } from "./plainFigures.ts";

/** Returns the input of an islanded street under protocol version 4. `nets` has the positions of A, B, … in Wh. */
export function balanceInput(nets: readonly number[], changes: Partial<BalanceInput> = {}): BalanceInput {
  const tieOrder = [A, B, C, D].slice(0, nets.length);
  return {
    interval: intervalIndex(12),
    positions: nets.map((net, index) =>
      positionOf({
        member: tieOrder[index]!,
        generated: inWh(Math.max(net, 0)),
        consumed: inWh(Math.max(-net, 0)),
      }),
    ),
    missing: [],
    tieOrder,
    mode: "islanded",
    standingOrders: [],
    feedInLimit: null,
    ineligible: new Set(),
    ...changes,
  };
}

export function bidOf(side: BidSide, changes: Partial<Bid> = {}): Bid {
  return {
    side,
    limit: perKwh(400_000),
    cap: inWh(99),
    from: intervalIndex(0),
    to: null,
    wish: NO_PREFERENCE,
    ...changes,
  };
}

/** Returns a curtailment order for consumption. */
export function drawing(member: MemberId, max: number, wanted: number, interval = 12): ConsumptionOrder {
  return {
    kind: "consumption",
    member,
    interval: intervalIndex(interval),
    maxDeficit: inWh(max),
    wanted: inWh(wanted),
  };
}

/** Returns a curtailment order for generation. */
export function feeding(member: MemberId, max: number, wanted: number, interval = 12): GenerationOrder {
  return {
    kind: "generation",
    member,
    interval: intervalIndex(interval),
    maxExcess: inWh(max),
    wanted: inWh(wanted),
  };
}

/** Returns a dispatch. A generator runs on diesel. */
export function dispatchOf(member: MemberId, action: DeviceAction, amount: number, called = 0): Dispatch {
  return {
    member,
    action,
    fuel: action === "run" ? "diesel" : "battery",
    wh: inWh(amount),
    called: inWh(called),
  };
}

export function offerOf(
  member: MemberId,
  action: DeviceAction,
  amount: number,
  price: number,
  changes: Partial<StandingOffer> = {},
): StandingOffer {
  const { called: _called, ...device } = dispatchOf(member, action, amount);
  return { ...device, price: perKwh(price), total: null, from: intervalIndex(0), to: null, ...changes };
}

export function delivered(
  dispatch: Dispatch,
  amount: number | bigint = dispatch.wh,
  result: Delivery["result"] = "kept",
): Delivery {
  return { ...dispatch, delivered: inWh(amount), result };
}

/** Returns a feed-in request for the intervals 12 to 14. */
export function callOf(amount: number, price: number): FeedInPeriod {
  return { from: intervalIndex(12), to: intervalIndex(15), wh: inWh(amount), price: perKwh(price) };
}

export function fuelsOf(amounts: Partial<Record<Provenance, number>>): FuelAmounts {
  return fuelAmountsOf((fuel) => BigInt(amounts[fuel] ?? 0));
}

/** Returns a plan's input without devices, at a going price of 200. `fuels` has what A, B, … generated. */
export function planInput(
  input: BalanceInput,
  changes: Partial<PlanInput> = {},
  fuels: readonly FuelAmounts[] = [],
): PlanInput {
  const metered = new Map(
    input.positions.map((one, index) => [
      one.member,
      { ...one, fuels: fuels[index] ?? [], resolutionMilliWh: 0 },
    ]),
  );
  return { input, metered, deliveries: [], mix: null, offers: [], call: null, goingPrice: 200n, ...changes };
}

/** Returns a mix that wants these fuels first, and in which only the first is behind its target. */
export function mixWanting(...first: Provenance[]): MixOrder {
  return { fuels: [...new Set([...first, ...PROVENANCES])], behind: new Set(first.slice(0, 1)) };
}
