/** Provides a data directory with a genesis and a ledger that real agents agreed on, for the commands that read it. */

import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { StoreError } from "../../../agent/adapters/store/storeError.ts";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import type { LedgerReader } from "../../../agent/app/dependencies.ts";
import { AgentError } from "../../../agent/core/errors.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { blockRun } from "../../../agent/history/storedBlocks.ts";
import type { ArchiveStore } from "../../../agent/ports/archiveStore.ts";
import type { FrameStore } from "../../../agent/ports/frameStore.ts";
import type { LedgerStore } from "../../../agent/ports/ledgerStore.ts";
import type { Release } from "../../../agent/ports/outbox.ts";
import { ledgerHistory } from "../../../agent/services/ledger/ledgerHistory.ts";
import { NO_CHANGES } from "../fakes/memoryChanges.ts";
import { memoryFrames } from "../fakes/memoryFrames.ts";
import { memoryStore, type StoreDisk } from "../fakes/memoryStore.ts";
import { wrappedStore } from "../fakes/wrappedStore.ts";
import { signPolicy, testPolicy } from "../ledger/testPolicy.ts";
import { MemoryStreet } from "../streets/memoryStreet.ts";
import { type CliOverrides, writeConfig } from "./cliWorld.ts";

/** The ledger of one gateway, and the street that it belongs to. */
export type CliStreet = {
  readonly street: MemoryStreet;
  readonly disk: StoreDisk;
  release: Release | null;
};

/** Returns two gateways after five intervals, in each of which dep1 sold 300 Wh to dep2. */
export async function agreedStreet(): Promise<CliStreet> {
  const street = new MemoryStreet({
    gateways: 2,
    policiesFrom: (first) => [signPolicy(testPolicy(first))],
  });
  await street.start();
  await street.pass(6, { dep1: [500, 200], dep2: [0, 400] });
  await street.stop();
  const { storeDisk: disk, outboxDisk } = street.gateway("dep1");
  if (disk.blocks.length < 4) throw new Error(`only ${disk.blocks.length} blocks`);
  return { street, disk, release: outboxDisk.lastRelease };
}

/** Writes the street's files into `directory`, and returns the data directory, which has a started ledger. */
export async function writeStreet({ street }: CliStreet, directory: string): Promise<string> {
  await writeConfig(directory);
  await mkdir(join(directory, "ledger"));
  await writeFile(join(directory, "genesis.cbor"), encodeGenesis(street.genesis));
  return directory;
}

/** Returns a copy of the disk that a test may corrupt. */
export function copyOf({ disk }: CliStreet): StoreDisk {
  return {
    blocks: disk.blocks.map((block) => ({
      ...block,
      block: Uint8Array.from(block.block),
      certificate: Uint8Array.from(block.certificate),
    })),
    state: Uint8Array.from(disk.state),
  };
}

/**
 * Returns the dependencies that read a stopped agent's disk, outbox release and frames. They count the open readers.
 */
export function stopped(
  disk: StoreDisk,
  release: Release | null,
  frames: FrameStore = memoryFrames(),
): CliOverrides & { open(): number } {
  let opened = 0;
  return {
    open: () => opened,
    openLedger: async (): Promise<LedgerReader> => {
      const store = memoryStore(disk);
      opened += 1;
      return {
        base: store.base,
        head: () => store.head(),
        block: (at) => store.block(at),
        history: ledgerHistory(store, disk.statements),
        frames: (framesHash) => frames.find(framesHash),
        lastRelease: async () => release,
        close: async () => {
          opened -= 1;
          await store.close();
        },
      };
    },
  };
}

/** Returns the dependencies of a running agent that holds the store and serves `disk`. */
export function running(agreed: CliStreet, disk: StoreDisk = agreed.disk): CliOverrides {
  const { agent } = agreed.street.gateway("dep1");
  const never = () => Promise.reject(new AgentError("UNEXPECTED"));
  const client: LocalApi = {
    status: () => agent.status(),
    intervals: (at) => agent.intervals(at),
    block: (at) => memoryStore(disk).block(at),
    blocks: (range) => blockRun(memoryStore(disk), range),
    frames: (framesHash) => agent.frames(framesHash),
    ...ledgerHistory(memoryStore(disk), disk.statements),
    dso: () => agent.governance.dso(),
    evidence: () => agent.governance.evidence(),
    charter: () => agent.governance.charter(),
    policies: () => agent.money.policies(),
    tariff: () => agent.money.tariff(),
    accounts: () => agent.money.accounts(),
    headers: never,
    pointers: never,
    probeHardware: never,
    joining: never,
    buildUpload: never,
    takeAnswer: never,
    treasurer: never,
    recordAccounts: never,
    copyHolders: never,
    copyBlock: never,
    continueAlone: never,
    recovery: never,
    recoveryReports: never,
    submitRecovery: never,
    confirmRecovery: never,
    castBallot: never,
    grid: never,
    placeOffer: never,
    placeCondition: never,
    bids: never,
    placeBid: never,
    queuePrices: never,
    surplus: never,
    surplusConsent: never,
    uploadConsent: never,
    surplusClaim: never,
    surplusWithdraw: never,
    votes: never,
    propose: never,
    vote: never,
    swapMeter: never,
    records: never,
    access: never,
    orderRecords: never,
    askDesk: never,
    profile: never,
    ...NO_CHANGES,
    submit: never,
    commits: () => {
      throw new AgentError("UNEXPECTED");
    },
  };
  return {
    openLedger: () => Promise.reject(new StoreError("STORE_LOCKED", { directory: "x" })),
    agentClient: () => client,
  };
}

/** Returns the reader by which commands read a store and its statement archives. It has no frames and no outbox. */
export function readerOf(store: LedgerStore, statements: ArchiveStore): LedgerReader {
  const nothing = async () => null;
  return {
    ...wrappedStore(store, {}),
    history: ledgerHistory(store, statements),
    frames: nothing,
    lastRelease: nothing,
  };
}
