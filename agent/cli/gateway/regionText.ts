/** Describes the sender for `edso status` and `edso doctor`. */

import type { RegionView } from "../../api/region.ts";
import { localTime, regionText } from "../../app/doctor/statusText.ts";

const ROLES: Readonly<Record<RegionView["role"], string>> = {
  dso: "this gateway uploads as the DSO",
  substitute: "this gateway uploads unless another one does",
  standby: "another gateway uploads, and this one stands by",
};

/** Returns the `region` line and its details, or nothing if no service is configured. */
export function regionLines(region: RegionView | undefined): readonly string[] {
  if (region === undefined) return [];
  const next = region.nextContact === null ? "after the next block" : `at ${localTime(region.nextContact)}`;
  return [
    `  region       ${regionText(region)}`,
    `               ${ROLES[region.role]}; next contact ${next}`,
  ];
}
