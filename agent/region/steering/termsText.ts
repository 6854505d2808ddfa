/** Describes the terms of a deployment for people. */

import { shortCoins } from "../../core/market/coins.ts";
import { kwhText } from "../../core/units.ts";
import type { LocalTime } from "../../input/localTime.ts";
import type { DeploymentTerms, EnergyTerms } from "./api.ts";

export function termsText(terms: DeploymentTerms, time: LocalTime, currency: string): string {
  const energy = ({ energyWh, from, to }: EnergyTerms) =>
    `${kwhText(energyWh)} kWh from ${localText(time, Date.parse(from))} to ${localText(time, Date.parse(to))}`;
  const price = (label: string, micro: string | null) =>
    micro === null ? "" : `${label} ${shortCoins(micro)} ${currency}/kWh`;
  switch (terms.kind) {
    case "prices":
      return `prices ${terms.options}`;
    case "supplier-key":
      return `supplier's key ${terms.key}`;
    case "deficit":
      return `deficit of ${energy(terms)}${price(", sells at", terms.sellsMicroPerKwh)}${price(", buys at", terms.buysMicroPerKwh)}`;
    case "feed-in":
      return `feed-in of ${energy(terms)}${price(" at", terms.priceMicroPerKwh)}`;
    default:
      return terms satisfies never;
  }
}

/** Formats a time, with seconds only if there are any. */
export function localText(time: LocalTime, atMs: number): string {
  return time.textOf(atMs).replace(/:00$/, "");
}
