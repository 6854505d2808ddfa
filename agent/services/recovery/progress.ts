/** Describes a requested recovery: this gateway's own standing, the stage, and what each gateway has answered. */

import type { RecoveryProgress } from "../../api/recovery.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { type RecoveryAnswer, type RecoveryRequest, requestId } from "../../core/wire/recoveryDocuments.ts";
import { stageOf } from "../../core/wire/recoveryStage.ts";
import type { RecoveryNotes, SignedRecovery } from "../../ports/recovery.ts";
import type { VoteJournal } from "../../ports/voteJournal.ts";
import type { PeerPresence } from "../network/peerPresence.ts";
import type { VotingRight } from "../voting/votingRight.ts";
import type { OwnLedger } from "./validateDocuments.ts";

export type ProgressModules = OwnLedger & {
  readonly voteJournal: Pick<VoteJournal, "damage" | "abstention" | "renounced">;
  readonly votingRight: Pick<VotingRight, "blockers">;
  readonly peerPresence: Pick<PeerPresence, "peers">;
  /** Returns true if intervals are waiting and the street has no quorum to settle them. */
  readonly standsStill: () => boolean;
};

type Known = { readonly request: RecoveryRequest | null; readonly answers: readonly RecoveryAnswer[] };
type Stage = RecoveryProgress["stage"];

/** A new epoch ends these two blockers. With any other, the gateway could not vote in it either. */
const ENDED_BY_RECOVERY: readonly string[] = ["AMNESIA", "EPOCH_RENOUNCED"];

/** Returns true for the stages in which a household can confirm. */
export function isOpen(stage: Stage): boolean {
  return stage === "confirming" || stage === "renouncing" || stage === "signable";
}

export function isVoter({ self, ledger }: OwnLedger): boolean {
  return ledger.next.voters.voters.some(({ id }) => id === self);
}

/** Returns true if this gateway could install a new genesis and, if it is a voter, vote in that epoch. */
function canEnter(modules: ProgressModules): boolean {
  const { voteJournal, votingRight, recoveryHost } = modules;
  const canVoteAgain =
    voteJournal.damage === null &&
    voteJournal.abstention()?.code !== "KEY_CLONED" &&
    votingRight.blockers().every(({ code }) => ENDED_BY_RECOVERY.includes(code));
  return (canVoteAgain || !isVoter(modules)) && recoveryHost.isAble();
}

/** Returns what this gateway answers to a request. */
export function ownStanding(
  modules: ProgressModules,
  request: RecoveryRequest,
  notes: RecoveryNotes,
): Omit<RecoveryAnswer, "counter"> {
  const { self, voteJournal } = modules;
  const id = requestId(request);
  const hasRenounced = voteJournal.renounced() !== null;

  // A report promises that its gateway votes no more, which only the journal can keep.
  const report = hasRenounced ? notes.report : null;

  // The report's coordinator may have signed a recovery already, so no other gateway gets to sign one with it.
  const isBoundElsewhere = report !== null && report.coordinator !== request.coordinator;

  return {
    member: self,
    request: id,
    isAble: canEnter(modules) && !isBoundElsewhere && !request.lost.includes(self),
    isSound: voteJournal.abstention() === null,
    isConfirmed: notes.confirmed === id,
    hasRenounced,
    report,
  };
}

export function stageIn(modules: ProgressModules, { request, answers }: Known): Stage {
  if (request === null) return "none";

  const { state, next } = modules.ledger;
  const voters = next.voters.voters.map(({ id }) => id as MemberId);
  return stageOf({ request, answers, voters, height: state.height, online: onlineGateways(modules) });
}

export function progressOf(
  modules: ProgressModules,
  known: Known & { readonly next: SignedRecovery | null; readonly isInstalled: boolean },
): RecoveryProgress {
  const { self, ledger, voteJournal, standsStill } = modules;
  const { request, answers, next, isInstalled } = known;
  const { roster } = ledger.next;
  const online = onlineGateways(modules);
  const nameOf = (id: MemberId | null | undefined) => (id ? (roster.byId.get(id)?.name ?? id) : null);

  const gateways = gatewaysOf(roster).toSorted((one, other) => (one.name < other.name ? -1 : 1));
  const homes = gateways.map(({ id, name, isVoter }) => {
    const answer = answers.find(({ member }) => member === id);
    return {
      name,
      isVoter,
      isOnline: online.has(id),
      isLost: (next ?? request)?.lost.includes(id) ?? false,
      state: stateOf(answer),
      isSound: answer?.isSound ?? (id !== self || voteJournal.abstention() === null),
      hasRenounced: answer?.hasRenounced ?? (id === self && voteJournal.renounced() !== null),
      boundTo: nameOf(answer?.report?.coordinator),
    };
  });

  const waiting = next?.lost.includes(self) ? "lost" : "offered";
  const signed = isInstalled ? "entering" : waiting;
  return {
    schema: "edso.recovery-progress/1",
    self: nameOf(self) ?? self,
    stage: next === null ? stageIn(modules, known) : signed,
    id: next?.id ?? (request && requestId(request)),
    number: request?.number ?? 0,
    coordinator: nameOf(request?.coordinator),
    standsStill: standsStill(),
    canCoordinate: isVoter(modules) && canEnter(modules),
    homes,
  };
}

function stateOf(answer: RecoveryAnswer | undefined): RecoveryProgress["homes"][number]["state"] {
  if (answer === undefined) return "unanswered";
  if (!answer.isAble) return "unable";
  if (!answer.isConfirmed) return "ready";
  return answer.report === null ? "confirmed" : "reported";
}

function onlineGateways({ self, peerPresence }: ProgressModules): ReadonlySet<MemberId> {
  const others = peerPresence.peers().filter(({ state }) => state !== "away");
  return new Set([self, ...others.map(({ member }) => member.id)]);
}
