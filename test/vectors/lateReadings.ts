/**
 * Late readings, worked out from docs/reference/protocol/late-energy.md with the prices of marketTerms.ts.
 *
 * The premium per kWh for grid-mix is 450 · 1,001 / 1,000 = 450.45, so 451. For diesel it is 700.7, so 701, which is
 * the highest. Consumption costs the higher of 400,001 + 451 = 400,452 and the trade price + 1,500 + 701. Generation
 * earns the lower of 100,499 and the trade price. With the trade price 333,333, the two prices are 400,452 and 100,499.
 */
import type { MeterRole } from "../../agent/core/membership/enrolment.ts";
import type { GridMode } from "../../agent/core/membership/genesis.ts";
import type { HandTerms } from "./marketIntervals.ts";

/** A late reading of the member A, and the expected result. */
export type HandLate = {
  readonly name: string;
  readonly mode: GridMode;
  /** One number for each register, import before export, in Wh. */
  readonly did: Readonly<Partial<Record<MeterRole, readonly bigint[]>>>;
  /** The number of intervals in the gap that it covers. A value of 1 means a measured reading. */
  readonly intervals: number;
  /** Carries of the readings before and after it. */
  readonly carries?: readonly [before: bigint, after: bigint];
  readonly policy: HandTerms["policy"];
  readonly expected: {
    readonly against: string;
    readonly generated: bigint;
    readonly consumed: bigint;
    readonly prices: readonly [consumed: bigint, generated: bigint];
    /** A's amount. The opposite account gets the same amount with the other sign. */
    readonly amount: bigint;
  };
};

export const HAND_LATE: readonly HandLate[] = [
  {
    // A generated 3 of the 10 Wh itself. The other 7 Wh at 400,452 cost 2,803.164, so 2,804.
    name: "one interval late: its position",
    mode: "grid-tied",
    did: { generation: [3n], consumption: [10n] },
    intervals: 1,
    policy: {},
    expected: {
      against: "supplier",
      generated: 3n,
      consumed: 10n,
      prices: [400_452n, 100_499n],
      amount: -2_804n,
    },
  },
  {
    // It is unknown how much generation and consumption coincided. 3 Wh earn 301.497, so 301. 10 Wh cost 4,004.52, so
    // 4,005.
    name: "two intervals late: both as a whole",
    mode: "grid-tied",
    did: { generation: [3n], consumption: [10n] },
    intervals: 2,
    policy: {},
    expected: {
      against: "supplier",
      generated: 3n,
      consumed: 10n,
      prices: [400_452n, 100_499n],
      amount: -3_704n,
    },
  },
  {
    // Consumption is priced at the cap, 1,000,000 + 1,500 + 701, and generation at the floor. 3 Wh earn 30. 10 Wh cost
    // 10,022.01, so 10,023.
    name: "islanded, where an auction was held",
    mode: "islanded",
    did: { generation: [3n], consumption: [10n] },
    intervals: 2,
    policy: { pricing: "auction", floor: 10_000n, cap: 1_000_000n },
    expected: {
      against: "imbalance",
      generated: 3n,
      consumed: 10n,
      prices: [1_002_201n, 10_000n],
      amount: -9_993n,
    },
  },
  {
    // E_C = 5 − 4 exported − 3 carried before + 1 carried to the next reading = −1. This Wh earns the price of
    // generation, 100.499, so 100. The 5 Wh earn 502.495, so 502.
    name: "consumed comes out below 0",
    mode: "grid-tied",
    did: { generation: [5n], grid: [0n, 4n] },
    intervals: 2,
    carries: [-3n, -1n],
    policy: {},
    expected: {
      against: "supplier",
      generated: 5n,
      consumed: -1n,
      prices: [400_452n, 100_499n],
      amount: 602n,
    },
  },
  {
    // 11 kW carry 2,750 Wh in a quarter of an hour, 5,500 in two.
    name: "more than the connection carries",
    mode: "grid-tied",
    did: { generation: [0n], consumption: [5_501n] },
    intervals: 2,
    policy: {},
    expected: { against: "quarantined", generated: 0n, consumed: 5_501n, prices: [0n, 0n], amount: 0n },
  },
];
