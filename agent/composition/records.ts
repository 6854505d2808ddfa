/**
 * Assembles the records service's dependencies from a data directory and a node, and the tools for readers.
 * This file is loaded only when one of them is needed.
 */
import { join, resolve } from "node:path";
import { systemClock } from "../adapters/clock/systemClock.ts";
import { openLogger } from "../adapters/log/pinoLogger.ts";
import { readCar, writeCar } from "../adapters/records/carFile.ts";
import { ipfsNode, objectStore } from "../adapters/records/externalStores.ts";
import { PACKING } from "../adapters/records/packing.ts";
import { recordFiles } from "../adapters/records/recordFiles.ts";
import { deleteProfileDays } from "../adapters/rings/profileRing.ts";
import { loadKeys } from "../adapters/signer/keyFiles.ts";
import { peerIdOf } from "../adapters/transport/peerId.ts";
import { readersKey } from "../adapters/transport/records/readersKey.ts";
import { connectAsReader, recordChannel } from "../adapters/transport/records/recordChannel.ts";
import type { GatewayVisitorAccess } from "../adapters/transport/visits/gatewayVisitorAccess.ts";
import type { VisitModules } from "../adapters/transport/visits/visitors.ts";
import type { Config } from "../config/settings/schema.ts";
import { keepsProfile } from "../config/stored/ownerFiles.ts";
import type { LedgerContext } from "../core/ledger/state/context.ts";
import { chainIdOf } from "../core/membership/genesis.ts";
import { readInputFile } from "../files/inputFile.ts";
import { decodeText } from "../files/textEncoding.ts";
import type { ExternalStore, ReaderTools, RecordsIo } from "../ports/records.ts";

const MIB = 1_048_576;
const MAX_SECRET_FILE_BYTES = 4_096;

export type Running = VisitModules & {
  readonly context: LedgerContext;
  readonly visitorAccess: GatewayVisitorAccess;
};

export const READER_TOOLS: ReaderTools = {
  packing: PACKING,
  recordsSecret: async (directory) => (await loadKeys(directory)).records,
  connect: (chainId, addresses) =>
    connectAsReader(chainId, addresses, {
      clock: systemClock({ trust: "assume" }),
      // Logs go to stderr, because stdout is for the command's output.
      logger: openLogger({ level: "warn", write: (line) => void process.stderr.write(line) }),
    }),
  writeCar,
  readCar,
};

export async function openRecordsIo(
  config: Config,
  recordsSecret: Uint8Array,
  running: Running,
): Promise<RecordsIo> {
  const { dataDirectory, records } = config;
  const stopping = new AbortController();
  const node = running.visitorAccess.admitReaders(peerIdOf(readersKey(chainIdOf(running.context.genesis))));
  return {
    files: recordFiles(join(dataDirectory, "records")),
    packing: PACKING,
    line: await recordChannel(node, running),
    outside: storesOf(config, stopping.signal),
    close: () => stopping.abort(),
    recordsSecret,
    roomBytes: records.maxMebibytes * MIB,
    makesRecords: records.make,
    isProfileWanted: async () => keepsProfile(dataDirectory),
    forgetProfile: ({ from, to }) =>
      deleteProfileDays(join(dataDirectory, "profile"), from * 1_000, to * 1_000),
  };
}

function storesOf(
  { dataDirectory, objectStore: bucket, ipfs }: Config,
  stopped: AbortSignal,
): readonly ExternalStore[] {
  const secretIn = (file: string) => async () =>
    decodeText(await readInputFile(resolve(dataDirectory, file), MAX_SECRET_FILE_BYTES))
      .split("\n", 1)
      .join("")
      .trim();
  return [
    ...(bucket === undefined
      ? []
      : [objectStore({ ...bucket, secret: secretIn(bucket.secretFile) }, stopped)]),
    ...(ipfs === undefined ? [] : [ipfsNode(ipfs.url, stopped)]),
  ];
}
