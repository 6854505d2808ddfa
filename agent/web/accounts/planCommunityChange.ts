/** Plans the changes that only a registered community has. */

import type { CommunityAccounting } from "../../app/accounts/accounting.ts";
import { planMembers } from "../../app/community/planMembers.ts";
import { planTypedMembers } from "../../app/community/planTypedMembers.ts";
import type { ChangeRequest } from "./accountsRequests.ts";
import { inPercent } from "./jobs.ts";
import type { AnyPlan, ChangeSources } from "./plannedChange.ts";

export type CommunityChange = Extract<ChangeRequest, { kind: "members" | "member-rows" | "operator-file" }>;

export async function planCommunityChange(
  accounting: CommunityAccounting,
  change: CommunityChange,
  sources: ChangeSources,
): Promise<AnyPlan> {
  if (change.kind === "operator-file") {
    const { planOperatorImport } = await import("../../app/community/planOperatorImport.ts");
    const options = { isForced: change.isForced, onProgress: inPercent(sources.report, "reading") };
    return planOperatorImport(accounting, sources.upload(change.upload), options);
  }
  const plan = await (change.kind === "members"
    ? planMembers(
        accounting,
        { ...sources.upload(change.upload)[0], encoding: change.encoding },
        change.dates,
      )
    : planTypedMembers(accounting, change.form));
  // An opening balance is money that a member owes or gets.
  const changesBalance = plan.preview.members.some(
    ({ account, openingBalance }) => openingBalance !== accounting.community.members[account]?.openingBalance,
  );
  return { ...plan, needsPassword: plan.preview.redirectsMoney || changesBalance };
}
