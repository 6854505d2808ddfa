/** The CPU time of one gateway for a round of 100 members, compared with the paper's contract on revm. */
import { strictEqual } from "node:assert";
import { openStore } from "../../../../agent/adapters/store/levelStore.ts";
import { quorum } from "../../../../agent/core/consensus/quorum.ts";
import { readBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import { type ChainEntry, verifyNext } from "../../../../agent/core/ledger/chain/chain.ts";
import { genesisState, type LedgerContext } from "../../../../agent/core/ledger/state/context.ts";
import { encodeState } from "../../../../agent/core/ledger/state/state.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { median } from "../../timing.ts";
import { type Figure, rounded, type Size } from "../figure.ts";
import { cpuMs } from "./cpuTime.ts";
import { asGateway, signedChain, verifyRaw } from "./signedChain.ts";
import { solidityRoundsMs } from "./solidity.ts";
import { accepted, trafficOf, VotingGateway } from "./votingGateway.ts";

const MEMBERS = 100;
/** The fewest signatures that decide a round: every reading, and a quorum each of PREPAREs and COMMITs. */
const SIGNATURES = MEMBERS + 2 * quorum(MEMBERS);
/** The rounds of each measurement, and the sizes of the other streets whose trades are compared. */
const RUNS = {
  whole: { ours: 80, withTraffic: 80, revm: 20, compared: [3, 4, 5, 7, 12, 30, 200, 500] },
  quick: { ours: 80, withTraffic: 40, revm: 10, compared: [3, 7] },
  smoke: { ours: 2, withTraffic: 2, revm: 2, compared: [] },
} as const satisfies Record<Size, unknown>;

/** Measures both sides, and fails unless the contract computes the same trades as edso. */
export async function wholeRound(size: Size): Promise<readonly Omit<Figure, "id">[]> {
  const run = RUNS[size];
  const { context, entries } = signedChain(MEMBERS, run.ours);
  const times = { ours: [] as number[], revm: [] as number[], signatures: [] as number[] };
  await withQuorumRounds(asGateway(context), async (roundMs) => {
    // The sides take turns, because the speed of a shared core changes by a factor of two within a minute.
    for await (const revmMs of solidityRoundsMs({ members: MEMBERS, rounds: run.revm }, run.compared)) {
      times.revm.push(revmMs);
      for (const entry of entries.slice(times.ours.length, times.ours.length + run.ours / run.revm))
        times.ours.push(await roundMs(entry));
      times.signatures.push(signaturesAloneMs());
    }
  });
  const ourMs = warmMedian(times.ours);
  const revmMs = warmMedian(times.revm);
  const signaturesMs = warmMedian(times.signatures);
  const trafficMs = warmMedian(await trafficRoundsMs(asGateway(context), entries.slice(0, run.withTraffic)));
  const facts = [
    `${rounded(ourMs)} vs. ${rounded(revmMs)} ms`,
    `its ${SIGNATURES} signatures alone take ${rounded(signaturesMs)} ms`,
    `with every message and the journals ${rounded(trafficMs)} ms, ${rounded(revmMs / trafficMs)} ×`,
    `equal trades for ${Math.min(MEMBERS, ...run.compared)} to ${Math.max(MEMBERS, ...run.compared)} members`,
  ];
  const what = "speed of a round with 100 members, relative to Solidity on revm";
  return [{ what, unit: "×", value: revmMs / ourMs, target: { atLeast: 1.5 }, baseline: facts.join("; ") }];
}

/**
 * Gives `use` a function that verifies a block with its readings and COMMITs, stores it, and returns the CPU time.
 * Another quorum of signatures stands for the PREPAREs.
 */
function withQuorumRounds(
  context: LedgerContext,
  use: (roundMs: (entry: ChainEntry) => Promise<number>) => Promise<void>,
): Promise<void> {
  return withTemporaryDirectory(async (directory) => {
    const store = await openStore(directory);
    let state = genesisState(context);
    await use(async (entry) => {
      const fromMs = cpuMs();
      state = accepted(verifyNext(context, state, entry)).state;
      verifyRaw(quorum(MEMBERS));
      await store.commit(entry, encodeState(state));
      return cpuMs() - fromMs;
    }).finally(() => store.close());
  });
}

/** Also reads and verifies the message of every member, signs a reading and two votes, and writes both journals. */
export function trafficRoundsMs(context: LedgerContext, entries: readonly ChainEntry[]): Promise<number[]> {
  const { dso } = accepted(readBlock(entries[0]!.block)).header;
  const self = context.roster.members.find(({ id }) => id !== dso)!;
  const rounds = entries.map((entry) => ({ entry, traffic: trafficOf(context, self, entry) }));
  return withTemporaryDirectory(async (directory) => {
    const gateway = await VotingGateway.open(context, self, directory);
    const times: number[] = [];
    for (const { entry, traffic } of rounds) {
      const fromMs = cpuMs();
      const { head } = await gateway.play(traffic);
      times.push(cpuMs() - fromMs);
      strictEqual(head, entry.blockHash);
    }
    await gateway.close();
    return times;
  });
}

function signaturesAloneMs(): number {
  const fromMs = cpuMs();
  verifyRaw(SIGNATURES);
  return cpuMs() - fromMs;
}

/** Both sides are slower in their first rounds, so only the second half counts. */
function warmMedian(times: readonly number[]): number {
  return median(times.slice(times.length >> 1));
}
