/** Planted bugs in the energy, prices and payments of protocol version 3. */
import type { PlantedBug } from "../plantedBugSpec.ts";

const COUNTED = "agent/core/metering/countEnergy.ts";
const LATE = "agent/core/market/settleRatedLate.ts";
const RUN_ON = "agent/core/market/runOn.ts";
const PAYMENT = "agent/core/ledger/transactions/applyPayment.ts";

/** Each row has a name, a file, the original text, its replacement, and a four-member seed that detects the bug. */
const TABLE = [
  [
    "what is drawn over the rating is free",
    COUNTED,
    "consumed - generated > believed * length",
    "consumed - generated > rated * length",
    0,
  ],
  [
    "what is fed in over the rating is paid",
    COUNTED,
    "consumed + rated * (isDerived",
    "consumed + believed * (isDerived",
    0,
  ],
  [
    "what is set apart is in no total",
    "agent/core/ledger/settlement/correct.ts",
    "energySum(totals.quarantined, basis.apart)",
    "totals.quarantined",
    0,
  ],
  ["arrears are traded", COUNTED, "const owed = hasArrears ?", "const owed = false ?", 0],
  [
    "an edge forgets since when a generator is unread",
    COUNTED,
    "(known ?? gap?.from ?? piece.from)",
    "(gap?.from ?? piece.from)",
    0,
  ],
  [
    "arrears get the price of the hour in which they are read",
    LATE,
    "sorted(since, worst.generated, 1)",
    "sorted(from, worst.generated, 1)",
    0,
  ],
  [
    "an unread generator obeys every order",
    "agent/core/ledger/settlement/standingOrders.ts",
    "isOfGeneration && unseen.has(member)",
    "false",
    0,
  ],
  [
    "a second inverter is left out",
    "agent/core/metering/energy.ts",
    "sum + delta(period, register)",
    "delta(period, register)",
    0,
  ],
  ["a dip is believed", "agent/core/metering/counterWatch.ts", "if (astray.length > 0)", "if (false)", 0],
  ["a span is netted by its first edge alone", COUNTED, ", gap.after?.met ?? 0n)", ")", 0],
  [
    "what passed no grid meter has a price",
    COUNTED,
    "const kept = canCarry(periods) ?",
    "const kept = false ?",
    0,
  ],
  ["an island buys all late energy", LATE, 'mode === "islanded" ? [0n] : []', "[]", 0],
  ["late energy earns more than it would have saved", LATE, "step.supplierSells, ...unsold", "...unsold", 0],
  [
    "amounts below zero are rounded towards zero",
    "agent/core/market/settle.ts",
    "floorDivided(amount * price, WH_PER_KWH)",
    "(amount * price) / WH_PER_KWH",
    0,
  ],
  [
    "an auction's price is rounded towards zero",
    "agent/core/market/auction.ts",
    "floorDivided(lo + hi, 2n)",
    "(lo + hi) / 2n",
    0,
  ],
  ["a policy runs on though it says free", RUN_ON, ' && policy.afterEnd !== "free"', "", 0],
  ["every policy runs on at its last price", RUN_ON, 'if (afterEnd === "last-price")', "if (true)", 0],
  ["a payment is booked back twice", PAYMENT, "open.filter((one) => one !== undone)", "open", 0],
  ["a payment is booked back by another amount", PAYMENT, " || undone.amount !== -amount", "", 0],
  ["a stranger's payment is booked", PAYMENT, "!state.members.has(account)", "false", 0],
  [
    "a member books payments",
    "agent/core/ledger/state/transactionKinds.ts",
    'wireNumber: 12,\n    signer: "grid-admin",',
    'wireNumber: 12,\n    signer: "any",',
    0,
  ],
] as const;

export const VERSION_3_BUGS: readonly PlantedBug[] = TABLE.map(([name, file, from, to, firstSeed]) => ({
  name: `edition 3: ${name}`,
  patches: [{ file, from, to }],
  hunts: [{ mode: "safety", members: 4 }],
  firstSeed,
}));
