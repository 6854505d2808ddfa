/**
 * Samples of a settled interval: minimal, with each part alone, and with all parts. Most lists have another member's
 * entry before Anna's, so that her inclusion proof shows what is omitted and which indexes remain.
 */

import type { Correction } from "../../../../agent/core/ledger/settlement/correction.ts";
import type { SettledInterval } from "../../../../agent/core/ledger/settlement/settledInterval.ts";
import type { StreetTotals } from "../../../../agent/core/ledger/settlement/streetTotals.ts";
import type { IntervalOutcome } from "../../../../agent/core/market/balance.ts";
import type { ResidualEntry, Settlement, TradeEntry } from "../../../../agent/core/market/settle.ts";
import { HOUSE } from "../../../../agent/core/market/siteAccount.ts";
import { intervalIndex, microCoins, pricePerKwh, wh } from "../../../../agent/core/units.ts";
import { GRID_RECORD } from "./grid.ts";
import { READINGS } from "./readings.ts";
import { CUT_EVENTS_BY_KIND, TENANT } from "./site.ts";
import { ORDERS } from "./state.ts";
import { ANNA, BEN, CARA, DAVID, eachAlone, type OptionalFields, type Samples } from "./values.ts";

const AT = intervalIndex(3_001);

const MINIMAL: SettledInterval = {
  interval: AT,
  readings: [],
  outcome: {
    interval: AT,
    positions: [],
    missing: [],
    trades: [],
    signal: { excess: wh(1_201n), deficit: wh(1_202n), unmet: wh(203n), unsold: wh(204n) },
    stop: "balanced",
    orders: [],
    residuals: [],
  },
  compliance: [],
  settlement: null,
};

const OUTCOME: IntervalOutcome = {
  ...MINIMAL.outcome,
  missing: [{ member: BEN, reason: "port-gone" }],
  trades: [
    { from: CARA, to: DAVID, wh: wh(205n) },
    { from: ANNA, to: CARA, wh: wh(206n) },
  ],
  stop: "limits",
  orders: [ORDERS.generation, ORDERS.consumption],
  residuals: [
    { member: DAVID, kind: "bought", wh: wh(207n) },
    { member: CARA, kind: "imbalance", wh: wh(208n) },
    { member: ANNA, kind: "fed-in", wh: wh(209n) },
  ],
};

const TRADE: TradeEntry = {
  price: pricePerKwh(210_210n),
  paid: microCoins(43_211n),
  received: microCoins(42_212n),
  fee: microCoins(613n),
  carbon: microCoins(214n),
  fuels: [
    ["solar", wh(115n)],
    ["undeclared", wh(16n)],
  ],
};
const RESIDUAL: ResidualEntry = {
  price: pricePerKwh(340_217n),
  amount: microCoins(70_218n),
  carbon: microCoins(219n),
};

const SETTLEMENT: Settlement = {
  policyVersion: 7,
  price: pricePerKwh(210_220n),
  ineligible: [ANNA, BEN],
  trades: [TRADE, { ...TRADE, paid: microCoins(43_221n) }],
  residuals: [
    RESIDUAL,
    { ...RESIDUAL, amount: microCoins(70_222n) },
    { ...RESIDUAL, amount: microCoins(70_223n) },
  ],
};

export const CORRECTION: Correction = {
  member: CARA,
  against: "supplier",
  generated: wh(24n),
  consumed: wh(-25n),
  policyVersion: 6,
  prices: { consumed: pricePerKwh(340_226n), generated: pricePerKwh(80_227n) },
  amount: microCoins(-228n),
};
export const CORRECTION_OPTIONS: Omit<OptionalFields<Correction>, "isDirect"> = {
  basis: {
    since: intervalIndex(2_929),
    met: wh(30n),
    apart: { generated: wh(31n), consumed: wh(32n) },
    overRating: wh(33n),
  },
};

const TOTALS: StreetTotals = {
  policyVersion: 7,
  price: pricePerKwh(210_234n),
  generated: wh(1_235n),
  consumed: wh(1_236n),
  traded: wh(237n),
  baseLoad: wh(238n),
  fedIn: wh(239n),
  uncovered: wh(240n),
  unsold: wh(241n),
  curtailed: wh(242n),
  measured: 43,
  missing: 44,
  trades: 45,
  orders: 46,
  complied: 47,
  exceeded: 48,
  fuels: [["wind", wh(249n)]],
};

const RELEASED_PARTS = {
  interval: intervalIndex(3_050),
  readings: [READINGS.missing, READINGS.measured],
  outcome: OUTCOME,
  compliance: [
    {
      member: BEN,
      kind: "generation",
      max: wh(251n),
      measured: null,
      acknowledged: false,
      result: "unknown",
    },
    {
      member: ANNA,
      kind: "consumption",
      max: wh(252n),
      measured: wh(253n),
      acknowledged: true,
      result: "exceeded",
    },
  ],
  settlement: SETTLEMENT,
  totals: TOTALS,
  adjustments: [CORRECTION, { ...CORRECTION, ...CORRECTION_OPTIONS, member: ANNA, against: "imbalance" }],
  main: {
    imported: wh(1_254n),
    exported: wh(255n),
    gap: wh(56n),
    carry: wh(-57n),
    rule: "consumption",
    base: wh(1_258n),
    house: wh(9n),
    shares: [
      { member: CARA, wh: wh(26n) },
      { member: ANNA, wh: wh(21n) },
    ],
  },
  charges: [
    { point: BEN, account: HOUSE, amount: microCoins(-1_259n), standing: microCoins(260n) },
    { point: ANNA, account: TENANT, amount: microCoins(1_261n), standing: microCoins(262n) },
  ],
  grid: GRID_RECORD,
  cuts: [CUT_EVENTS_BY_KIND.stage, CUT_EVENTS_BY_KIND.order, CUT_EVENTS_BY_KIND.outcome],
} satisfies Partial<SettledInterval>;

/** A later part goes here, so that the interval with all parts keeps its bytes. */
export const INTERVAL_PARTS: Required<SettledInterval> = {
  ...RELEASED_PARTS,
  disclosure: {
    hidden: ["generation", "fuels", "promise"],
    fuels: [["undeclared", wh(1_269n)]],
    tariff: { supplierSells: pricePerKwh(1_270n), supplierBuys: pricePerKwh(-1_271n) },
  },
};

/** The decoder derives Anna's position from her reading, her adjustment and her share of the metering difference. */
export const FULL_INTERVAL: SettledInterval = {
  ...RELEASED_PARTS,
  interval: AT,
  outcome: {
    ...OUTCOME,
    positions: [
      { member: ANNA, generated: wh(1_501n - 24n - 31n), consumed: wh(894n - 32n + 21n), position: wh(563n) },
    ],
  },
};

export const INTERVALS: Samples<SettledInterval> = {
  minimal: MINIMAL,
  "all parts": FULL_INTERVAL,
  ...eachAlone(MINIMAL, INTERVAL_PARTS),
  // The outcome repeats these two parts, so it changes with them.
  "only interval": {
    ...MINIMAL,
    interval: INTERVAL_PARTS.interval,
    outcome: { ...MINIMAL.outcome, interval: INTERVAL_PARTS.interval },
  },
  "only readings": {
    ...MINIMAL,
    readings: INTERVAL_PARTS.readings,
    outcome: {
      ...MINIMAL.outcome,
      positions: [{ member: ANNA, generated: wh(1_501n), consumed: wh(894n), position: wh(607n) }],
    },
  },
  "outcome with its settlement": { ...MINIMAL, outcome: OUTCOME, settlement: SETTLEMENT },
  "settlement without a price": withSettlement({ price: null }),
  "settlement price below zero": withSettlement({ price: pricePerKwh(-263n) }),
  "trade below zero": withSettlement({ trades: [{ ...TRADE, received: microCoins(-264n) }] }),
  "residual below zero": withSettlement({ residuals: [{ ...RESIDUAL, amount: microCoins(-265n) }] }),
  "totals without a policy": { ...MINIMAL, totals: { ...TOTALS, policyVersion: null, price: null } },
  "public totals": {
    ...MINIMAL,
    totals: TOTALS,
    grid: GRID_RECORD,
    disclosure: INTERVAL_PARTS.disclosure,
  },
  "totals price below zero": { ...MINIMAL, totals: { ...TOTALS, price: pricePerKwh(-266n) } },
  "adjustment against the house": { ...MINIMAL, adjustments: [{ ...CORRECTION, against: "house" }] },
  "adjustment with the own supplier": {
    ...MINIMAL,
    adjustments: [{ ...CORRECTION, ...CORRECTION_OPTIONS, isDirect: true }],
  },
  "settlement with the supplier's prices": withSettlement({
    supplier: { supplierSells: pricePerKwh(267n), supplierBuys: pricePerKwh(-268n), paidBy: "homes" },
  }),
  "settlement of a community": withSettlement({
    supplier: {
      supplierSells: pricePerKwh(269n),
      supplierBuys: pricePerKwh(270n),
      paidBy: "homes",
      community: { isRegistered: false, networkCharge: pricePerKwh(271n) },
    },
  }),
  "grid without a feed-in request": {
    ...MINIMAL,
    grid: { ...GRID_RECORD, tariff: null, answer: null, promised: null, rewards: [] },
  },
  // An empty list is encoded differently from an absent one.
  "empty adjustments": { ...MINIMAL, adjustments: [] },
  "empty charges": { ...MINIMAL, charges: [] },
  "empty cuts": { ...MINIMAL, cuts: [] },
};

function withSettlement(fields: Partial<Settlement>): SettledInterval {
  return { ...MINIMAL, settlement: { ...SETTLEMENT, ineligible: [], trades: [], residuals: [], ...fields } };
}
