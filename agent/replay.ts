/** Many blocks verified one after another, their signatures on all cores. It needs promises, so core cannot have it. */
import {
  type ChainEntry,
  type ChainRefusal,
  type VerifiedBlock,
  verifyNext,
} from "./core/ledger/chain/chain.ts";
import type { LedgerContext } from "./core/ledger/state/context.ts";
import type { LedgerState } from "./core/ledger/state/state.ts";
import type { Verdict } from "./core/verdict.ts";
import type { BatchVerify } from "./ports/signer.ts";

/** Blocks that are judged while nothing else is: some 150 signatures, a tenth of a second on the smallest Pi. */
const RUN_BYTES = 32_768;

/** A block, and what `verifyNext` says of it. */
export type Replayed = { readonly entry: ChainEntry; readonly verdict: Verdict<VerifiedBlock, ChainRefusal> };

type Entries = Iterable<ChainEntry> | AsyncIterable<ChainEntry>;

/**
 * @param context of the chain; where its `verify` is a {@link BatchVerify}, that is used
 * @param from state before the first block
 * @param entries in order; read a little ahead
 * @returns each with its verdict, up to the first that is refused
 * @throws what `entries` throws, after the blocks before
 */
export async function* replay(
  context: LedgerContext,
  from: LedgerState,
  entries: Entries,
): AsyncGenerator<Replayed> {
  const { together = async (judge) => judge() } = context.voters.verify as Partial<BatchVerify>;
  let state = from;
  for await (const run of runsOf(entries))
    for (const replayed of await together(() => verifyRun(context, state, run))) {
      yield replayed;
      if (replayed.verdict.kind !== "accept") return;
      state = replayed.verdict.value.state;
    }
}

function verifyRun(
  context: LedgerContext,
  from: LedgerState,
  run: readonly ChainEntry[],
): readonly Replayed[] {
  const replayed: Replayed[] = [];
  let state = from;
  for (const entry of run) {
    const verdict = verifyNext(context, state, entry);
    replayed.push({ entry, verdict });
    if (verdict.kind !== "accept") break;
    state = verdict.value.state;
  }
  return replayed;
}

async function* runsOf(entries: Entries): AsyncGenerator<readonly ChainEntry[]> {
  let run: ChainEntry[] = [];
  let bytes = 0;
  try {
    for await (const entry of entries) {
      run.push(entry);
      bytes += entry.block.length;
      if (bytes < RUN_BYTES) continue;
      yield run;
      [run, bytes] = [[], 0];
    }
  } catch (error) {
    yield run;
    throw error;
  }
  yield run;
}
