/**
 * Verifies many blocks in order, with their signatures checked on all cores. It uses promises, so it cannot
 * be part of the core.
 */
import {
  type ChainEntry,
  type ChainRefusal,
  type VerifiedBlock,
  verifyNext,
} from "../core/ledger/chain/chain.ts";
import type { LedgerContext } from "../core/ledger/state/context.ts";
import type { LedgerState } from "../core/ledger/state/state.ts";
import type { Verdict } from "../core/verdict.ts";
import type { BatchVerify } from "../ports/signer.ts";

/**
 * Size of the blocks that are validated without yielding to the event loop. They have about 150 signatures,
 * and take a tenth of a second on the smallest Pi.
 */
const RUN_BYTES = 32_768;

/** A block with the verdict of `verifyNext`. */
export type Replayed = { readonly entry: ChainEntry; readonly verdict: Verdict<VerifiedBlock, ChainRefusal> };

type Entries = Iterable<ChainEntry> | AsyncIterable<ChainEntry>;

/**
 * Yields each block with its verdict, up to and including the first that is refused. If `entries` throws, the
 * error is passed on after the preceding blocks have been yielded.
 *
 * @param context if its `verify` is a {@link BatchVerify}, signatures are verified in parallel
 * @param from the state before the first block
 * @param entries the blocks in order; they are read slightly ahead
 */
export async function* replay(
  context: LedgerContext,
  from: LedgerState,
  entries: Entries,
): AsyncGenerator<Replayed> {
  const { together = async (validate) => validate() } = context.voters.verify as Partial<BatchVerify>;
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
