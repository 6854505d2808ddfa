/** Builds the view of member voting from the committed state. */

import type { MotionView, VotesView } from "../../api/votes.ts";
import { adoptedBylaws } from "../../core/council/bylaws.ts";
import { type Council, householdsOf, maxCriticalMembers, neededVotes } from "../../core/council/council.ts";
import type { Motion } from "../../core/council/motion.ts";
import { bylawFacts, decisionFacts, motionFacts } from "../../core/ledger/reports/decisionFacts.ts";
import { openGapsText } from "../../core/ledger/reports/openGaps.ts";
import { bylawsText } from "../../core/ledger/reports/transactionText.ts";
import type { Currency } from "../../core/market/coins.ts";
import { currencyOf } from "../../core/market/policy.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { votesNeeded } from "../../core/membership/constitution.ts";
import { memberNames } from "../../core/membership/memberNames.ts";
import type { IntervalIndex } from "../../core/units.ts";
import { type OwnVoteFacts, ownVoteOn, waitingActs } from "./councilOwnVote.ts";
import { openGapsIn } from "./streetInfoView.ts";

/** Returns the body of `GET /api/v1/votes`. */
export function councilView(facts: OwnVoteFacts, council: Council): VotesView {
  const { state, next } = facts.ledger;
  const formerName = memberNames(next.genesis, state.roster);
  const nameOf = (id: MemberId) => next.roster.byId.get(id)?.name ?? formerName(id);
  const households = householdsOf(next.roster, council);
  return {
    schema: "edso.votes/1",
    intervalMs: next.genesis.intervalMs,
    nextInterval: state.nextInterval,
    constitution: council.constitution,
    households: households.map(nameOf).sort(),
    needed: votesNeeded(council.constitution.share, households.length),
    bylaws: bylawsFrom(council, state.nextInterval, currencyOf(state)),
    critical: council.critical.map(nameOf),
    mostCritical: maxCriticalMembers(next.roster.members.length),
    stopped: council.stops.flatMap(([id, stop]) =>
      stop === "undone" ? [] : { member: nameOf(id), isConfirmed: stop === "confirmed" },
    ),
    waiting: waitingActs(facts).flatMap((act) =>
      act.kind === "propose" ? withOpenGaps(facts, act.motion, nameOf) : [],
    ),
    open: council.open.map((one) => ({
      ...one,
      proposer: one.proposer && nameOf(one.proposer),
      motion: withOpenGaps(facts, one.motion, nameOf),
      yes: one.yes.map(nameOf),
      no: one.no.map(nameOf),
      needed: neededVotes(next.roster, council, one),
      own: ownVoteOn(facts, one),
    })),
    decided: council.recent
      .map((one) => decisionFacts(one, nameOf, next.genesis, currencyOf(state)))
      .reverse(),
  };
}

/**
 * Describes a motion. For a `revoke` or `rekey` it adds the open gaps, so that households see which energy
 * may stay unsettled before they vote.
 */
function withOpenGaps(
  { ledger }: OwnVoteFacts,
  motion: Motion,
  nameOf: (id: MemberId) => string,
): MotionView {
  const view = motionFacts(motion, nameOf, ledger.next.genesis, currencyOf(ledger.state));
  const change = motion.kind === "roster" ? motion.change : null;
  if (change?.kind !== "revoke" && change?.kind !== "rekey") return view;
  const gaps = openGapsIn(ledger, change.member);
  return gaps.length === 0 ? view : { ...view, what: `${view.what} (${openGapsText(gaps)})` };
}

function bylawsFrom(
  { bylaws: history }: Council,
  at: IntervalIndex,
  currency: Currency,
): VotesView["bylaws"] {
  const inForce = Math.max(
    0,
    history.findLastIndex(({ from }) => from <= at),
  );
  return history.slice(inForce).map(({ from, bylaws }) => ({
    from,
    what: bylawsText(adoptedBylaws(bylaws), currency),
    bylaws: bylawFacts(adoptedBylaws(bylaws)),
  }));
}
