/**
 * Computes the order of DSO candidates independently of the production code.
 * @source docs/reference/protocol/consensus.md
 */
import { createHash } from "node:crypto";
import * as dagCbor from "@ipld/dag-cbor";

/** The DSO after a block, its term, and the number of blocks that it has served. */
export type ExpectedOffice = { readonly dso: string; readonly term: number; readonly blocks: number };

/**
 * Orders the candidates: the incumbent if its term continues, the others by hash, and then an incumbent whose term is
 * over. An incumbent that is no longer a voter is omitted. The simulator casts no DSO ballots.
 * @param before the office after the parent block, or null before the first block
 * @param termMax the number of blocks in a term
 * @param demoted the voters named in evidence, which come last
 */
export function expectedCandidates(
  voters: readonly string[],
  before: ExpectedOffice | null,
  termMax: number,
  seed: Uint8Array,
  demoted: ReadonlySet<string>,
): readonly string[] {
  const term = before?.term ?? 1;
  const draws = voters.map((voter) => ({
    voter,
    draw: createHash("sha256")
      .update(seed)
      .update(dagCbor.encode([term, voter]))
      .digest("hex"),
  }));
  const byHash = draws.sort((left, right) => (left.draw < right.draw ? -1 : 1)).map(({ voter }) => voter);
  const last = byHash.filter((voter) => demoted.has(voter));
  const others = byHash.filter((voter) => voter !== before?.dso && !demoted.has(voter));
  if (before === null || !voters.includes(before.dso) || demoted.has(before.dso)) return [...others, ...last];
  return before.blocks >= termMax ? [...others, before.dso, ...last] : [before.dso, ...others, ...last];
}
