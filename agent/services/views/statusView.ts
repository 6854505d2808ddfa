/** Builds the status of a running gateway from its services. */

import type { EpochView, OfficeView, StatusView } from "../../api/status.ts";
import type { ProtocolVersionView } from "../../api/streetInfo.ts";
import { maxFaulty } from "../../core/consensus/quorum.ts";
import {
  contextOfNext,
  type LedgerContext,
  newestEpoch,
  rosterWithPendingChange,
} from "../../core/ledger/state/context.ts";
import { hasMovedOut } from "../../core/ledger/state/movedOut.ts";
import type { OfficeRecord } from "../../core/ledger/state/officeRecord.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { baseHeight } from "../../core/membership/epoch.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { memberNames } from "../../core/membership/memberNames.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import type { Height, Round, UnixMs } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { Transport } from "../../ports/transport.ts";
import type { Refusals } from "../base/refusals.ts";
import type { ActiveBlocker } from "../voting/votingBlockers.ts";
import { mandateView } from "./governanceView.ts";

/** The inputs of the status. */
export type StatusFacts = {
  readonly version: string;
  readonly context: LedgerContext;
  readonly self: RosterMember;
  readonly state: LedgerState;
  readonly rules: ProtocolVersionView;
  readonly hindrances: readonly ActiveBlocker[];
  readonly progress: {
    readonly height: Height;
    readonly round: Round;
    readonly sinceMs: UnixMs;
    readonly heightSinceMs: UnixMs;
  };
  /** The number of votes cast since the agent started. */
  readonly votesCast: number;
  readonly curtailment: StatusView["curtailment"];
  readonly clock: Clock;
  readonly outbox: Outbox;
  readonly store: Pick<LedgerStore, "base">;
  readonly transport: Transport;
  readonly refusals: Refusals;
};

/** The fields that describe the other gateways. */
type StreetField =
  "voters" | "settlement" | "sync" | "neighbours" | "routes" | "reach" | "confirmedBy" | "homes";

/** Returns the fields that describe the gateway itself and its ledger. */
export function statusView(
  facts: StatusFacts,
): Omit<StatusView, StreetField | "meters" | "health" | "notices" | "surplus"> {
  const { self, state, progress, clock, transport } = facts;
  const context = contextOfNext(facts.context, state);
  const total = context.voters.voters.length;
  return {
    schema: "edso.status/1",
    version: facts.version,
    name: self.name,
    address: self.address,
    microgrid: {
      id: context.genesis.microgridId,
      chainId: chainIdOf(context.genesis),
      mode: context.genesis.mode,
    },
    epoch: epochView(context),
    rules: facts.rules,
    now: rfc3339(clock.nowMs()),
    clock: clock.trust(),
    ...participationView(facts.hindrances, notVoterReason(context, state, self)),
    bft: maxFaulty(total) > 0,
    ledger: {
      height: state.height,
      head: state.head,
      lastInterval: state.height === 0 ? null : state.nextInterval - 1,
      base: facts.store.base,
    },
    agreement: {
      height: progress.height,
      round: progress.round,
      since: rfc3339(progress.sinceMs),
      ownVotes: facts.votesCast,
    },
    office: state.office === null ? null : officeView(context, state, state.office),
    curtailment: facts.curtailment,
    outboxReadings: facts.outbox.pending().length,
    gossip: Object.entries(transport.counters()).flatMap(([channel, verdicts]) =>
      Object.entries(verdicts).map(([verdict, messages]) => ({ channel, verdict, messages })),
    ),
    refusals: [...facts.refusals.counts(), ...transportRefusals(transport)],
  };
}

/** Returns why this gateway is not a voter on the roster, or null if it is one. */
function notVoterReason(context: LedgerContext, state: LedgerState, self: RosterMember): string | null {
  if (context.voters.voters.some(({ id }) => id === self.id)) return null;
  if (!context.roster.byId.has(self.id))
    return hasMovedOut(state, self.id)
      ? "no longer a member of the street"
      : "not a member of the street yet";
  if (
    [state.roster, rosterWithPendingChange(state)].some(({ awaitingVote }) => awaitingVote?.includes(self.id))
  )
    return "a new member that trades already and is waiting for its vote, which it gets automatically";
  return state.roster.suspended.includes(self.id)
    ? "suspended after being offline; it will ask to be reinstated automatically"
    : "a guest of the street: metered and settled, but without a vote";
}

function participationView(
  blockers: readonly ActiveBlocker[],
  seatlessBecause: string | null,
): Pick<StatusView, "participation" | "observesBecause" | "observesCode" | "hindrances"> {
  const [worst] = blockers;
  return {
    participation: worst === undefined && seatlessBecause === null ? "voter" : "observer",
    observesBecause: worst?.because() ?? seatlessBecause,
    observesCode: worst?.code ?? (seatlessBecause === null ? null : "NOT_A_VOTER"),
    hindrances: blockers.map(({ code, because, sinceMs, next }) => {
      return { code, because: because(), since: rfc3339(sinceMs), next };
    }),
  };
}

function officeView(context: LedgerContext, state: LedgerState, office: OfficeRecord): OfficeView {
  // The DSO of the newest block may have left the street with that block.
  const nameOf = (id: MemberId) =>
    context.roster.byId.get(id)?.name ?? memberNames(context.genesis, state.roster)(id);
  const { dso, term, mandate } = office;
  return {
    dso,
    dsoName: nameOf(dso),
    term,
    sinceHeight: mandate.height,
    mandate: mandateView(office, nameOf),
  };
}

function transportRefusals(transport: Transport): StatusView["refusals"] {
  return Object.entries(transport.refusals())
    .filter(([, count]) => count > 0)
    .map(([code, count]) => ({ code, count }));
}

function rfc3339(at: UnixMs): string {
  return new Date(at).toISOString();
}

/** Says whether the newest epoch began with a recovery, and whether that is proven. */
function epochView(context: LedgerContext): EpochView {
  const epoch = newestEpoch(context);
  const { recovery, number, chainId } = epoch;
  if (recovery === null) return { number, chainId, recovery: null };
  const nameOf = memberNames(context.genesis, recovery.roster);
  return {
    number,
    chainId,
    recovery: {
      proven: recovery.isProven,
      afterHeight: baseHeight(epoch),
      reporters: recovery.reporters.map(nameOf),
      lost: recovery.lost.map(nameOf),
    },
  };
}
