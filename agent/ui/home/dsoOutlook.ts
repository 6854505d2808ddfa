/** Decides what the dashboard can truthfully say about the DSO and its replacement. */

import type { HomeView, NowView } from "../../api/household/now.ts";
import { quorumAmong } from "../../core/consensus/quorumFormulas.ts";

export type DsoOutlook = "stopped" | "electing" | "offline" | "alone" | "needed" | "replaceable";

/** Electing a DSO takes a quorum, so the others can replace it only if they are a quorum without it. */
export function dsoOutlook(
  { dso, voters }: Pick<HomeView, "dso" | "voters">,
  health: NowView["health"],
): DsoOutlook {
  const needed = quorumAmong(voters.total);
  if (voters.connected < needed) return "stopped";
  if (dso === null) return "electing";

  const causes = health.flatMap((finding) => finding.causes);
  if (causes.some(({ code, subject }) => code === "PEER_OFFLINE" && subject === dso)) return "offline";
  if (voters.total === 1) return "alone";
  return voters.connected > needed ? "replaceable" : "needed";
}
