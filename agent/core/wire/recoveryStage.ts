/**
 * Decides how far a requested recovery has come, and so whether a gateway may renounce its epoch.
 *
 * @source docs/reference/protocol/recovery-requests.md, "Stages"
 */

import { quorum } from "../consensus/quorum.ts";
import { reportsNeeded } from "../consensus/recoveryCount.ts";
import type { MemberId } from "../membership/address.ts";
import type { RecoveryAnswer, RecoveryRequest } from "./recoveryDocuments.ts";

export const REQUEST_STAGES = [
  "withdrawn",
  "lapsed",
  "paused",
  "insufficient",
  "confirming",
  "renouncing",
  "signable",
] as const;
export type RequestStage = (typeof REQUEST_STAGES)[number];

/** What one gateway knows about a request. */
export type RequestFacts = {
  readonly request: RecoveryRequest;
  /** The height of the gateway's ledger. */
  readonly height: number;
  readonly voters: readonly MemberId[];
  /** The gateways that are online, including this one. */
  readonly online: ReadonlySet<MemberId>;
  /** The answers to this request, including those of members without a vote. */
  readonly answers: readonly RecoveryAnswer[];
};

export function stageOf(facts: RequestFacts): RequestStage {
  const { request, height, voters, online, answers } = facts;
  const { coordinator, lost } = request;
  if (request.height !== null && height > request.height) return "lapsed";
  if (coordinator === null) return "withdrawn";
  if (lost.some((member) => online.has(member)) || mayResume(facts)) return "paused";

  const remaining = answers.filter(({ member }) => voters.includes(member) && !lost.includes(member));
  const confirmed = remaining.filter(({ isAble, isConfirmed }) => isAble && isConfirmed);
  const hasReported = (one: RecoveryAnswer) => one.report?.coordinator === coordinator;
  if (areEnough(voters.length, lost.length, confirmed.filter(hasReported))) return "signable";

  // The reports are of use only on the coordinator, so nobody renounces unless it can install the genesis.
  const ofCoordinator = remaining.find(({ member }) => member === coordinator);
  if (ofCoordinator?.isAble === false || !canBeEnough(facts)) return "insufficient";
  if (ofCoordinator === undefined) return "confirming";

  // A confirmation can be days old, so it counts only while its gateway is there to act on it.
  const present = confirmed.filter((one) => online.has(one.member));
  return online.has(coordinator) && areEnough(voters.length, lost.length, present)
    ? "renouncing"
    : "confirming";
}

/** Returns true if the reports of these voters prove a recovery, and the voters are a quorum of the next epoch. */
export function areEnough(
  voters: number,
  lost: number,
  takingPart: readonly { readonly isSound: boolean }[],
): boolean {
  const sound = takingPart.filter(({ isSound }) => isSound).length;
  return lost < voters && sound >= reportsNeeded(voters, lost) && takingPart.length >= quorum(voters - lost);
}

/**
 * Returns how many of the voters that are gone must be declared lost, or null if no number is enough. The fewest are
 * best, because a home that is not declared lost can still have its energy settled.
 */
export function fewestLost(
  voters: number,
  gone: number,
  takingPart: readonly { readonly isSound: boolean }[],
): number | null {
  for (let lost = 0; lost <= gone; lost += 1) if (areEnough(voters, lost, takingPart)) return lost;
  return null;
}

/** Returns true if the voters would be enough once every household that is still expected has confirmed. */
function canBeEnough({ request: { lost, absent }, voters, answers }: RequestFacts): boolean {
  const expected = voters
    .filter((voter) => !lost.includes(voter))
    .map(
      (voter) =>
        answers.find(({ member }) => member === voter) ?? { isAble: !absent.includes(voter), isSound: true },
    )
    .filter(({ isAble }) => isAble);
  return areEnough(voters.length, lost.length, expected);
}

/** Returns true if nobody has renounced yet, and a quorum that seems able to vote is online. */
function mayResume({ voters, online, answers }: RequestFacts): boolean {
  if (answers.some(({ hasRenounced }) => hasRenounced)) return false;

  const abstaining = new Set(
    answers.filter((one) => !one.isAble || !one.isSound).map(({ member }) => member),
  );
  const voting = voters.filter((member) => online.has(member) && !abstaining.has(member));
  return voting.length >= quorum(voters.length);
}
