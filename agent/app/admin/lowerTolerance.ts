/** Determines how removing a member affects the street's tolerance of faulty or malicious gateways. */

import { maxFaulty } from "../../core/consensus/quorum.ts";

/** The present number of voters, and how many faulty gateways are tolerated with them and with one fewer. */
export type LowerTolerance = Readonly<Record<"voters" | "before" | "after", number>>;

/** Returns null if the tolerance stays the same. A member that is not listed counts as a voter. */
export function toleranceWithout(
  members: readonly { readonly address: string; readonly isVoter: boolean }[],
  member: string,
): LowerTolerance | null {
  const voters = members.filter(({ isVoter }) => isVoter).length;
  if (voters < 2 || members.some(({ address, isVoter }) => address === member && !isVoter)) return null;
  const [before, after] = [maxFaulty(voters), maxFaulty(voters - 1)];
  return after < before ? { voters, before, after } : null;
}
