/**
 * Plans the GridAdmin's steps in a recovery through a running gateway: the request, its withdrawal, and the signature
 * of the next epoch.
 *
 * @source docs/reference/protocol/recovery-requests.md
 */

import type { LocalApi } from "../../api/endpoints.ts";
import type { RecoveryProgress } from "../../api/recovery.ts";
import { bytes, decode, list } from "../../core/codec.ts";
import type { Hash } from "../../core/hash.ts";
import { MAX_REPORT_BYTES, readReport } from "../../core/ledger/chain/recoveryReport.ts";
import { type ReportedChain, validateReport } from "../../core/ledger/chain/validateReport.ts";
import { contextOfNext, type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { recoveryHash } from "../../core/membership/epoch.ts";
import { MAX_MEMBERS } from "../../core/membership/genesis.ts";
import type { GenesisFile } from "../../core/membership/genesisFile.ts";
import {
  encodeDocument,
  type RecoveryRequest,
  requestId,
  requestSignBytes,
} from "../../core/wire/recoveryDocuments.ts";
import { fewestLost } from "../../core/wire/recoveryStage.ts";
import type { Identity } from "../../ports/signer.ts";
import { ledgerOf } from "../admin/signingStreet.ts";
import { AppError } from "../failures/appError.ts";
import { headState } from "../ledger/reader/states.ts";
import { type RecoveryRecords, refuseSecondRecovery } from "./signedRecoveries.ts";
import { planNextEpoch, signNextEpoch, successionOf } from "./signRecovery.ts";

type RequestStep = {
  readonly kind: "request";
  /** The voters that will not come back. */
  readonly gone: readonly string[];
  /** The voters whose households are not expected to confirm. They remain members. */
  readonly without?: readonly string[] | undefined;
};
export type RecoveryStep = RequestStep | { readonly kind: "withdraw" | "complete" };

/** What a step will sign. All lists have names of gateways. */
export type StepReview = {
  readonly hash: Hash;
  /** The voters that the recovery removes. */
  readonly lost: readonly string[];
  /** The voters that are gone but remain members, so that they are moved out afterwards. */
  readonly kept: readonly string[];
  /** The voters whose reports are invalid and are not used. */
  readonly refused: readonly string[];
  /** The remaining members that will not join at once, because they have not confirmed or are offline. */
  readonly late: readonly string[];
};

export type PlannedStep = { readonly review: StepReview; commit(admin: Identity): Promise<unknown> };

export type RecoveringGateway = {
  readonly agent: LocalApi;
  readonly context: LedgerContext;
  /** The genesis file from which `context` was made. */
  readonly file: GenesisFile;
  readonly records: RecoveryRecords;
};

type Street = RecoveringGateway & { readonly progress: RecoveryProgress; readonly chain: ReportedChain };

const NOBODY = { lost: [], kept: [], refused: [], late: [] };
const SIGNED_STAGES: readonly string[] = ["offered", "entering", "lost"];
const ANSWERED_STAGES: readonly string[] = ["insufficient", "confirming", "renouncing", "signable"];
const WITHDRAWABLE_STAGES: readonly string[] = ["paused", "insufficient", "confirming"];

/** @throws AppError `RECOVERY_…`; ApiError */
export async function planStep(gateway: RecoveringGateway, step: RecoveryStep): Promise<PlannedStep> {
  const { agent, context } = gateway;
  const progress = await agent.recovery();
  if (SIGNED_STAGES.includes(progress.stage)) throw new AppError("RECOVERY_OUTDATED");

  const state = await headState({ source: ledgerOf(gateway), context });
  const street = { ...gateway, progress, chain: { context, state, hashAt: () => null } };
  switch (step.kind) {
    case "request":
      await refuseSecondRecovery(gateway.records, newestEpoch(context).chainId);
      return planRequest(street, step);
    case "withdraw":
      return planWithdrawal(street);
    case "complete":
      return planCompletion(street);
    default:
      return step satisfies never;
  }
}

function planRequest(street: Street, { gone: named, without = [] }: RequestStep): PlannedStep {
  const { progress, chain } = street;
  const { self, homes, standsStill, canCoordinate, stage } = progress;
  const hasBegun = homes.some(({ hasRenounced }) => hasRenounced);
  if (!standsStill && !hasBegun) throw new AppError("RECOVERY_NOT_NEEDED");
  if (!canCoordinate) throw new AppError("RECOVERY_UNABLE");

  const voters = homes.filter(({ isVoter }) => isVoter);
  const offline = voters.filter(({ isOnline }) => !isOnline).map(({ name }) => name);
  const gone = offline.filter((name) => named.includes(name));
  const areVoters = without.every((one) => voters.some(({ name }) => name === one));
  if (gone.length !== new Set(named).size || !areVoters) throw new AppError("RECOVERY_OUTDATED");

  const boundTo = homes.find(({ name }) => name === self)?.boundTo ?? self;
  if (boundTo !== self) throw new AppError("RECOVERY_ELSEWHERE", { gateway: boundTo });

  // Only the answers to an open request show which gateways cannot take part.
  const hasAnswers = ANSWERED_STAGES.includes(stage);
  const takingPart = voters.filter(({ name, isOnline, state, boundTo }) => {
    const isUnable = hasAnswers && (state === "unanswered" || state === "unable");
    return isOnline && !isUnable && !without.includes(name) && (boundTo ?? self) === self;
  });
  const count = fewestLost(voters.length, gone.length, takingPart);
  if (count === null) throw new AppError("RECOVERY_TOO_FEW");

  // Whatever would stop the recovery regardless of the reports must stop it before anybody renounces.
  const lost = gone.slice(0, count);
  planNextEpoch({ chain, reports: [], lost, isForced: true });

  // A gateway that has renounced needs a new epoch to vote again, even if the others go on without it.
  const height = hasBegun && lost.length === 0 ? null : chain.state.height;
  const ids = (names: readonly string[]) => names.map((name) => idOf(chain, name));
  const absent = ids(offline.filter((name) => !lost.includes(name)));
  const content = { coordinator: idOf(chain, self), lost: ids(lost), absent, height };
  return planSigning(street, content, { ...NOBODY, lost, kept: gone.slice(count) });
}

function planWithdrawal(street: Street): PlannedStep {
  const { progress, chain } = street;
  if (!WITHDRAWABLE_STAGES.includes(progress.stage)) throw new AppError("RECOVERY_OUTDATED");
  return planSigning(street, { coordinator: null, lost: [], absent: [], height: chain.state.height }, NOBODY);
}

function planSigning(
  { agent, context, progress, chain }: Street,
  content: Omit<RecoveryRequest, "number">,
  shown: Omit<StepReview, "hash">,
): PlannedStep {
  const request = { ...content, number: progress.number + 1 };
  return {
    review: { ...shown, hash: requestId(request) },
    commit: async (admin) => {
      successionOf(chain, admin);
      const signature = await admin.sign(requestSignBytes(request, newestEpoch(context)));
      return agent.submitRecovery(encodeDocument({ kind: "request", request, signature }));
    },
  };
}

async function planCompletion(street: Street): Promise<PlannedStep> {
  const { agent, file, records, progress } = street;
  const { self, stage, coordinator, homes } = progress;
  if (stage !== "signable") throw new AppError("RECOVERY_OUTDATED");
  if (coordinator !== self) throw new AppError("RECOVERY_ELSEWHERE", { gateway: coordinator });

  // One member's invalid report must not hold the street up, so it is left out and named in the review.
  const { chain, reports } = await validReports(street);
  const lost = homes.filter(({ isLost }) => isLost).map(({ name }) => name);
  const refused = homes
    .filter(({ state, isVoter }) => isVoter && state === "reported")
    .filter(({ name }) => !reports.some(({ report }) => report.member === idOf(chain, name)))
    .map(({ name }) => name);

  // The street waits only ten minutes for a home, and then closes the waiting intervals without its readings.
  const late = homes
    .filter(({ name, isLost }) => name !== self && !isLost)
    .filter(({ isOnline, state }) => !isOnline || (state !== "confirmed" && state !== "reported"))
    .map(({ name }) => name);

  const plan = planNextEpoch({ chain, reports, lost });
  const publish = (encoded: Uint8Array) =>
    agent.submitRecovery(encodeDocument({ kind: "genesis", file: encoded }));
  return {
    review: { ...NOBODY, hash: recoveryHash(plan.recovery), lost, refused, late },
    commit: async (admin) => (await signNextEpoch(file, chain, plan, { admin, records, publish })).published,
  };
}

/** Validates the voters' reports against this gateway's ledger. */
async function validReports({ agent, chain: { context, state } }: Street) {
  const encoded = await agent.recoveryReports();
  const listed = decode(encoded, list(bytes(1, MAX_REPORT_BYTES), MAX_MEMBERS), encoded.length);
  const read = (listed.kind === "accept" ? listed.value : []).map(readReport);
  const signed = read.flatMap((one) => (one.kind === "accept" ? [one.value] : []));

  const hashes = new Map([[state.height, state.head]]);
  for (const { report } of signed) {
    const { height } = report.head;
    const stored = height > 0 && height < state.height ? await agent.block(height) : null;
    if (stored !== null) hashes.set(height, stored.blockHash);
  }

  const chain: ReportedChain = { context, state, hashAt: (height) => hashes.get(height) ?? null };
  const validated = signed.map((one) => validateReport(chain, one));
  return { chain, reports: validated.flatMap((one) => (one.kind === "accept" ? [one.value] : [])) };
}

function idOf({ context, state }: ReportedChain, name: string): MemberId {
  const { members } = contextOfNext(context, state).roster;
  const member = members.find((one) => one.name === name);
  if (member === undefined) throw new AppError("RECOVERY_OUTDATED");
  return member.id;
}
