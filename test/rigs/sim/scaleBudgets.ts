/** The cost budgets of one height in a street of n members, and the table that compares a run with them. */
import { expectedQuorum } from "./expectedQuorum.ts";
import type { HeightCost } from "./scaleStreet.ts";

/** The most that any height may cost. */
export type Budget = { readonly [Figure in Exclude<keyof HeightCost, "height">]: number };

/**
 * The longest signed reading has 192 bytes, and its envelope has 16.
 * @source docs/reference/protocol/consensus.md
 */
const READING_BYTES = 208;
/** A PREPARE or COMMIT has a signature, block hash, voter index, height, round and envelope. */
const VOTE_BYTES = 144;
/** A trade, residual or missing entry has two addresses of 20 bytes and an amount. */
const ENTRY_BYTES = 56;
const HEADER_BYTES = 512;
/** The size of a certificate without its signatures and bitmap. */
const CERTIFICATE_REST_BYTES = 40;

/**
 *   Returns the budget of a street of n members with quorum q.
 * - A gateway's own bytes are a reading, a PREPARE and a COMMIT.
 * - A block has n readings, at most 2 n trades and residuals, and the parent's certificate of 64 q bytes, a bitmap and
 *   40 more bytes.
 * - A gateway verifies n readings on arrival and n in the block, one proposal, 2 n votes and the parent's q signatures.
 * The DSO verifies n more while it builds the block.
 * - A gateway syncs the reading, the PREPARE, the COMMIT and the block. The DSO also syncs the PROPOSAL.
 */
export function budgetFor(members: number): Budget {
  const certificateBytes = 64 * expectedQuorum(members) + Math.ceil(members / 8) + CERTIFICATE_REST_BYTES;
  const blockBytes = HEADER_BYTES + certificateBytes + members * READING_BYTES + 2 * members * ENTRY_BYTES;
  const ownBytes = READING_BYTES + 2 * VOTE_BYTES;
  const dsoBytes = ownBytes + VOTE_BYTES + blockBytes;
  return {
    ownBytes,
    dsoBytes,
    heardBytes: members * ownBytes + VOTE_BYTES + blockBytes,
    blockBytes,
    certificateBytes,
    verifications: 5 * members + expectedQuorum(members) + 1,
    fsyncs: 5,
  };
}

/** Formats each figure's maximum, mean and budget, and lists the figures that exceed their budget. */
export function budgetLines(
  costs: readonly HeightCost[],
  budget: Budget,
): { readonly lines: readonly string[]; readonly over: readonly string[] } {
  const figures = Object.keys(budget) as (keyof Budget)[];
  const over: string[] = [];
  const rows = figures.map((figure) => {
    const values = costs.map((cost) => cost[figure]);
    const largest = Math.max(...values);
    const mean = values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length);
    if (!(largest <= budget[figure])) over.push(figure);
    return [figure, String(largest), mean.toFixed(0), String(budget[figure])];
  });
  const lines = [["a height", "largest", "mean", "budget"], ...rows].map(([name, ...cells]) =>
    [name!.padEnd(18), ...cells.map((cell) => cell.padStart(9))].join("  "),
  );
  return { lines, over };
}
