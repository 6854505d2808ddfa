/**
 * Gives commands access to blocks, either from the store on disk or through the running agent that has locked
 * it.
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { LocalApi } from "../../api/endpoints.ts";
import type { LedgerHistory } from "../../api/history.ts";
import type { GatewayPaths } from "../../config/settings/partialLoad.ts";
import { isAgentError } from "../../core/errors.ts";
import type { Hash } from "../../core/hash.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { type Height, height } from "../../core/units.ts";
import type { BlockReader } from "../../history/storedBlocks.ts";
import { differenceFiles } from "../../history/totals/differenceFiles.ts";
import type { DifferenceStore } from "../../ports/differenceStore.ts";
import type { FrameSet } from "../../ports/frameStore.ts";
import type { GatewayAccess, LedgerReader } from "../dependencies.ts";
import { AppError } from "../failures/appError.ts";
import { whileStarting } from "../failures/whileStarting.ts";

/** The newest and the oldest block of a source, or null if no block has been committed yet. */
export type SourceHead = {
  readonly height: Height;
  readonly blockHash: Hash;
  /** The height that the chain starts at, which is 0 for the genesis. */
  readonly base: number;
} | null;

/** The heights of the newest block and of the state that the ledger starts with. */
export type LedgerExtent = { readonly height: number; readonly base: number };

/** What the reader needs for blocks. */
export type BlockSource = BlockReader & {
  head(): Promise<LedgerExtent | null>;
  /** Replaces the reader's errors, for callers that report everything unreadable with one code of their own. */
  readonly unreadable?: (height: number) => Error;
};

/** What the reader needs for blocks, states and the membership history. */
export type StateSource = BlockSource & {
  readonly kind?: LedgerSource["kind"];
  readonly history: Pick<LedgerHistory, "stateAfter" | "changeAbove">;
  /** The stored results of the final settlement. Without them, each is computed from the blocks. */
  readonly differences?: DifferenceStore;
};

/** Read access to all of a ledger. */
export type LedgerSource = BlockReader & {
  readonly kind: "store" | "agent";
  /** Direct access to the state and the outbox on disk, or null if the source is a running agent. */
  readonly reader: LedgerReader | null;
  readonly history: LedgerHistory;
  readonly differences?: DifferenceStore;
  head(): Promise<SourceHead>;
  frames(framesHash: Hash): Promise<FrameSet | null>;
  close(): Promise<void>;
};

/** Reports how much of a long read is done. */
export type Progress = (done: number, total: number) => void;

/** A source with the context of the street that its blocks belong to. */
export type OpenLedger<Source = LedgerSource> = { readonly source: Source; readonly context: LedgerContext };

/**
 * Whether the store or the agent is tried first. An agent cannot start while a command has the store open.
 */
export type SourceOrder = "store-first" | "agent-first";

/**
 * Opens a gateway's ledger through its store or its agent. The caller must close it.
 *
 * @throws AppError `LEDGER_ABSENT`; StoreError `STORE_LOCKED` if the agent that has locked the store does not
 *   respond
 */
export async function openLedgerSource(
  places: GatewayPaths,
  order: SourceOrder,
  dependencies: GatewayAccess,
): Promise<LedgerSource> {
  const source = await firstThatOpens(places, order, dependencies).catch(async (error: unknown) =>
    rethrow((await whileStarting(error, dependencies.nowMs(), places.api.socket)) ?? error),
  );
  return { ...source, differences: differenceFiles(places.dataDirectory) };
}

async function firstThatOpens(
  places: GatewayPaths,
  order: SourceOrder,
  dependencies: GatewayAccess,
): Promise<LedgerSource> {
  if (order === "agent-first") {
    const source = agentSource(dependencies.agentClient(places.api.socket));
    const isReachable = await source.head().then(
      () => true,
      (error) => (hasCode(error, "API_UNREACHABLE") ? false : rethrow(error)),
    );
    if (isReachable) return source;
  }
  // An agent that was too busy to answer the first time still holds the store, and is asked again.
  return storeSource(places, dependencies).catch(async (locked) => {
    if (!hasCode(locked, "STORE_LOCKED")) throw locked;
    const source = agentSource(dependencies.agentClient(places.api.socket));
    await source.head().catch((error) => rethrow(hasCode(error, "API_UNREACHABLE") ? locked : error));
    return source;
  });
}

async function storeSource(places: GatewayPaths, dependencies: GatewayAccess): Promise<LedgerSource> {
  const { dataDirectory } = places;
  if (!existsSync(join(dataDirectory, "ledger"))) throw new AppError("LEDGER_ABSENT", { dataDirectory });
  return sourceOfStore(await dependencies.openLedger(dataDirectory));
}

/** Returns the source for a store that is already open. */
export function sourceOfStore(reader: LedgerReader): LedgerSource {
  return {
    kind: "store",
    reader,
    history: reader.history,
    head: async () => {
      const head = await reader.head();
      return head === null ? null : { ...head, base: reader.base };
    },
    block: (at) => reader.block(at),
    ...(reader.blockRun && { blocks: reader.blockRun }),
    frames: (framesHash) => reader.frames(framesHash),
    close: () => reader.close(),
  };
}

/** Returns the source for a running agent. */
export function agentSource(client: LocalApi): LedgerSource {
  return {
    kind: "agent",
    reader: null,
    history: client,
    head: async () => {
      const { ledger } = await client.status();
      if (ledger.height === 0) return null;
      return { height: height(ledger.height), blockHash: ledger.head, base: ledger.base };
    },
    block: (at) => client.block(at),
    blocks: (range) => client.blocks(range),
    frames: (framesHash) => client.frames(framesHash),
    close: async () => {},
  };
}

function hasCode(error: unknown, code: string): boolean {
  return isAgentError(error) && error.code === code;
}

function rethrow(error: unknown): never {
  throw error;
}
