/** Plans to end the membership of a street's household, which keeps its account. */

import { leavingMembers, toleranceWithout } from "../../admin/lowerTolerance.ts";
import type { Plan } from "../../plan.ts";
import type { MoveOutPreview } from "../accountingViews.ts";
import { householdOf, type StreetAccounts } from "../street/streetAccounts.ts";
import { submitPlanned } from "../street/submitPlanned.ts";

export async function planMoveOut(street: StreetAccounts, typed: string): Promise<Plan<MoveOutPreview>> {
  const { account, member } = householdOf(street, typed);
  const { members } = await street.modules.agent.charter();
  const gaps = members.find(({ address }) => address === member)?.openGaps ?? [];
  const leaving = leavingMembers(street.state, street.waiting);
  return {
    preview: {
      account,
      hasOpenGaps: gaps.length > 0,
      lowerTolerance: toleranceWithout(members, member, leaving),
      isSigned: leaving.includes(member),
    },
    commit: async (signer) =>
      submitPlanned(street, [{ kind: "roster", change: { kind: "revoke", member } }], await signer()),
  };
}
