/** Says in English what is wrong with a street, and what its GridAdmin can do. Commands and CSV files share it. */
import { SINCE } from "../../core/membership/contracts.ts";
import { MIN_HOUSEHOLDS } from "../../core/region/blockTotals.ts";
import { REASONS } from "../steering/api.ts";
import type { MissedPrices, Problem, Street } from "./streetsApi.ts";

const CHECK_METERS = "Run `edso doctor` on the gateways of the missing homes.";
const UPGRADE = "Run `edso admin upgrade` in the street.";

/** What to do about each problem, for a list of many streets. */
export const REMEDIES: Readonly<Record<Problem, string>> = {
  forked: "Read the evidence with `edso region street fork`, and choose a branch.",
  gap: "Upload the blocks from another gateway, or run `edso region street allow-gap`.",
  stopped: "Run `edso doctor` on one of its gateways.",
  unmeasured: "Run `edso doctor` on its gateways, and check their meters.",
  "few-households": `Repair its missing meters and gateways, or wait until it has ${MIN_HOUSEHOLDS} households.`,
  "old-protocol": UPGRADE,
  "too-large": "Run `edso doctor` on its gateways, and check the units and factors of their meters.",
  "partly-measured": CHECK_METERS,
  "no-policy": "Run `edso tariff set` in the street.",
  "policy-ended": "Run `edso region prices`, or `edso tariff set` in the street.",
  lagging: "See the cause with `edso region deployments`, and run `edso region prices` again.",
  "missed-prices":
    "Remove the cause and run `edso region prices` again, or accept it with `edso region cancel`.",
  "clock-ahead": "Check the clocks of its gateways.",
  "other-currency": "Give it a policy in the region's currency.",
  "never-uploaded": "Connect it with `edso street region connect`, or set `region.url` on its gateways.",
};

/** Returns what shows a problem of one street, and what to do about it. */
export function adviceOn(street: Street, problem: Problem): string {
  const { id, gap, measuredHomes, missingHomes, missedPrices } = street;
  const measured = `${measuredHomes} of ${(measuredHomes ?? 0) + (missingHomes ?? 0)}`;
  const remedy = REMEDIES[problem];
  switch (problem) {
    case "forked":
      return `It forked at height ${street.forkedAtHeight}. Run \`edso region street fork ${id}\`.`;
    case "gap": {
      const allow = ` If no other gateway has them, run \`edso region street allow-gap ${id}\`.`;
      return `The gateway that uploads no longer has blocks ${gap?.fromHeight} to ${gap?.toHeight}.${street.isGapAllowed ? "" : allow}`;
    }
    case "unmeasured":
    case "partly-measured":
      return `It measures ${measured} homes. ${remedy}`;
    case "few-households": {
      const withheld = `Its totals are withheld, because it measures fewer than ${MIN_HOUSEHOLDS} households.`;
      if (missingHomes === null) return `${withheld} ${remedy}`;
      return `${withheld} ${missingHomes > 0 ? `It measures ${measured} homes. ${CHECK_METERS}` : "No home is missing, so more must join it."}`;
    }
    case "old-protocol":
      return oldProtocolText(street);
    case "too-large":
      return `Its totals are too large to store. ${remedy}`;
    case "no-policy":
      return `It has no prices, so its energy is billed later, at the next prices. ${remedy}`;
    case "policy-ended":
      return `Its policy has ended, and no other has begun. ${remedy}`;
    case "lagging":
      return `It lacks a policy that was signed for it. ${missedPrices ? `${missedText(missedPrices)} ` : ""}${remedy}`;
    case "missed-prices":
      return missedPrices
        ? `${missedText(missedPrices)} Remove the cause and run \`edso region prices\` again. If it is to keep its own prices, run \`edso region cancel ${missedPrices.deployment}\` once the other streets have fetched theirs.`
        : remedy;
    case "clock-ahead":
      return `It has settled intervals that lie in the future. ${remedy}`;
    case "other-currency":
      return currencyText(street.otherCurrency ?? "");
    case "stopped":
    case "never-uploaded":
      return remedy;
    default:
      return problem satisfies never;
  }
}

export function currencyText(currency: string): string {
  return `It uses ${currency}, so the region's figures include its energy but not its prices.`;
}

function oldProtocolText({ protocolVersion }: Street): string {
  return (protocolVersion ?? 0) < SINCE.streetTotals
    ? `Its protocol version has no totals, so no report includes it. ${UPGRADE}`
    : `Its totals are withheld. In protocol version ${protocolVersion}, that happens if they would expose a household, or if fewer than ${MIN_HOUSEHOLDS} households are measured. ${UPGRADE} Repair any missing meters and gateways too.`;
}

function missedText({ deployment, state, reason, code }: MissedPrices): string {
  const why = reason === null ? code : REASONS[reason];
  return `It missed the prices of deployment ${deployment} (${why === null ? state : `${state}: ${why}`}).`;
}
