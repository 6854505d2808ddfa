/** The demo's house of three flats on a real store. The test settles its blocks, and commands reach it as an agent. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { BlockRange } from "../../../agent/api/blocks.ts";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import { decode } from "../../../agent/core/codec.ts";
import { AgentError } from "../../../agent/core/errors.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  MAX_TRANSACTION_BYTES,
  signedTransaction,
} from "../../../agent/core/ledger/state/transaction.ts";
import {
  lastSequence,
  validateTransaction,
} from "../../../agent/core/ledger/transactions/validateTransaction.ts";
import { balanceOf } from "../../../agent/core/market/accounts.ts";
import { accountNumbered } from "../../../agent/core/market/siteAccount.ts";
import { type IntervalIndex, intervalIndex } from "../../../agent/core/units.ts";
import { createHouse } from "../../../agent/demo/site/createHouse.ts";
import { settleUntil } from "../../../agent/demo/site/demoSite.ts";
import type { HistoryGateway } from "../../../agent/demo/site/historyGateway.ts";
import { blockRun } from "../../../agent/history/storedBlocks.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { ledgerHistory } from "../../../agent/services/ledger/ledgerHistory.ts";
import { transactionPool } from "../../../agent/services/pools/transactionPool.ts";
import { transactionView } from "../../../agent/services/views/governanceView.ts";
import { QUARTER_MS } from "../base/quarterMs.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { type CliOverrides, type CliRun, edso, NOW_MS } from "../commands/cliWorld.ts";
import { queuelessChanges } from "../fakes/queuelessChanges.ts";
import { REAL_DISK } from "../storage/realDisk.ts";

/** In this zone the clocks go forward in the house's second night. */
export const HOUSE_TIME = new LocalTime("Europe/Berlin");
export const HOUR_MS = 3_600_000;

export type BilledHouse = {
  readonly directory: string;
  readonly past: HistoryGateway;
  /** Runs a command with `--data`, answering yes. */
  run(words: string | readonly string[], overrides?: CliOverrides): Promise<CliRun>;
  /** Runs a command that must succeed, and returns its output. */
  ok(words: string | readonly string[]): Promise<string>;
  /** Runs a command that must fail, and returns its error code. */
  code(words: string | readonly string[]): Promise<string>;
  until(local: string): Promise<void>;
  /** Writes the content to a new file, and returns its path. */
  file(content: string | Uint8Array): Promise<string>;
  balance(account: number): bigint;
};

/** Returns the interval at a local time such as `2025-03-29` or `2025-03-29 06:00`. */
export function houseInterval(local: string, intervalMs = QUARTER_MS): IntervalIndex {
  return intervalIndex(HOUSE_TIME.instantOf(local) / intervalMs);
}

/**
 * Runs `act` with the house. Accounts 1 and 2 rent the first two flats from the first day on, and the third is vacant.
 */
export function withBilledHouse(
  act: (house: BilledHouse) => Promise<void>,
  { firstDay = "2025-03-29", intervalMs = QUARTER_MS, nowMs = () => NOW_MS } = {},
): Promise<void> {
  return withTemporaryDirectory(async (directory) => {
    const past = await createHouse(
      { dataDirectory: directory, flats: 3, intervalMs, timeZone: HOUSE_TIME.zone },
      houseInterval(firstDay, intervalMs),
      REAL_DISK,
    );
    const house = houseOf(directory, past, nowMs);
    const day = firstDay.split("-").reverse().join(".");
    try {
      await house.ok(
        `site move --file ${await house.file(`Wohnung;Konto;Einzug;Mieter\nFlat 1;1;${day};Jörg <b>\nflat-2;0002;${day};=Two\n`)}`,
      );
      await act(house);
    } finally {
      await past.modules.store.close();
    }
  });
}

function houseOf(directory: string, past: HistoryGateway, nowMs: () => number): BilledHouse {
  const run: BilledHouse["run"] = (words, overrides) =>
    edso([...(typeof words === "string" ? words.split(" ") : words), "--data", directory], {
      ...REAL_DISK,
      agentClient: () => agentOver(past),
      openLedger: () => Promise.reject(new AgentError("STORE_LOCKED")),
      verify: past.modules.context.voters.verify,
      nowMs,
      answers: "y",
      ...overrides,
    });
  let files = 0;
  return {
    directory,
    past,
    run,
    ok: async (words) => {
      const { exit, out, error } = await run(words);
      if (exit !== 0) throw new Error(`${words}: ${error}`);
      return out;
    },
    code: async (words) => /(?:why: +|code: )([A-Z_]{5,})/.exec((await run(words)).error)?.[1] ?? "none",
    until: (local) => settleUntil(past, houseInterval(local, past.modules.context.genesis.intervalMs)),
    file: async (content) => {
      const path = join(directory, `${++files}.csv`);
      await writeFile(path, content);
      return path;
    },
    balance: (account) => balanceOf(past.state.money, accountNumbered(account)),
  };
}

/** Returns a fake agent that settles a block whenever a command waits for one. */
export function agentOver(past: HistoryGateway): LocalApi {
  const { context, store } = past.modules;
  const submit = async (encoded: Uint8Array) => {
    const read = decode(encoded, signedTransaction, MAX_TRANSACTION_BYTES);
    const verdict = read.kind === "accept" ? validateTransaction(context, past.state, read.value) : read;
    const pool = transactionPool(context, () => 0);
    for (const signed of past.waiting) pool.add(signed);
    const taken = verdict.kind === "accept" ? pool.add(verdict.value) : verdict;
    if (taken.kind !== "accept") throw new AgentError("API_REFUSED", { apiCode: taken.code });
    past.waiting.push(taken.value);
    return transactionView(taken.value, String);
  };
  return {
    ...ledgerHistory(store),
    submit,
    ...queuelessChanges(submit),
    charter: async () => ({
      nextAdminSequence: lastSequence(past.state, GRID_ADMIN) + 1,
      waitingAdminTransactions: past.waiting
        .filter(({ transaction }) => transaction.signer === GRID_ADMIN)
        .map((signed) => toHex(encodeTransaction(signed))),
    }),
    block: past.ledger.block,
    blocks: (range: BlockRange) => blockRun(store, range),
    frames: async () => null,
    status: async () => ({ ledger: { ...past.state, base: store.base }, settlement: {}, notices: [] }),
    dso: () => past.settle(1).then(() => ({ nextAdminSequence: lastSequence(past.state, GRID_ADMIN) + 1 })),
  } as unknown as LocalApi;
}
