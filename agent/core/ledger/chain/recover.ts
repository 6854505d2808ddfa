/**
 * Builds the recovery that the GridAdmin signs from the gateways' reports. It determines which block is
 * adopted, which members remain, and whether the reports prove that the result is safe.
 *
 * @source docs/reference/protocol/recovery.md, "Recovery from a lost quorum"; docs/contributing/decisions.md, "Recovery starts a new epoch"
 */
import { countReports, isProvenBy, type RecoveryCount } from "../../consensus/recoveryCount.ts";
import type { MemberId } from "../../membership/address.ts";
import { SINCE } from "../../membership/contracts.ts";
import { type Enrolment, enrolledMember } from "../../membership/enrolment.ts";
import { baseHeight, MAX_EPOCHS, type RecoveryBody } from "../../membership/epoch.ts";
import type { AdoptedBlock } from "../../membership/genesisFile.ts";
import { MAX_METERING_POINTS } from "../../membership/meteringPoints.ts";
import { meteringPointsOf, rosterOf } from "../../membership/roster.ts";
import { validateRosterChange } from "../../membership/validateRosterChange.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import { contextOfNext, type LedgerContext, newestEpoch, rosterWithPendingChange } from "../state/context.ts";
import { isInForce, protocolVersionInForce } from "../state/protocolVersion.ts";
import { type LedgerState, stateRoot } from "../state/state.ts";
import { reservedClaims } from "../state/successions.ts";
import { rosterAfterRecovery } from "./epochEnd.ts";
import type { PreparedBlock, ReportedChain, ValidatedReport } from "./validateReport.ts";

/** The error codes with which a recovery can be refused. */
export type RecoveryRefusal =
  | "RECOVERY_TWO_REPORTS"
  | "RECOVERY_LOST_REPORTS"
  | "RECOVERY_LOST_UNKNOWN"
  | "RECOVERY_NO_VOTER"
  | "RECOVERY_SUCCESSOR"
  | "RECOVERY_TOO_OFTEN";

/** The recovery to be signed, and the data behind it. */
export type RecoveryPlan = {
  readonly recovery: RecoveryBody;
  /** The block that the recovery adopts, or null if no gateway reports one. */
  readonly adopted: AdoptedBlock | null;
  readonly count: RecoveryCount;
};

/**
 * Plans a recovery. A report from a gateway that may have forgotten votes is not counted, but its prepared
 * block is still used, because a prepared certificate is proof on its own.
 *
 * @param chain the longest certified chain available
 * @param reports reports that `validateReport` has accepted
 * @param lost the voters that the GridAdmin declares permanently lost
 * @param named the gateway that becomes a voter and takes over the lost voters' metering points
 * @returns the plan, which may be unproven, or why no recovery is possible
 */
export function planRecovery(
  chain: ReportedChain,
  reports: readonly ValidatedReport[],
  lost: readonly MemberId[],
  named?: Enrolment,
): Verdict<RecoveryPlan, RecoveryRefusal> {
  const { context, state } = chain;
  const { number, chainId } = newestEpoch(context);
  if (number + 1 >= MAX_EPOCHS) return reject("RECOVERY_TOO_OFTEN");
  const { voters } = contextOfNext(context, state).voters;
  const standing = validateReporters(voters, reports, lost);
  if (standing.kind !== "accept") return standing;
  const reporters = sorted(reports.filter(({ report }) => report.isSound).map(({ report }) => report.member));
  const count = countReports(voters.length, lost.length, reporters.length);
  const prepared = highestPrepared(reports);
  const { gone, successor } = withEarlierRecovery(context, prepared?.state ?? state, lost, named);
  const unfit = successorFault(context, prepared?.state ?? state, gone, successor);
  if (unfit !== null) return reject("RECOVERY_SUCCESSOR", unfit);
  const roster = rosterAfterRecovery(context.genesis, prepared?.state ?? state, gone, successor);
  if (!rosterOf(context.genesis, roster).members.some(({ isVoter }) => isVoter))
    return reject("RECOVERY_NO_VOTER");
  const recovery: RecoveryBody = {
    epoch: number + 1,
    previous: chainId,
    head: { height: state.height, hash: state.head, stateRoot: stateRoot(state) },
    prepared: prepared === null ? null : { round: prepared.round, hash: prepared.hash },
    roster,
    reporters,
    lost: sorted(gone),
    isProven: isProvenBy(count),
    ...(successor && { successor }),
  };
  const adopted = prepared === null ? null : { certificate: prepared.certificate, block: prepared.block };
  return accept({ recovery, adopted, count });
}

/** Repeats the decisions of an epoch that has no block, because the state does not contain them yet. */
function withEarlierRecovery(
  context: LedgerContext,
  state: LedgerState,
  lost: readonly MemberId[],
  named: Enrolment | undefined,
): { readonly gone: readonly MemberId[]; readonly successor: Enrolment | undefined } {
  const epoch = newestEpoch(context);
  const earlier = state.height === baseHeight(epoch) ? epoch.recovery : null;
  return { gone: [...(earlier?.lost ?? []), ...lost], successor: named ?? earlier?.successor };
}

/**
 * Returns why a successor is unsuitable, or null. It must be a remaining member, or a gateway that could be
 * admitted once the lost members are removed.
 */
function successorFault(
  { genesis, voters }: LedgerContext,
  state: LedgerState,
  lost: readonly MemberId[],
  enrolment: Enrolment | undefined,
): string | null {
  const delta = rosterWithPendingChange(state);
  const roster = rosterOf(genesis, delta);
  const carriedBy = (gateways: readonly MemberId[]) =>
    gateways.flatMap((id) => meteringPointsOf(roster, id)).length;
  if (enrolment === undefined)
    return carriedBy(lost) > 0 ? "no successor is named, so metering points would be lost" : null;
  if (!isInForce("points", genesis, state)) return `a successor needs protocol version ${SINCE.points}`;
  const member = enrolledMember(enrolment.body);
  if (lost.includes(member)) return "the successor is declared lost";
  if (carriedBy([...lost, member]) > MAX_METERING_POINTS) return "POINTS_TOO_MANY";
  if (roster.byId.has(member)) return null;
  const left = { ...roster, members: roster.members.filter(({ id }) => !lost.includes(id)) };
  const change = { kind: "admit", enrolment, isVoter: true } as const;
  const { edition } = protocolVersionInForce(genesis, state);
  const validated = validateRosterChange(
    left,
    delta,
    change,
    voters.verify,
    reservedClaims(genesis, state),
    edition,
  );
  return validated.kind === "accept" ? null : validated.code;
}

/**
 * Checks that no voter reports twice, is declared lost twice, or both reports and is declared lost. Only
 * voters can be declared lost.
 */
function validateReporters(
  voters: readonly { readonly id: string }[],
  reports: readonly ValidatedReport[],
  lost: readonly MemberId[],
): Verdict<null, RecoveryRefusal> {
  const members = reports.map(({ report }) => report.member);
  const twice = members.find((member, index) => members.indexOf(member) !== index);
  if (twice !== undefined) return reject("RECOVERY_TWO_REPORTS", twice);
  for (const [index, member] of lost.entries()) {
    if (members.includes(member)) return reject("RECOVERY_LOST_REPORTS", member);
    if (!voters.some(({ id }) => id === member) || lost.indexOf(member) !== index)
      return reject("RECOVERY_LOST_UNKNOWN", member);
  }
  return accept(null);
}

/**
 * Returns the prepared block of the highest round. If any block was decided, it is this one, because a
 * decided block is the only one prepared in later rounds.
 */
function highestPrepared(reports: readonly ValidatedReport[]): PreparedBlock | null {
  const found = reports.flatMap(({ prepared }) => (prepared === null ? [] : [prepared]));
  return found.reduce<PreparedBlock | null>(
    (highest, one) => (highest === null || one.round > highest.round ? one : highest),
    null,
  );
}

function sorted(members: readonly MemberId[]): readonly MemberId[] {
  return members.toSorted();
}
