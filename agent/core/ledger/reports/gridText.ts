/** Describes grid instructions, offers, source restrictions and dispatch plans for people. */
import { toHex } from "../../bytes.ts";
import { type DeviceOffer, type Dispatch, suppliesEnergy } from "../../grid/deviceOffer.ts";
import type { GridRequest } from "../../grid/gridRequest.ts";
import type { Plan } from "../../grid/gridState.ts";
import type { Instruction } from "../../grid/instruction.ts";
import type { GridPeriod } from "../../grid/periods.ts";
import { namesNothing, type Restriction } from "../../grid/restriction.ts";
import { type Currency, coinsWithUnit } from "../../market/coins.ts";
import type { MemberId } from "../../membership/address.ts";

/** Describes the content of a `grid` transaction in one line. */
export function gridRequestText(request: GridRequest, currency: Currency): string {
  switch (request.kind) {
    case "word":
      return instructionText(request.signed.word);
    case "offer":
      return offerText({ ...request.offer, leastWh: request.offer.least }, currency);
    case "condition":
      return restrictionText(request.condition);
    default:
      return request satisfies never;
  }
}

/** Names a device's action, such as `discharge` or `run on biogas`. */
export function actionText({ action, fuel }: Pick<DeviceOffer, "action" | "fuel">): string {
  return action === "run" ? `run on ${fuel}` : action;
}

/** Describes a source restriction in one line. */
export function restrictionText(restriction: Restriction): string {
  if (namesNothing(restriction)) return "source restriction withdrawn";
  const { fuels, area } = restriction;
  return `buys from neighbours only ${fuels.join(" and ") || "energy"}${area === null ? "" : ` from ${area}`}`;
}

/** Describes a grid instruction in one line. */
export function instructionText(instruction: Instruction): string {
  switch (instruction.kind) {
    case "supplier":
      return `the Regulator registers the supplier's key ${toHex(instruction.key)}`;
    case "supply":
      return `the supplier announces its tariff and a deficit of ${sumText(instruction.spans, ({ deficit }) => deficit)}`;
    case "call":
      return `the Regulator requests a feed-in of ${sumText(instruction.spans, ({ wh }) => wh)}`;
    default:
      return instruction satisfies never;
  }
}

/** Returns the dispatch plan of an interval with member names and plain numbers. */
export function planFigures(
  { promised, dispatches }: Plan,
  interval: number,
  nameOf: (id: MemberId) => string,
) {
  return {
    interval,
    promisedWh: promised === null ? null : Number(promised),
    dispatches: dispatches.map((one) => dispatchFigures(one, nameOf)),
  };
}

/** Returns a dispatch with the member's name and plain numbers. */
export function dispatchFigures(
  { member, action, fuel, wh, called }: Dispatch,
  nameOf: (id: MemberId) => string,
) {
  return { member: nameOf(member), action, fuel, wh: Number(wh), calledWh: Number(called) };
}

/** Describes an offer from the ledger or the API in one line. */
export function offerText(
  offer: Pick<DeviceOffer, "action" | "fuel"> & {
    readonly wh: bigint | number;
    readonly leastWh?: bigint | number | undefined;
    readonly price: bigint | string;
  },
  currency: Currency,
): string {
  if (Number(offer.wh) === 0) return `offer to ${actionText(offer)} withdrawn`;
  const price = `${coinsWithUnit(offer.price, currency)} per kWh or ${suppliesEnergy(offer) ? "more" : "less"}`;
  const from = Number(offer.leastWh ?? 0) === 0 ? "" : `from ${offer.leastWh} `;
  return `offer to ${actionText(offer)} ${from}up to ${offer.wh} Wh per interval at ${price}`;
}

function sumText<Some extends GridPeriod>(periods: readonly Some[], whOf: (period: Some) => bigint): string {
  const sum = (each: (period: Some) => bigint) =>
    periods.reduce((all, period) => all + each(period) * BigInt(period.to - period.from), 0n);
  return `${sum(whOf)} Wh over ${sum(() => 1n)} intervals`;
}
