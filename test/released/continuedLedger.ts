/** Continues a stored ledger in this process, so that commands can sign changes to it without a running gateway. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { openStore } from "../../agent/adapters/store/levelStore.ts";
import type { LocalApi } from "../../agent/api/endpoints.ts";
import { encodeCommitCertificate } from "../../agent/core/consensus/certificateCodec.ts";
import { NO_ITEMS } from "../../agent/core/consensus/item.ts";
import { mandateFor } from "../../agent/core/consensus/mandate.ts";
import { signBytesOf } from "../../agent/core/consensus/message.ts";
import { assembleBlock } from "../../agent/core/ledger/blocks/assemble.ts";
import { type Block, encodeBlock } from "../../agent/core/ledger/blocks/block.ts";
import { rosterHistoryEntry } from "../../agent/core/ledger/chain/rosterHistoryEntry.ts";
import { contextOfNext, ledgerContext, seatingOf } from "../../agent/core/ledger/state/context.ts";
import { encodeState, readState } from "../../agent/core/ledger/state/state.ts";
import { memberIdOf } from "../../agent/core/membership/address.ts";
import { readGenesis } from "../../agent/core/membership/readGenesis.ts";
import { round } from "../../agent/core/units.ts";
import { HistoryGateway, type HistoryModules } from "../../agent/demo/site/historyGateway.ts";
import type { Signer } from "../../agent/ports/signer.ts";
import { agentOver } from "../support/accounts/billedHouse.ts";
import { type CliRun, edso, identityOf } from "../support/commands/cliWorld.ts";
import { keys } from "../support/commands/office.ts";
import { verify } from "../support/ledger/chainBuilder.ts";
import { REAL_DISK } from "../support/storage/realDisk.ts";
import { accepted } from "./formats/vector.ts";

export type ContinuedLedger = {
  readonly past: HistoryGateway;
  readonly agent: LocalApi;
  nowMs(): number;
  /** Moves the clock ahead of the ledger. */
  wait(durationMs: number): void;
  run(words: readonly string[]): Promise<CliRun>;
};

/** Runs `use` with a clock that stands at the end of the newest block. */
export async function withContinuedLedger(
  data: string,
  use: (ledger: ContinuedLedger) => Promise<void>,
): Promise<void> {
  const genesis = accepted(readGenesis(new Uint8Array(readFileSync(join(data, "genesis.cbor"))), verify));
  const context = ledgerContext(genesis, verify);
  const store = await openStore(join(data, "ledger"));
  const admin = identityOf(keys("grid-admin"));
  const voters = existsSync(join(data, "keys"))
    ? [await REAL_DISK.loadIdentity(join(data, "keys"))]
    : genesis.body.members.map(({ body }) => identityOf(keys(body.name)));
  const past = new AllVoters({ context, store, admin, gateway: admin, meters: [] }, voters);
  past.state = accepted(readState((await store.head())!.state));
  const agent = agentOver(past);
  const status = async () => ({ ...(await agent.status()), sync: { behindBy: 0 } });
  let waitedMs = 0;
  const nowMs = () => past.state.nextInterval * genesis.body.intervalMs + waitedMs;
  const wait = (durationMs: number) => {
    waitedMs += durationMs;
  };
  const overrides = {
    nowMs,
    verify,
    answers: "y",
    agentClient: () => ({ ...agent, status }) as LocalApi,
    loadIdentity: async (path: string) =>
      path === keys("grid-admin") ? admin : REAL_DISK.loadIdentity(path),
  };
  try {
    await use({ past, agent, nowMs, wait, run: (words) => edso([...words, "--data", data], overrides) });
  } finally {
    await store.close();
  }
}

/** Builds blocks without readings, which all voters sign. */
class AllVoters extends HistoryGateway {
  readonly #keys: readonly Signer[];

  constructor(modules: HistoryModules, keys: readonly Signer[]) {
    super(modules);
    this.#keys = keys;
  }

  override async settle(count: number): Promise<Block> {
    const { context, store } = this.modules;
    const next = contextOfNext(context, this.state);
    const { block, state } = assembleBlock(next, this.state, {
      parentCertificate: (await store.block(this.state.height))!.certificate,
      claim: mandateFor(seatingOf(next, this.state), round(0), null),
      late: [],
      intervals: Array.from({ length: count }, () => []),
      transactions: this.waiting.splice(0),
    });
    const place = { height: state.height, blockHash: state.head };
    const { voters, chainId, epoch } = next.voters;
    const common = { ...place, kind: "commit", round: round(0), held: NO_ITEMS } as const;
    const signers = [];
    for (const { id: voter } of voters) {
      const key = this.#keys.find(({ publicKey }) => memberIdOf(publicKey) === voter)!;
      signers.push({
        ...common,
        voter,
        signature: await key.sign(signBytesOf({ ...common, voter }, chainId, epoch)),
      });
    }
    const encoded = encodeBlock(block);
    const certificate = encodeCommitCertificate({ ...common, signers }, voters);
    await store.commit(
      { ...place, block: encoded, certificate },
      encodeState(state),
      rosterHistoryEntry(encoded, certificate, state),
    );
    this.state = state;
    return block;
  }
}
