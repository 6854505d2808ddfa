/** Short runs that reach each fault of plantedFaults.ts without a search. */
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import type { StreetRun } from "./runStreet.ts";

/** With this seed, the member dep3 claims the accounts, and the other kinds have one founder. */
const SCRIPTED = { seed: 12, operations: 0, protocolVersion: NEWEST_PROTOCOL_VERSION };
const REGIONAL = "dep1: prices in the region";

/** A member bills, the GridAdmin takes the accounts, and a deputy takes them directly after five writes. */
export const HANDOVERS: StreetRun = {
  ...SCRIPTED,
  kind: "treasurer",
  steps: [
    ...["dep3: a member tries every route", "dep3: bills", 2, "dep1: take-over", 2],
    ...["dep1: adjustment", "outage of a day", 2],
    ...["recipient", "recipient", "bills", "direct debits", "payouts"].map((name) => `dep1: ${name}`),
    ...["dep2: take-over", 2, "dep2: payouts"],
    ...["dep2: erasing a present member", "dep2: deleting the accounts", "dep1: deleting the accounts"],
  ],
};

/** The founder's only backup is from before its neighbours. */
export const LATE_RESTORE: StreetRun = {
  ...SCRIPTED,
  kind: "restore",
  steps: ["dep1: admission", "dep1: admission", 8, "dep1: restore", 4],
};

/** The street signs its prices when two of the region's have arrived. Then it is recovered before it fetches a third. */
export const PRICE_RACES: StreetRun = {
  ...SCRIPTED,
  kind: "delegation",
  steps: [
    REGIONAL,
    REGIONAL,
    "dep1: prices after a fetch",
    6,
    REGIONAL,
    "recovery",
    6,
    "dep1: deploying again",
  ],
};
