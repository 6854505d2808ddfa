/** Verifies a street's upload files as the service does, and returns the flows that they prove. */
import { ExchangeError } from "../../config/stored/exchangeFiles.ts";
import {
  addInterval,
  closeFlows,
  type Flow,
  openFlows,
  type QuarterHourRange,
} from "../../core/exchange/flows.ts";
import type { Hash } from "../../core/hash.ts";
import type { KnownRosters } from "../../core/ledger/proofs/knownRosters.ts";
import { chainContext, type LedgerContext } from "../../core/ledger/state/context.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { MAX_GENESIS_FILE_BYTES, openGenesisFile } from "../../core/membership/genesisFile.ts";
import { MAX_UPLOAD_BYTES, openUpload } from "../../core/region/upload.ts";
import { mergeRosters, verifyBlocks, verifyRosterHistory } from "../../core/region/verifyUpload.ts";
import type { Verify } from "../../core/signature.ts";
import type { Verdict } from "../../core/verdict.ts";
import { readInputFile } from "../../files/inputFile.ts";

const MAX_FILE_BYTES = Math.max(MAX_UPLOAD_BYTES, MAX_GENESIS_FILE_BYTES);

/** The files of one street. The uploads are read again when they are needed, so that only one is in memory. */
export type StreetFiles = {
  context: LedgerContext | null;
  readonly uploads: { readonly path: string; readonly firstHeight: number }[];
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
      const [context, files] = [
        chainContext(genesis.value, verify),
        filesOf(chainIdOf(genesis.value.genesis.body)),
      ];
      if (context.epochs.length > (files.context?.epochs.length ?? 0)) files.context = context;
    } else {
      const { chainId, blocks } = accepted(
        path,
        openUpload(bytes, verify),
        "is neither a genesis nor an intact upload",
      );
      filesOf(chainId).uploads.push({ path, firstHeight: blocks[0]?.header.height ?? 0 });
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
): Promise<readonly Flow[]> {
  const { intervalMs } = context.genesis;
  const flows = openFlows(range);
  const hashes = new Map<number, Hash>();
  let rosters: KnownRosters = [];
  for (const { path } of uploads.toSorted((one, other) => one.firstHeight - other.firstHeight)) {
    const bytes = await readInputFile(path, MAX_FILE_BYTES);
    const upload = accepted(path, openUpload(bytes, context.voters.verify), "has changed");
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
      for (let at: number = header.from; at <= header.to; at++)
        addInterval(flows, at * intervalMs, intervalMs, proof?.intervals[at - header.from]?.totals ?? null);
    }
  }
  return closeFlows(flows);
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
