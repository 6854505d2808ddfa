/**
 * From a settled interval to the plan of the next that can still be obeyed: what the street promises, and which
 * batteries and generators it asks.
 *
 * @source docs/dispatch.md, "Plan"
 */
import { greatest, least } from "../../integers.ts";
import type { MemberId } from "../../membership/address.ts";
import { type Wh, wh } from "../../units.ts";
import { sumOf } from "../allocation.ts";
import type { BalanceInput } from "../balance.ts";
import { amountOf } from "../provenance.ts";
import { serve, tiersOf } from "../sharing.ts";
import { rotated } from "../tieOrder.ts";
import type { Delivery, Metered } from "./delivery.ts";
import { type Device, type Dispatch, gives, isSameDevice, type StandingOffer } from "./deviceOffer.ts";
import type { Plan } from "./gridState.ts";
import { type MixOrder, placeIn } from "./mix.ts";
import type { CallSpan } from "./spans.ts";

/** What a plan follows from. */
export type PlanInput = {
  /** Of the settled interval. */
  readonly input: BalanceInput;
  readonly metered: ReadonlyMap<MemberId, Metered>;
  readonly deliveries: readonly Delivery[];
  readonly mix: MixOrder | null;
  /** That may be asked, each with the Wh that it has for the planned interval; by device. */
  readonly offers: readonly StandingOffer[];
  /** Of the planned interval. */
  readonly call: CallSpan | null;
  /** What a trade is expected to cost then, µcoin per kWh. */
  readonly goingPrice: bigint;
};

/** @param planned any @returns the plan; it promises no more than is asked, and asks no more than is offered */
export function planOf(planned: PlanInput): Plan {
  const { call } = planned;
  const expected = expectedWh(planned);
  const dispatches = dispatchesOf(planned, expected);
  const promised =
    call && wh(least(call.wh, greatest(0n, expected + addedBy(planned, dispatches.filter(gives)))));
  return { promised, dispatches };
}

/** @param planned any @param plan made of it @returns how much more energy the street will have by its devices, Wh of any sign */
export function changeBy(planned: PlanInput, { dispatches }: Plan): bigint {
  return addedBy(planned, dispatches) - deliveredWh(planned);
}

function dispatchesOf(planned: PlanInput, expected: bigint): readonly Dispatch[] {
  const offers = planned.offers.map((offer) => ({
    ...offer,
    wh: wh(greatest(0n, offer.wh - unaskedWh(planned, offer))),
  }));
  const own = forStreet({ ...planned, offers }, expected);
  const called = forCall({ ...planned, offers }, expected + sumOf(own.filter(gives)), own);
  return offers.flatMap((offer) => {
    const { member, action, fuel } = offer;
    const more = whOf(offer, own) + whOf(offer, called);
    if (more === 0n) return [];
    return [{ member, action, fuel, wh: wh(unaskedWh(planned, offer) + more), called: whOf(offer, called) }];
  });
}

function forStreet(planned: PlanInput, expected: bigint): readonly StandingOffer[] {
  const { offers, call, goingPrice, mix, input } = planned;
  const surplus = expected - (call?.wh ?? 0n);
  const charging = offers.filter((offer) => !gives(offer) && offer.price >= goingPrice);
  if (surplus > 0n) return asked(planned, charging, surplus);
  const isAnyWelcome = mix === null || call !== null || input.mode === "islanded";
  const giving = offers
    .filter((offer) => gives(offer) && offer.price <= goingPrice)
    .filter(({ action, fuel }) => isAnyWelcome || action === "discharge" || mix.behind.has(fuel));
  return asked(planned, giving, -expected);
}

/** Never more than was called for: whoever signs a call knows the most that it can cost. */
function forCall(
  planned: PlanInput,
  expected: bigint,
  taken: readonly StandingOffer[],
): readonly StandingOffer[] {
  const { offers, call } = planned;
  if (call === null) return [];
  const left = offers
    .filter((offer) => gives(offer) && offer.price <= call.price)
    .map((offer) => ({ ...offer, wh: wh(offer.wh - whOf(offer, taken)) }));
  const called = asked(planned, left, call.wh - greatest(0n, expected));
  return expected + sumOf(called) > 0n ? called : [];
}

/** One after the other, not all a little: an engine runs badly at a small part of its power. */
function asked(
  { mix, input }: PlanInput,
  offers: readonly StandingOffer[],
  total: bigint,
): readonly StandingOffer[] {
  const order = rotated(input.tieOrder, input.interval);
  const queue = tiersOf(offers, (offer) => [
    placeIn(mix, offer.fuel),
    gives(offer) ? offer.price : -offer.price,
    order.indexOf(offer.member),
  ]);
  const singly = queue.flat().map((offer) => [offer]);
  return [...serve(greatest(0n, total), singly, "pro-rata")].map(([offer, share]) => ({
    ...offer,
    wh: share,
  }));
}

function whOf(offer: StandingOffer, parts: readonly StandingOffer[]): Wh {
  return sumOf(parts.filter((part) => isSameDevice(part, offer)));
}

/** The street as it was, without what was dispatched and with what orders held back: so obeying does not undo the reason for it. */
function expectedWh(planned: PlanInput): bigint {
  const { input, metered } = planned;
  const heldBack = input.standingOrders.reduce((sum, { kind, member, wanted }) => {
    const position = metered.get(member)?.position;
    if (kind !== "consumption" || position === undefined) return sum;
    return sum + greatest(0n, wanted + least(0n, position));
  }, 0n);
  const positions = input.positions.reduce((sum, { position }) => sum + position, 0n);
  return positions - deliveredWh(planned) - heldBack;
}

/** A battery that serves its own home goes on doing so: only what it has beyond that is news to the street. */
function unaskedWh({ deliveries, metered }: PlanInput, device: Device): bigint {
  if (!gives(device) || deliveries.some((delivery) => isSameDevice(delivery, device))) return 0n;
  return amountOf(metered.get(device.member)?.fuels ?? [], device.fuel);
}

function addedBy(planned: PlanInput, dispatches: readonly Dispatch[]): bigint {
  return dispatches.reduce((sum, one) => sum + (gives(one) ? one.wh - unaskedWh(planned, one) : -one.wh), 0n);
}

function deliveredWh({ deliveries }: PlanInput): bigint {
  return deliveries.reduce((sum, one) => sum + (gives(one) ? one.delivered : -one.delivered), 0n);
}
