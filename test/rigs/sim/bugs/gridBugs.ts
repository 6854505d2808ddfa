/** Planted bugs in grid instructions, offers and source restrictions. */
import type { PlantedBug } from "../plantedBugSpec.ts";

/**
 * Each row has a name, a file in `agent/core/`, the original text, its replacement, and a four-member seed that detects
 * the bug.
 */
const TABLE = [
  ["offers and conditions in edition 3", "membership/contracts.ts", "grid: 4", "grid: 3", 1],
  [
    "a word is taken twice",
    "ledger/transactions/grid/applyInstruction.ts",
    "instruction.number !== due",
    "instruction.number > due",
    2,
  ],
  ["a wish for solar brings diesel", "grid/restriction.ts", "return isOfFuel &&", "return", 2],
  ["a plan of the same block is judged", "grid/gridMarket.ts", " && givenAt !== height", "", 4],
  [
    "a reward comes on top of the price",
    "grid/feedInResponse.ts",
    "feedInRequest.price - supplierBuys",
    "feedInRequest.price",
    22,
  ],
  ["edition 5 settles on paper", "membership/contracts.ts", "physicalFlows: 5", "physicalFlows: 6", 1],
  [
    "an offer names its least in edition 3",
    "membership/contracts.ts",
    "leastDispatch: 5",
    "leastDispatch: 3",
    1,
  ],
] as const;

export const GRID_BUGS: readonly PlantedBug[] = TABLE.map(([name, file, from, to, firstSeed]) => ({
  name: `grid: ${name}`,
  patches: [{ file: `agent/core/${file}`, from, to }],
  hunts: [{ mode: "grid", members: 4 }],
  firstSeed,
}));
