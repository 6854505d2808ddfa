/** Unpacks a data directory that a release wrote, and replays its blocks with today's code. */

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import type { Block } from "../../../agent/core/ledger/blocks/block.ts";
import { verifyNext } from "../../../agent/core/ledger/chain/chain.ts";
import { genesisState, ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import { type LedgerState, stateRoot } from "../../../agent/core/ledger/state/state.ts";
import { readGenesis } from "../../../agent/core/membership/readGenesis.ts";
import { height } from "../../../agent/core/units.ts";
import { verify } from "../../support/ledger/chainBuilder.ts";
import { accepted } from "./vector.ts";

/** The name of `NAME.tar.gz` and `NAME.json` in this folder. */
export type StoredLedgerName = "disconnection" | "dispatch";

/** What the release said about its ledger. */
export type ReleasedAnswers = {
  readonly height: number;
  readonly head: string;
  readonly stateRoot: string;
  /** The output of each command line with `--json`. */
  readonly answers: Readonly<Record<string, unknown>>;
};

/** The blocks of a ledger, the state that today's code computes from them, and the state that the release stored. */
export type Replay = {
  readonly blocks: readonly Block[];
  readonly state: LedgerState;
  readonly storedState: Uint8Array;
};

/** Returns what the release said about a stored ledger. */
export function releasedAnswers(name: StoredLedgerName): ReleasedAnswers {
  return JSON.parse(readFileSync(join(import.meta.dirname, `${name}.json`), "utf8"));
}

/** Unpacks a stored data directory into `data`, which must exist. */
export function unpackLedger(name: StoredLedgerName, data: string): void {
  execFileSync("tar", ["-xzf", join(import.meta.dirname, `${name}.tar.gz`), "--no-same-owner", "-C", data]);
}

/**
 * Verifies and applies every block of an unpacked ledger, beginning at its genesis.
 *
 * @throws when today's code refuses a block, or computes another state root than the block's header holds
 */
export async function replayLedger(data: string): Promise<Replay> {
  const genesis = accepted(readGenesis(new Uint8Array(readFileSync(join(data, "genesis.cbor"))), verify));
  const context = ledgerContext(genesis, verify);
  const store = await openStore(join(data, "ledger"));
  try {
    const head = (await store.head())!;
    const blocks: Block[] = [];
    let state = genesisState(context);
    while (state.height < head.height) {
      const at = height(state.height + 1);
      const verdict = verifyNext(context, state, (await store.block(at))!);
      if (verdict.kind !== "accept") throw new Error(`block ${at}: ${verdict.code} ${verdict.detail ?? ""}`);
      const { block } = verdict.value.validated;
      state = verdict.value.state;
      if (stateRoot(state) !== block.header.stateRoot) throw new Error(`block ${at}: another state root`);
      blocks.push(block);
    }
    return { blocks, state, storedState: head.state };
  } finally {
    await store.close();
  }
}
