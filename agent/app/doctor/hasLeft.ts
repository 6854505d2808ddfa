/** Reads from a gateway's status whether its home has left the street. */

import type { StatusView } from "../../api/status.ts";

/** Returns true if the membership has ended. The status then describes the street only as it was at that time. */
export function hasLeft({ notices }: Pick<StatusView, "notices">): boolean {
  return notices.some(({ code }) => code === "MEMBERSHIP_ENDED");
}
