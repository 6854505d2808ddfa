/** Divides the notice of due votes by proposal, so that each new proposal gets a message of its own. */
import type { FaultView } from "../../api/health.ts";
import type { OpenProposal } from "../../core/council/council.ts";
import type { MemberId } from "../../core/membership/address.ts";

/** Returns the faults, with `VOTE_DUE` replaced by one reminder for each open proposal that lacks the member's vote. */
export function withEachDueVote(
  faults: readonly FaultView[],
  open: readonly Pick<OpenProposal, "number" | "yes" | "no">[],
  member: MemberId,
): readonly FaultView[] {
  const due = open.filter(({ yes, no }) => !yes.includes(member) && !no.includes(member));
  return faults.flatMap((fault) =>
    fault.code === "VOTE_DUE"
      ? due.map(({ number }) => ({
          ...fault,
          subject: `${number}`,
          says: `This household has not yet voted on proposal ${number}.`,
        }))
      : [fault],
  );
}
