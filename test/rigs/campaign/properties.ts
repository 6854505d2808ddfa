/** The properties that a campaign runs, by name. */
import type { CampaignProperty } from "./campaignProperty.ts";
import { registersMonotone, replayIdempotent } from "./meterProperties.ts";
import {
  auctionRational,
  claimsOnce,
  coinsConserved,
  cutBounded,
  energyConserved,
  permutationFree,
} from "./streetProperties.ts";

/** Each key is the name used on the command line and in the result file. */
export const PROPERTIES: Readonly<Record<string, CampaignProperty>> = {
  energy: energyConserved(),
  coins: coinsConserved(),
  permutation: permutationFree(),
  cut: cutBounded(),
  replay: replayIdempotent(),
  registers: registersMonotone(),
  auction: auctionRational(),
  claims: claimsOnce(),
};
