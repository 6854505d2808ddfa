/** Rules of protocol version 5 that never come into force, each with the case and the check that show it. */
import type { Patch } from "../../support/sources/plantedBug.ts";
import type { CaseName } from "./plan/cases.ts";

const file = "agent/core/membership/contracts.ts";

export const LIFE_BUGS: readonly (Patch & { readonly shownBy: CaseName; readonly check: string })[] = [
  {
    file,
    from: "gapsFollowMeters: 5",
    to: "gapsFollowMeters: 99",
    shownBy: "new-key-and-inverter",
    check: "never-settled",
  },
  {
    file,
    from: "meterArrangements: 5",
    to: "meterArrangements: 99",
    shownBy: "battery-feeds-grid",
    check: "energy",
  },
];
