/**
 * Intervals with money, worked out from docs/reference/protocol/market.md. They cover settlement, credit, auctions and
 * preferences. The street is that of marketIntervals.ts. Lists are in the order B, D, C, A, and ties use the same order
 * starting at position `interval` mod 4. Accounts are sorted by name and address together: carbon, fees, imbalance, the
 * members, rounding, supplier.
 *
 * Unless an interval says otherwise, the prices in micro-coins (µ) per kWh are as follows. The trade price is 333,333
 * and the fee 1,500. The supplier sells at 400,001 and buys at 100,499. Carbon costs 1,001 µ/kg. Diesel emits 700
 * g/kWh, and the supplier's grid-mix 450.
 */
import { does, type HandInterval, seller } from "./marketIntervals.ts";

export const HAND_TERMS: readonly HandInterval[] = [
  {
    // 8 mod 4 = 0 puts B before A. B's 2 Wh cost 666.666, paid as 667 and received as 666, with a fee of 3 and carbon
    // of 2 · 700 · 1,001 / 10^6 = 1.4014, so 2. A's 3 Wh cost 999.999, paid as 1,000 and received as 999, with a fee of
    // 4.5, so 5, and carbon of 2.1021, so 3. D feeds in the other 2 Wh for 200.998, so 200. The balances are B 10,000 −
    // 667 − 3 − 2, A −1,000 − 5 − 3, and D 666 + 999 + 200. The rounding account gets 1 + 1.
    name: "what a trade costs",
    interval: 8,
    mode: "grid-tied",
    members: [does("A", 0n, 3n), does("B", 0n, 2n), does("C", 0n, 0n), seller("D", 7n, "diesel")],
    standing: [],
    terms: { policy: {}, accounts: [["B", 10_000n]] },
    expected: {
      missing: [],
      trades: [
        ["D", "B", 2n],
        ["D", "A", 3n],
      ],
      signal: [7n, 5n, 0n, 2n],
      stop: "no-deficit",
      orders: [],
      residuals: [["D", "fed-in", 2n]],
      settlement: {
        price: 333_333n,
        ineligible: [],
        trades: [
          { price: 333_333n, paid: 667n, received: 666n, fee: 3n, carbon: 2n, fuels: [["diesel", 2n]] },
          { price: 333_333n, paid: 1_000n, received: 999n, fee: 5n, carbon: 3n, fuels: [["diesel", 3n]] },
        ],
        residuals: [{ price: 100_499n, amount: 200n, carbon: 0n }],
      },
      accounts: [
        ["carbon", 5n],
        ["fees", 8n],
        ["B", 9_328n],
        ["D", 1_865n],
        ["A", -1_008n],
        ["rounding", 2n],
        ["supplier", -200n],
      ],
    },
  },
  {
    // The credit limit is 2,000, and C's own is 0. A at −2,000 and C at 0 are not above their limits, so they buy from
    // the supplier. B at −1,999 is above its limit. The deficit is therefore only B's 2, and 2 of D's 4 are unsold. B
    // pays 672 as above. The supplier pays D 200. C's 1 Wh costs 400.001, so 401, with carbon of 450 · 1,001 / 10^6 =
    // 0.45, so 1. A's 3 Wh cost 1,200.003, so 1,201, with carbon of 1.35, so 2.
    name: "who is out of credit buys from the supplier",
    interval: 12,
    mode: "grid-tied",
    members: [does("A", 0n, 3n), does("B", 0n, 2n), does("C", 0n, 1n), seller("D", 4n, "diesel")],
    standing: [],
    terms: {
      policy: { creditLimit: 2_000n, creditLimits: [["C", 0n]] },
      accounts: [
        ["A", -2_000n],
        ["B", -1_999n],
        ["supplier", 3_999n],
      ],
    },
    expected: {
      missing: [],
      trades: [["D", "B", 2n]],
      signal: [4n, 2n, 0n, 2n],
      stop: "no-deficit",
      orders: [],
      residuals: [
        ["D", "fed-in", 2n],
        ["C", "bought", 1n],
        ["A", "bought", 3n],
      ],
      settlement: {
        price: 333_333n,
        ineligible: ["C", "A"],
        trades: [
          { price: 333_333n, paid: 667n, received: 666n, fee: 3n, carbon: 2n, fuels: [["diesel", 2n]] },
        ],
        residuals: [
          { price: 100_499n, amount: 200n, carbon: 0n },
          { price: 400_001n, amount: 401n, carbon: 1n },
          { price: 400_001n, amount: 1_201n, carbon: 2n },
        ],
      },
      accounts: [
        ["carbon", 5n],
        ["fees", 3n],
        ["B", -2_671n],
        ["D", 866n],
        ["C", -402n],
        ["A", -3_203n],
        ["rounding", 1n],
        ["supplier", 5_401n],
      ],
    },
  },
  {
    // As before, but islanded. A pays the imbalance account, without carbon. Its order is renewed unchanged, as if A
    // were missing. But A was measured, and its 3 Wh are within the limit of 1 plus the tolerance of two meters with
    // steps of 1 Wh.
    name: "who is out of credit in an islanded street",
    interval: 12,
    mode: "islanded",
    members: [does("A", 0n, 3n), does("B", 0n, 2n), does("C", 0n, 0n), seller("D", 4n, "diesel")],
    standing: [["A", 1n, 5n]],
    terms: {
      policy: { creditLimit: 2_000n },
      accounts: [
        ["A", -2_000n],
        ["supplier", 2_000n],
      ],
    },
    expected: {
      missing: [],
      trades: [["D", "B", 2n]],
      signal: [4n, 2n, 0n, 2n],
      stop: "no-deficit",
      orders: [["A", 14, 1n, 5n]],
      compliance: [["A", 1n, 3n, false, "complied"]],
      residuals: [["A", "imbalance", 3n]],
      settlement: {
        price: 333_333n,
        ineligible: ["A"],
        trades: [
          { price: 333_333n, paid: 667n, received: 666n, fee: 3n, carbon: 2n, fuels: [["diesel", 2n]] },
        ],
        residuals: [{ price: 400_001n, amount: 1_201n, carbon: 0n }],
      },
      accounts: [
        ["carbon", 2n],
        ["fees", 3n],
        ["imbalance", 1_201n],
        ["B", -672n],
        ["D", 666n],
        ["A", -3_201n],
        ["rounding", 1n],
        ["supplier", 2_000n],
      ],
    },
  },
  {
    // The supply S is D's 5 from 10,000 upwards, and C's 4 more from 30,000 upwards. The demand D(p) is A's 6 up to
    // 40,001, and B's 4 up to 25,000. The volume is min(5, 10) = 5 up to 25,000, min(5, 6) = 5 up to 29,999, min(9, 6)
    // = 6 from 30,000 to 40,001, and 0 above. The imbalance is 3 throughout the best range, so the price is its middle,
    // 70,001 / 2 = 35,000. A buys 6. D is cheaper and sells 5, and C sells the sixth. 8 mod 4 = 0 puts D before C. C's
    // cap of 4 and its limit leave 4 unsold, and B's limit leaves 4 unmet. 5 Wh cost 175 with a fee of 7.5, so 8. 1 Wh
    // costs 35 with a fee of 1.5, so 2. B's 4 Wh at 400,001 cost 1,600.004, so 1,601, with carbon of 4 · 450 · 1,001 /
    // 10^6 = 1.8, so 2. C's 4 Wh at 100,499 earn 401.996, so 401.
    name: "an auction that limits end",
    interval: 8,
    mode: "grid-tied",
    members: [does("A", 0n, 6n), does("B", 0n, 4n), seller("C", 5n, "biogas"), seller("D", 5n, "solar")],
    standing: [],
    terms: {
      policy: { pricing: "auction", floor: 10_000n, cap: 100_000n },
      accounts: [],
      bids: [
        { member: "C", side: "sell", limit: 30_000n, cap: 4n },
        { member: "A", side: "buy", limit: 40_001n, cap: 100n },
        { member: "B", side: "buy", limit: 25_000n, cap: 100n },
      ],
    },
    expected: {
      missing: [],
      trades: [
        ["D", "A", 5n],
        ["C", "A", 1n],
      ],
      signal: [10n, 10n, 4n, 4n],
      stop: "limits",
      orders: [],
      residuals: [
        ["B", "bought", 4n],
        ["C", "fed-in", 4n],
      ],
      settlement: {
        price: 35_000n,
        ineligible: [],
        trades: [
          { price: 35_000n, paid: 175n, received: 175n, fee: 8n, carbon: 0n, fuels: [["solar", 5n]] },
          { price: 35_000n, paid: 35n, received: 35n, fee: 2n, carbon: 0n, fuels: [["biogas", 1n]] },
        ],
        residuals: [
          { price: 400_001n, amount: 1_601n, carbon: 2n },
          { price: 100_499n, amount: 401n, carbon: 0n },
        ],
      },
      accounts: [
        ["carbon", 2n],
        ["fees", 10n],
        ["B", -1_603n],
        ["D", 175n],
        ["C", 436n],
        ["A", -220n],
        ["supplier", 1_200n],
      ],
    },
  },
  {
    // Floor and cap are both 20,000, so that is the price. 9 mod 4 = 1 gives the order D, C, A, B. A prefers wind, so
    // it first takes C's 3. D then sells A the 1 that it lacks, and sells B 2. 3 Wh cost 60 with a fee of 4.5, so 5. 1
    // Wh costs 20 with a fee of 1.5, so 2. 2 Wh cost 40 with a fee of 3.
    name: "a wish moves pairs and nothing else",
    interval: 9,
    mode: "grid-tied",
    members: [does("A", 0n, 4n), does("B", 0n, 2n), seller("C", 3n, "wind"), seller("D", 3n, "solar")],
    standing: [],
    terms: {
      policy: { pricing: "auction", floor: 20_000n, cap: 20_000n },
      accounts: [],
      bids: [{ member: "A", side: "buy", limit: 20_000n, cap: 100n, fuel: "wind" }],
    },
    expected: {
      missing: [],
      trades: [
        ["C", "A", 3n],
        ["D", "A", 1n],
        ["D", "B", 2n],
      ],
      signal: [6n, 6n, 0n, 0n],
      stop: "balanced",
      orders: [],
      residuals: [],
      settlement: {
        price: 20_000n,
        ineligible: [],
        trades: [
          { price: 20_000n, paid: 60n, received: 60n, fee: 5n, carbon: 0n, fuels: [["wind", 3n]] },
          { price: 20_000n, paid: 20n, received: 20n, fee: 2n, carbon: 0n, fuels: [["solar", 1n]] },
          { price: 20_000n, paid: 40n, received: 40n, fee: 3n, carbon: 0n, fuels: [["solar", 2n]] },
        ],
        residuals: [],
      },
      accounts: [
        ["fees", 10n],
        ["B", -43n],
        ["D", 60n],
        ["C", 60n],
        ["A", -87n],
      ],
    },
  },
  {
    // T = 2 of 12. D's quota is 16/12 = 1 remainder 4. C's is 8/12 = 0 remainder 8, so C gets the last Wh. D has 7
    // unsold and C 3. Of the 3 that may be fed in, D's quota is 21/10 = 2 remainder 1, and C's is 9/10 = 0 remainder 9,
    // so C gets the third. D may deliver 1 + 2, and C 1 + 1. D wanted 9 before. D delivered 8, and its limit of 7 with
    // two meters of 1 Wh allows 9. C delivered 4, and its limit of 1 with the same tolerance allows 3. All 10 are still
    // fed in, for 703.493 and 301.497. 1 Wh costs 333.333 with a fee of 1.5.
    name: "more than the street may feed in",
    interval: 8,
    mode: "grid-tied",
    members: [does("A", 0n, 2n), does("B", 0n, 0n), seller("C", 4n, "solar"), seller("D", 8n, "solar")],
    standing: [
      ["C", 1n, 2n],
      ["D", 7n, 9n, true],
    ],
    terms: { policy: { feedInLimit: 3n }, accounts: [] },
    expected: {
      missing: [],
      trades: [
        ["D", "A", 1n],
        ["C", "A", 1n],
      ],
      signal: [12n, 2n, 0n, 10n],
      stop: "no-deficit",
      orders: [
        ["D", 10, 3n, 9n],
        ["C", 10, 2n, 4n],
      ],
      residuals: [
        ["D", "fed-in", 7n],
        ["C", "fed-in", 3n],
      ],
      compliance: [
        ["D", 7n, 8n, true, "complied"],
        ["C", 1n, 4n, false, "exceeded"],
      ],
      settlement: {
        price: 333_333n,
        ineligible: [],
        trades: [
          { price: 333_333n, paid: 334n, received: 333n, fee: 2n, carbon: 0n, fuels: [["solar", 1n]] },
          { price: 333_333n, paid: 334n, received: 333n, fee: 2n, carbon: 0n, fuels: [["solar", 1n]] },
        ],
        residuals: [
          { price: 100_499n, amount: 703n, carbon: 0n },
          { price: 100_499n, amount: 301n, carbon: 0n },
        ],
      },
      accounts: [
        ["fees", 4n],
        ["D", 1_036n],
        ["C", 634n],
        ["A", -672n],
        ["rounding", 2n],
        ["supplier", -1_004n],
      ],
    },
  },
  {
    // T = 1. D's quota is 4/6 and C's 2/6, so D sells it. 3 and 2 are unsold, which is 5 less than may be fed in. These
    // 5 are split over the 6 and 3 that the orders withhold. D gets 30/9 = 3 remainder 3. C gets 15/9 = 1 remainder 6,
    // and the last Wh. The new limits are 4 + 3 of 10 for D, and 2 + 2 of 5 for C.
    name: "orders of generation raised by the room that is left",
    interval: 12,
    mode: "grid-tied",
    members: [does("A", 0n, 1n), does("B", 0n, 0n), seller("C", 2n, "solar"), seller("D", 4n, "solar")],
    standing: [
      ["C", 2n, 5n],
      ["D", 4n, 10n, true],
    ],
    terms: { policy: { feedInLimit: 10n }, accounts: [] },
    expected: {
      missing: [],
      trades: [["D", "A", 1n]],
      signal: [6n, 1n, 0n, 5n],
      stop: "no-deficit",
      orders: [
        ["D", 14, 7n, 10n],
        ["C", 14, 4n, 5n],
      ],
      residuals: [
        ["D", "fed-in", 3n],
        ["C", "fed-in", 2n],
      ],
      compliance: [
        ["D", 4n, 4n, true, "complied"],
        ["C", 2n, 2n, false, "complied"],
      ],
      settlement: {
        price: 333_333n,
        ineligible: [],
        trades: [
          { price: 333_333n, paid: 334n, received: 333n, fee: 2n, carbon: 0n, fuels: [["solar", 1n]] },
        ],
        residuals: [
          { price: 100_499n, amount: 301n, carbon: 0n },
          { price: 100_499n, amount: 200n, carbon: 0n },
        ],
      },
      accounts: [
        ["fees", 2n],
        ["D", 634n],
        ["C", 200n],
        ["A", -336n],
        ["rounding", 1n],
        ["supplier", -501n],
      ],
    },
  },
];
