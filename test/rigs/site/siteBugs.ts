/** The planted bugs of a site, each with a seed whose accounts reveal it. */

import type { Patch } from "../../support/sources/plantedBug.ts";

const SETTLEMENT = "agent/core/ledger/settlement";

export const SITE_BUGS: readonly (Patch & { readonly seed: number })[] = [
  { file: "agent/core/membership/contracts.ts", from: "points: 4", to: "points: 3", seed: 4 },
  { file: "agent/core/membership/contracts.ts", from: "accounts: 4", to: "accounts: 3", seed: 4 },
  { file: "agent/core/membership/contracts.ts", from: "siteLatePrice: 5", to: "siteLatePrice: 6", seed: 1 },
  {
    file: `${SETTLEMENT}/allocateMeterDifference.ts`,
    from: "found + carried - carry",
    to: "found - carry",
    seed: 1,
  },
  {
    file: `${SETTLEMENT}/correct.ts`,
    from: "count.consumed - taken.consumed",
    to: "count.consumed",
    seed: 1,
  },
  {
    file: `${SETTLEMENT}/chargeAccounts.ts`,
    from: "point, settled.interval)",
    to: "point, settled.interval - 1)",
    seed: 1,
  },
  {
    file: `${SETTLEMENT}/disconnectionDue.ts`,
    from: "return watch.since +",
    to: "return watch.since - 2 +",
    seed: 6,
  },
  {
    file: "agent/services/site/disconnections.ts",
    from: "genesis, after, order",
    to: "genesis, state, order",
    seed: 11,
  },
];
