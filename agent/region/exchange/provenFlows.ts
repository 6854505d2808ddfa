/** Verifies a street's upload files as the service does, and returns the flows that they prove. */
import { ExchangeError } from "../../config/stored/exchangeFiles.ts";
import {
  addInterval,
  closeFlows,
  type Flow,
  flowIntervalOf,
  openFlows,
  type QuarterHourRange,
} from "../../core/exchange/flows.ts";
import type { TakenDeficit } from "../../core/exchange/statement.ts";
import type { Hash } from "../../core/hash.ts";
import type { KnownRosters } from "../../core/ledger/proofs/knownRosters.ts";
import { chainContext, type LedgerContext } from "../../core/ledger/state/context.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { MAX_GENESIS_FILE_BYTES, openGenesisFile } from "../../core/membership/genesisFile.ts";
import { type Policy, policyHash } from "../../core/membership/policy.ts";
import { MAX_UPLOAD_BYTES, openUpload } from "../../core/region/upload.ts";
import {
  mergeRosters,
  verifyBlocks,
  verifyRosterHistory,
  verifyStatus,
} from "../../core/region/verifyUpload.ts";
import type { Verify } from "../../core/signature.ts";
import type { Verdict } from "../../core/verdict.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { signedPricesAt } from "./signedPrices.ts";

const MAX_FILE_BYTES = Math.max(MAX_UPLOAD_BYTES, MAX_GENESIS_FILE_BYTES);

/** The files of one street. The uploads are read again when they are needed, so that only one is in memory. */
export type StreetFiles = {
  context: LedgerContext | null;
  readonly uploads: { readonly path: string; readonly firstHeight: number; readonly hasPolicies: boolean }[];
};

/**
 * Sorts genesis files and upload files by the chain id of their street.
 *
 * @throws ExchangeError `EXCHANGE_FILE_INVALID`; FileError
 */
export async function filesByStreet(
  paths: readonly string[],
  verify: Verify,
): Promise<ReadonlyMap<string, StreetFiles>> {
  const streets = new Map<string, StreetFiles>();
  const filesOf = (chainId: Hash) => {
    const files = streets.get(chainId) ?? { context: null, uploads: [] };
    streets.set(chainId, files);
    return files;
  };
  for (const path of paths) {
    const bytes = await readInputFile(path, MAX_FILE_BYTES);
    const genesis = openGenesisFile(bytes, verify);
    if (genesis.kind === "accept") {
      const context = chainContext(genesis.value, verify);
      const files = filesOf(chainIdOf(genesis.value.genesis.body));
      if (context.epochs.length > (files.context?.epochs.length ?? 0)) files.context = context;
    } else {
      const { chainId, blocks, status } = accepted(
        path,
        openUpload(bytes, verify),
        "is neither a genesis nor an intact upload",
      );
      filesOf(chainId).uploads.push({
        path,
        firstHeight: blocks[0]?.header.height ?? 0,
        hasPolicies: status.policies.length > 0,
      });
    }
  }
  return streets;
}

/**
 * Returns a street's flows. Its uploads may overlap and may leave gaps.
 *
 * @throws ExchangeError `EXCHANGE_FILE_INVALID`; FileError
 */
export async function provenFlows(
  context: LedgerContext,
  { uploads }: StreetFiles,
  range: QuarterHourRange,
  stated: { readonly currency: string; readonly deficits: readonly TakenDeficit[] },
): Promise<readonly Flow[]> {
  const { intervalMs } = context.genesis;
  const sources = { ...stated, intervalMs, policies: await signedPolicies(context, uploads) };
  const flows = openFlows(range);
  const hashes = new Map<number, Hash>();
  let rosters: KnownRosters = [];
  for (const { path } of uploads.toSorted((one, other) => one.firstHeight - other.firstHeight)) {
    const upload = await uploadIn(path, context);
    const added = accepted(
      path,
      verifyRosterHistory(context, rosters, upload.rosterHistory),
      "has an invalid membership history",
    );
    rosters = mergeRosters(rosters, added);
    for (const { header, proof, hash } of accepted(
      path,
      verifyBlocks(context, rosters, upload),
      "does not prove its blocks",
    )) {
      const known = hashes.get(header.height);
      if (known === hash) continue;
      if (known !== undefined)
        throw invalid(path, `has another block at height ${header.height} than an earlier file`);
      hashes.set(header.height, hash);
      for (let at: number = header.from; at <= header.to; at++) {
        const uploaded = proof?.intervals[at - header.from];
        const prices = signedPricesAt(sources, {
          interval: at,
          height: header.height,
          policyVersion: uploaded?.totals.policyVersion ?? null,
          stated: uploaded?.terms === undefined ? "unknown" : uploaded.terms.tariff,
        });
        addInterval(flows, at * intervalMs, intervalMs, flowIntervalOf(uploaded, prices));
      }
    }
  }
  return closeFlows(flows);
}

/** Returns the policies of the genesis and of all uploads, by version. A policy may arrive after its blocks. */
async function signedPolicies(
  context: LedgerContext,
  uploads: StreetFiles["uploads"],
): Promise<ReadonlyMap<number, Policy>> {
  const policies = new Map(context.genesis.policies.map(({ policy }) => [policy.version, policy]));
  for (const { path } of uploads.filter(({ hasPolicies }) => hasPolicies)) {
    const { status } = await uploadIn(path, context);
    accepted(path, verifyStatus(context, status), "does not prove its policies");
    for (const { policy } of status.policies) {
      if (policyHash(policies.get(policy.version) ?? policy) !== policyHash(policy))
        throw invalid(path, `has another policy ${policy.version} than an earlier file`);
      policies.set(policy.version, policy);
    }
  }
  return policies;
}

async function uploadIn(path: string, { voters }: LedgerContext) {
  return accepted(path, openUpload(await readInputFile(path, MAX_FILE_BYTES), voters.verify), "has changed");
}

function accepted<Value>(path: string, verdict: Verdict<Value>, fault: string): Value {
  if (verdict.kind === "accept") return verdict.value;
  throw invalid(path, `${fault} (${`${verdict.code} ${verdict.detail ?? ""}`.trim()})`);
}

function invalid(path: string, fault: string): ExchangeError {
  return new ExchangeError("EXCHANGE_FILE_INVALID", {
    path,
    why: `${path} ${fault}`,
    fix: "ask the street for its newest genesis file and for new upload files",
  });
}
