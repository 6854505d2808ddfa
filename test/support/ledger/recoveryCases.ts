/**
 * Builds recoveries and reports with real signatures. A test can replace each part by one that it expects to be
 * refused.
 */
import { encode } from "../../../agent/core/codec.ts";
import { cborPreparedCertificate } from "../../../agent/core/consensus/certificateCodec.ts";
import { signBytesOf } from "../../../agent/core/consensus/message.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import type { AssembledBlock } from "../../../agent/core/ledger/blocks/assemble.ts";
import { encodeBlock } from "../../../agent/core/ledger/blocks/block.ts";
import {
  type PreparedReport,
  type RecoveryReport,
  reportSignBytes,
  type SignedReport,
} from "../../../agent/core/ledger/chain/recoveryReport.ts";
import type { ReportedChain } from "../../../agent/core/ledger/chain/validateReport.ts";
import { type LedgerContext, newestEpoch } from "../../../agent/core/ledger/state/context.ts";
import { type RecoveryBody, recoverySignBytes } from "../../../agent/core/membership/epoch.ts";
import type { SignedRecovery } from "../../../agent/core/membership/genesisFile.ts";
import { round as roundOf } from "../../../agent/core/units.ts";
import { secretKeyOf } from "../streets/memoryStreet.ts";
import { type ChainBuilder, memberNamed } from "./chainBuilder.ts";
import { signMessage } from "./fixtureSignatures.ts";
import { quorumOf } from "./testCertificates.ts";

/** Signs a recovery with the named key. */
export function signRecovery(recovery: RecoveryBody, key = "grid-admin"): SignedRecovery {
  return { recovery, signature: signMessage(secretKeyOf(key), recoverySignBytes(recovery)) };
}

/** Returns the chain in the form against which reports are validated. */
export function reportedChain({ context, state, entries }: ChainBuilder): ReportedChain {
  return { context, state, hashAt: (height) => entries[height - 1]?.blockHash ?? ZERO_HASH };
}

/** Returns the report of the named gateway with the given changes, signed by the key named `key`. */
export function reportBy(
  chain: ChainBuilder,
  name: string,
  changes: Partial<RecoveryReport> = {},
  key = name,
): SignedReport {
  const { number: epoch, chainId } = newestEpoch(chain.context);
  const report: RecoveryReport = {
    member: memberNamed(chain.context, name).id,
    epoch,
    chainId,
    head: { height: chain.state.height, hash: chain.state.head },
    certificate: chain.headCertificate,
    prepared: null,
    isSound: true,
    ...changes,
  };
  return { report, signature: signMessage(secretKeyOf(key), reportSignBytes(report)) };
}

/** Returns the proof that a block was prepared in the given round. By default a quorum of its voters signs. */
export function preparedOf(
  context: LedgerContext,
  assembled: AssembledBlock,
  round = 0,
  signers = quorumOf(context),
): PreparedReport {
  const { height, head: blockHash } = assembled.state;
  const place = { height, round: roundOf(round), blockHash };
  const signed = signers.map((voter) => {
    const name = context.roster.byId.get(voter)?.name ?? "stranger";
    const { chainId, epoch } = context.voters;
    const bytes = signBytesOf({ kind: "prepare", ...place, voter }, chainId, epoch);
    return { voter, signature: signMessage(secretKeyOf(name), bytes) };
  });
  const certificate = { ...place, signers: signed };
  const encoded = encode(cborPreparedCertificate(certificate, context.voters.voters));
  return { height, certificate: encoded, block: encodeBlock(assembled.block) };
}
