/**
 * The context that the ledger's rules need in addition to the state: the genesis, the members and voters, the
 * tie order and the signature verifier. Transactions change the roster, so the context depends on the height.
 * See {@link contextAt}.
 */

import type { CandidateFacts } from "../../consensus/candidates.ts";
import type { VerifyContext } from "../../consensus/certificate.ts";
import {
  councilAfterRosterChange,
  criticalAfterRosterChange,
  newCouncil,
  withNamedCritical,
} from "../../council/council.ts";
import { type GridFacts, gridRekeyed } from "../../grid/gridState.ts";
import { moveBalance } from "../../market/accounts.ts";
import { tieOrder } from "../../market/tieOrder.ts";
import type { MemberId } from "../../membership/address.ts";
import { areSameMeters, type EnrolledMeter, enrolledMember } from "../../membership/enrolment.ts";
import { baseHeight, type Epoch, epochAt, firstEpoch } from "../../membership/epoch.ts";
import type { Genesis, GenesisBody } from "../../membership/genesis.ts";
import { type AdoptedBlock, epochsOf, type GenesisFile } from "../../membership/genesisFile.ts";
import { meteringPointsOf, type Roster, rosterOf, voterKeysOf } from "../../membership/roster.ts";
import { NO_DELTA, type RosterChange, type RosterDelta } from "../../membership/rosterDelta.ts";
import { NOTHING_CLOSED } from "../../metering/coverage.ts";
import { coverageForMeters } from "../../metering/coverageForMeters.ts";
import type { Verify } from "../../signature.ts";
import { type Height, height } from "../../units.ts";
import { type MemberState, NEW_MEMBER } from "./memberState.ts";
import { type PendingChange, pendingAt, rosterAfter, scheduledChanges } from "./pendingChange.ts";
import { isInForce } from "./protocolVersion.ts";
import { emptyState, type LedgerState } from "./state.ts";

/** The fixed data of a chain, with the epoch and roster of one height. */
export type LedgerContext = {
  readonly genesis: GenesisBody;
  /** Every epoch, oldest first. */
  readonly epochs: readonly Epoch[];
  /** The epoch of this height. */
  readonly epoch: Epoch;
  /** The block that the newest epoch adopts from the previous one, or null if it adopts none. */
  readonly adopted: AdoptedBlock | null;
  readonly roster: Roster;
  readonly tieOrder: readonly MemberId[];
  /** The voters, chain id and verifier with which certificates are validated. */
  readonly voters: VerifyContext;
};

/**
 * The part of a state that determines the voters of the following heights: its roster and any pending change.
 */
export type VoterFacts = Pick<LedgerState, "height" | "roster" | "pendingChange">;

/**
 * Caches the context of each roster. A delta is immutable, so the same object always means the same roster.
 */
const contextsOf = new WeakMap<Epoch, WeakMap<RosterDelta, LedgerContext>>();
/** Caches the rosters that pending changes lead to, by the number of changes that are active. */
const deltasOf = new WeakMap<PendingChange, RosterDelta[]>();

/**
 * Creates the context of a chain with one epoch from a verified genesis. It has the roster of the genesis.
 */
export function ledgerContext(genesis: Genesis, verify: Verify): LedgerContext {
  const epoch = firstEpoch(genesis.body);
  return contextOf({ genesis: genesis.body, epochs: [epoch], adopted: null }, epoch, NO_DELTA, verify);
}

/** Creates a chain's context from a verified genesis file. It has the initial roster of the newest epoch. */
export function chainContext(file: GenesisFile, verify: Verify): LedgerContext {
  const { genesis, adopted } = file;
  const epochs = epochsOf(file);
  const newest = epochs.at(-1) ?? firstEpoch(genesis.body);
  const delta = newest.recovery?.roster ?? NO_DELTA;
  return contextOf({ genesis: genesis.body, epochs, adopted }, newest, delta, verify);
}

/**
 * Returns the context with the roster of a height. A roster change becomes active two heights after its
 * block, so the rosters of the head and the next two heights are known. The same roster always gives the same
 * object.
 *
 * @param context with the roster of any height
 * @param state the state after the head
 * @param at a lower height gets the head's roster, and one more than two above gets the last known roster
 */
export function contextAt(context: LedgerContext, state: VoterFacts, at: Height): LedgerContext {
  const { epochs, voters } = context;
  const epoch = epochAt(epochs, at);
  const delta = deltaAt(epoch, state, at);
  const known = contextsOf.get(epoch) ?? new WeakMap<RosterDelta, LedgerContext>();
  contextsOf.set(epoch, known);
  const found = known.get(delta);
  if (found?.voters.verify === voters.verify && found.epochs === epochs) return found;
  const derived = contextOf(context, epoch, delta, voters.verify);
  known.set(delta, derived);
  return derived;
}

/**
 * Like {@link contextAt}, but computes only what is needed to validate certificates. It is meant for callers
 * that go through all rosters of an epoch.
 */
export function votersAt(
  { genesis, epochs, voters }: LedgerContext,
  state: VoterFacts,
  at: Height,
): VerifyContext {
  const epoch = epochAt(epochs, at);
  return votersOf(genesis, epoch, deltaAt(epoch, state, at), voters.verify);
}

/** Returns the context for the block that follows `state`. */
export function contextOfNext(context: LedgerContext, state: LedgerState): LedgerContext {
  return contextAt(context, state, height(state.height + 1));
}

/**
 * Prepares the computation of the block that follows `state`. Returns that block's context, and the state at
 * its height before any readings or transactions. A roster change that becomes active at this height is
 * already applied.
 */
export function beginBlock(
  context: LedgerContext,
  state: LedgerState,
): { readonly context: LedgerContext; readonly state: LedgerState } {
  const own = contextOfNext(context, state);
  return { context: own, state: activated(own, { ...state, height: height(state.height + 1) }) };
}

/**
 * Returns true if a height is the first of an epoch that began with a recovery. Such a block embeds no parent
 * certificate.
 */
export function opensEpoch({ epochs }: LedgerContext, at: Height): boolean {
  return epochs.some((epoch) => epoch.recovery !== null && at === baseHeight(epoch) + 1);
}

/** Returns the newest epoch, which is the only one in which anything is still signed. */
export function newestEpoch({ epochs, epoch }: Pick<LedgerContext, "epochs" | "epoch">): Epoch {
  return epochs.at(-1) ?? epoch;
}

/** Returns the roster with all pending changes applied. */
export function rosterWithPendingChange({ roster, pendingChange }: VoterFacts): RosterDelta {
  return rosterAfter(roster, scheduledChanges(pendingChange));
}

function deltaAt(epoch: Epoch, state: VoterFacts, at: Height): RosterDelta {
  const { roster, pendingChange } = state;
  if (epoch.recovery !== null && state.height <= baseHeight(epoch)) return epoch.recovery.roster;
  if (pendingChange === null || at < pendingChange.activeAt) return roster;
  const active = scheduledChanges(pendingChange).filter(({ activeAt }) => activeAt <= at);
  const known = deltasOf.get(pendingChange) ?? [];
  const delta = known[active.length] ?? rosterAfter(roster, active);
  known[active.length] = delta;
  deltasOf.set(pendingChange, known);
  return delta;
}

function activated(context: LedgerContext, state: LedgerState): LedgerState {
  const { pendingChange } = state;
  const { recovery } = context.epoch;
  if (recovery !== null && opensEpoch(context, state.height)) {
    // A new epoch starts without absences.
    const members = membersAfter(context, state);
    const money = moneyAfter(context.roster, state);
    const begun = { roster: recovery.roster, pendingChange: null, rosterChanges: 0, absences: new Map() };
    return { ...withStatusesOfRoster(context, state), members, ...money, ...begun };
  }
  if (pendingChange === null || state.height < pendingChange.activeAt) return state;
  const members = membersAfter(context, state);
  const money = moneyAfter(context.roster, state);
  const roster = deltaAt(context.epoch, state, state.height);
  return {
    ...withStatusesOfRoster(context, state),
    members,
    ...money,
    roster,
    pendingChange: pendingAt(pendingChange, state.height),
  };
}

/** Updates the council and the critical members for the roster that takes effect. */
function withStatusesOfRoster({ roster }: LedgerContext, state: LedgerState): LedgerState {
  const { council, namedCritical = [], pendingChange } = state;
  const change = pendingChange?.change;
  return withNamedCritical(
    { ...state, council: council && councilAfterRosterChange(council, roster, change) },
    criticalAfterRosterChange(namedCritical, roster, change),
  );
}

/**
 * Moves a household's balance, payments and grid state to its new key, so that changing keys neither clears a
 * debt nor loses credit.
 */
function moneyAfter(
  { byId }: Roster,
  { grid, money, payments, pendingChange }: LedgerState,
): Pick<LedgerState, "money" | "payments"> & Partial<GridFacts> {
  const change = pendingChange?.change;
  if (change?.kind !== "rekey") return { money, payments };
  const successor = enrolledMember(change.enrolment.body);
  if (!byId.has(successor)) return { money, payments };
  return {
    money: moveBalance(money, change.member, successor),
    grid: gridRekeyed(grid, change.member, successor),
    payments: payments.map((one) => (one.account === change.member ? { ...one, account: successor } : one)),
  };
}

function membersAfter({ genesis, roster }: LedgerContext, state: LedgerState): LedgerState["members"] {
  const change = state.pendingChange?.change;
  const members = new Map(state.members);
  const inherited = change?.kind === "rekey" ? inheritedBy(genesis, state, change) : undefined;
  if (change?.kind === "rekey") members.delete(change.member);
  // A home that is admitted together with a change of keys inherits nothing.
  for (const { change: admitted } of state.pendingChange?.following ?? []) {
    const id = admitted.kind === "admit" ? enrolledMember(admitted.enrolment.body) : null;
    if (id !== null && roster.byId.has(id)) members.set(id, NEW_MEMBER);
  }
  for (const { id } of roster.members) if (!members.has(id)) members.set(id, inherited ?? NEW_MEMBER);
  if (change?.kind !== "points") return members;

  for (const before of meteringPointsOf(rosterOf(genesis, state.roster))) {
    const next = roster.byId.get(before.id)?.meters ?? [];
    members.set(
      before.id,
      withMeters(genesis, state, members.get(before.id) ?? NEW_MEMBER, before.meters, next),
    );
  }
  return members;
}

function inheritedBy(
  genesis: GenesisBody,
  state: LedgerState,
  { member, enrolment }: Extract<RosterChange, { kind: "rekey" }>,
): MemberState | undefined {
  const before = state.members.get(member);
  if (before === undefined || !isInForce("severalMeters", genesis, state)) return before;
  const former = rosterOf(genesis, state.roster).byId.get(member)?.meters ?? [];
  return withMeters(genesis, state, before, former, enrolment.body.meters);
}

/**
 * Adapts a member's gaps to a change of its meters. Before protocol version 5, any change of the meters drops
 * all gaps.
 */
function withMeters(
  genesis: GenesisBody,
  state: LedgerState,
  member: MemberState,
  former: readonly EnrolledMeter[],
  next: readonly EnrolledMeter[],
): MemberState {
  if (areSameMeters(former, next)) return member;
  const doGapsFollow = isInForce("gapsFollowMeters", genesis, state);
  return {
    ...member,
    coverage: doGapsFollow ? coverageForMeters(member.coverage, former, next) : NOTHING_CLOSED,
  };
}

function contextOf(
  { genesis, epochs, adopted }: Pick<LedgerContext, "genesis" | "epochs" | "adopted">,
  epoch: Epoch,
  delta: RosterDelta,
  verify: Verify,
): LedgerContext {
  const roster = rosterOf(genesis, delta, epoch);
  return {
    genesis,
    epochs,
    epoch,
    adopted,
    roster,
    tieOrder: tieOrder(
      genesis.seed,
      roster.members.map(({ id }) => id),
    ),
    voters: votersOf(genesis, epoch, delta, verify),
  };
}

function votersOf(genesis: GenesisBody, epoch: Epoch, delta: RosterDelta, verify: Verify): VerifyContext {
  const { chainId, number } = epoch;
  return { voters: voterKeysOf(genesis, delta), chainId, epoch: number, verify };
}

/** Returns the state before block 1. */
export function genesisState(context: LedgerContext): LedgerState {
  const { constitution } = context.genesis;
  const empty = emptyState(
    rosterOf(context.genesis).members.map((member) => member.id),
    context.genesis.firstInterval,
    context.genesis.policies,
  );
  return constitution === undefined ? empty : { ...empty, council: newCouncil(constitution) };
}

/** Returns the committed data that determines who may be the DSO of the block after `state`. */
export function seatingOf(context: LedgerContext, state: LedgerState): CandidateFacts {
  const { voters } = contextOfNext(context, state).voters;
  return {
    voters: voters.map((voter) => voter.id),
    office: state.office,
    termMax: context.genesis.termMax,
    ballots: ballotCounts(state),
    demoted: demotedBy(state),
    seed: context.genesis.seed,
  };
}

function ballotCounts({ ballots }: LedgerState): ReadonlyMap<MemberId, number> {
  const counts = new Map<MemberId, number>();
  for (const candidate of ballots.values()) counts.set(candidate, (counts.get(candidate) ?? 0) + 1);
  return counts;
}

/**
 * Returns the members named by evidence in the head block. They are the last candidates for DSO at the next
 * height.
 */
function demotedBy({ offences, height: head }: LedgerState): ReadonlySet<MemberId> {
  if (head === 0) return new Set();
  return new Set([...offences].flatMap(([member, { provenAt }]) => (provenAt === head ? [member] : [])));
}
