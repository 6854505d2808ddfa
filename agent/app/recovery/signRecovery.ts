/** Plans and signs the next epoch of a street that has lost its quorum. The command and the web UI both use it. */

import { isProvenBy } from "../../core/consensus/recoveryCount.ts";
import { planRecovery, type RecoveryPlan } from "../../core/ledger/chain/recover.ts";
import type { ReportedChain, ValidatedReport } from "../../core/ledger/chain/validateReport.ts";
import { contextOfNext } from "../../core/ledger/state/context.ts";
import { recoveryLine } from "../../core/ledger/state/successions.ts";
import { type MemberId, shortName } from "../../core/membership/address.ts";
import type { Enrolment } from "../../core/membership/enrolment.ts";
import { recoverySignBytes } from "../../core/membership/epoch.ts";
import { encodeGenesisFile, type GenesisFile, openGenesisFile } from "../../core/membership/genesisFile.ts";
import type { SuccessionStatement } from "../../core/membership/successionStatement.ts";
import type { Identity } from "../../ports/signer.ts";
import { AppError } from "../failures/appError.ts";
import { tooFewAdvice } from "./advice.ts";
import { publishOnce, type RecoveryRecords } from "./signedRecoveries.ts";

/** What a recovery is made from. `lost` has names or addresses. */
export type RecoveryInput = {
  readonly chain: ReportedChain;
  readonly reports: readonly ValidatedReport[];
  readonly lost: readonly string[];
  readonly successor?: Enrolment | undefined;
  /** True to accept a recovery that the reports do not prove. */
  readonly isForced?: boolean;
};

export type Signing<Result> = {
  readonly admin: Identity;
  readonly records: RecoveryRecords;
  /** Hands the encoded genesis file of the new epoch to the user or the agent. */
  publish(encoded: Uint8Array): Promise<Result>;
};

/** A signed recovery, with the genesis file of its epoch. */
export type SignedEpoch<Result> = {
  readonly plan: RecoveryPlan;
  readonly next: GenesisFile;
  readonly published: Result;
};

/**
 * Returns the key succession that leads from the GridAdmin key of the genesis to the key of `admin`.
 *
 * @param directory where the key is stored, for the error message
 * @throws AppError `RECOVERY_NOT_ADMIN` if there is none
 */
export function successionOf(
  { context, state }: ReportedChain,
  admin: Identity,
  directory?: string,
): readonly SuccessionStatement[] {
  const line = recoveryLine(context.genesis, state, admin.publicKey);
  if (line !== null) return line;

  throw new AppError("RECOVERY_NOT_ADMIN", {
    ...(directory !== undefined && { directory }),
    why: "according to the given blocks, this key belongs neither to the GridAdmin nor to a named successor",
  });
}

/** @throws AppError `RECOVERY_REFUSED`, `RECOVERY_TOO_FEW` */
export function planNextEpoch(input: RecoveryInput): RecoveryPlan {
  const { chain, reports, successor, isForced = false } = input;
  const { roster } = contextOfNext(chain.context, chain.state);
  const lost = input.lost.map((typed): MemberId => {
    const name = shortName(typed, chain.context.genesis);
    const member = roster.members.find((candidate) => candidate.name === name || candidate.id === name);
    if (member === undefined) throw refused(`unknown member ${name}`);
    return member.id;
  });

  const plan = planRecovery(chain, reports, lost, successor);
  if (plan.kind !== "accept") {
    const member = roster.members.find(({ id }) => id === plan.detail)?.name ?? plan.detail;
    throw refused(`${plan.code} ${member ?? ""}`);
  }

  const { count } = plan.value;
  if (isProvenBy(count) || isForced) return plan.value;

  const { voters, needed, sound, missing } = count;
  const why = `${needed} valid reports from the ${voters} voters are needed to prove what was decided; found ${sound}, ${missing} too few`;
  const fix = tooFewAdvice(count, reports.length, lost.length);
  throw new AppError("RECOVERY_TOO_FEW", { why, fix, needed, sound, missing });
}

/**
 * Signs a plan, checks the result as a gateway will, and publishes it unless the epoch has another recovery.
 *
 * @param file the genesis file of the epoch that ends
 * @throws AppError `RECOVERY_NOT_ADMIN`, `RECOVERY_REFUSED`; the errors of {@link publishOnce}
 */
export async function signNextEpoch<Result>(
  file: GenesisFile,
  chain: ReportedChain,
  plan: RecoveryPlan,
  { admin, records, publish }: Signing<Result>,
): Promise<SignedEpoch<Result>> {
  const recovery = { ...plan.recovery, line: successionOf(chain, admin) };
  const signed = { recovery, signature: await admin.sign(recoverySignBytes(recovery)) };
  const next = { genesis: file.genesis, recoveries: [...file.recoveries, signed], adopted: plan.adopted };

  const encoded = encodeGenesisFile(next);
  const validated = openGenesisFile(encoded, chain.context.voters.verify);
  if (validated.kind !== "accept") throw refused(`${validated.code} ${validated.detail ?? ""}`);

  const published = await publishOnce(records, recovery, () => publish(encoded));
  return { plan: { ...plan, recovery }, next, published };
}

function refused(why: string): AppError {
  return new AppError("RECOVERY_REFUSED", { why: why.trim() });
}
