/**
 * Computes the figures of a statement as running sums, so that a long period needs no more memory than a
 * short one.
 *
 * @source docs/reference/protocol/settlement.md, "Statements"
 */

import { addTo } from "../../integers.ts";
import type { MemberId } from "../../membership/address.ts";
import { type MicroCoins, microCoins, type Wh, wh } from "../../units.ts";
import type { SettledInterval } from "../settlement/settledInterval.ts";
import type { Difference } from "./difference.ts";
import { SECTIONS } from "./lineRef.ts";
import { possibleSaving, savedBy } from "./savings.ts";
import { changeOf, type LineKind, type StatementLine } from "./statementLine.ts";

/** The categories by which money is summed. */
export type SumKind = LineKind | "fee" | "carbon";

/**
 * The sums that are not part of the balance. `alone` is what the compared lines would have cost (negative) or
 * earned with the supplier alone, and `saved` is how much better the household did. `wouldSave` takes its place
 * while the street is not registered. The others are what the household settles with its own supplier and its
 * grid operator, at the street's prices. Daily totals store a name by its index.
 */
export const OFF_LEDGER_NAMES = [
  "saved",
  "alone",
  "directBought",
  "directFedIn",
  "directLate",
  "networkCharge",
  "wouldSave",
] as const;
export type OffLedgerName = (typeof OFF_LEDGER_NAMES)[number];

/** A period's energy in Wh. The last two fields have the late energy that the final settlement has not placed. */
export type StatementEnergy = {
  readonly generated: Wh;
  readonly consumed: Wh;
  /** Own generation that was consumed in the same interval. */
  readonly ownUse: Wh;
  readonly fromNeighbours: Wh;
  readonly fromSupplier: Wh;
  /** Drawn in an islanded street and charged, although no neighbour sold it. */
  readonly fromImbalance: Wh;
  /** Consumed energy that nobody sold. This is the shortfall that leads to curtailment orders. */
  readonly uncovered: Wh;
  readonly toNeighbours: Wh;
  readonly toSupplier: Wh;
  readonly unsold: Wh;
  /** Generation that was reported after its interval closed, and settled as a correction. */
  readonly lateGenerated: Wh;
  readonly lateConsumed: Wh;
};

/** The sums of a household's lines and intervals. Energy is in Wh. */
export type RunningSums = {
  /** Micro-coins by kind, negative for payments made. Kinds are in the order of their first occurrence. */
  readonly money: Map<SumKind, bigint>;
  /** Micro-coins, negative for costs. A name is present only if a line of the period had such an amount. */
  readonly offLedger: Map<OffLedgerName, bigint>;
  readonly received: Map<LineKind, bigint>;
  readonly given: Map<LineKind, bigint>;
  readonly metered: Map<"generated" | "consumed" | "deficit" | "excess", bigint>;
  /** The part of `money` that comes from the final settlement, and is not in the ledger's balance. */
  differences: bigint;
  /** The part of the kind `correction` that the final settlement pays for delivered energy. */
  lateSold: bigint;
  /** The number of intervals that closed without a reading from the household. */
  missingIntervals: number;
};

/** What a member's meters measured in one interval. */
export type Metered = { readonly member: MemberId; readonly generated: bigint; readonly consumed: bigint };

/** Returns what a line changes on the ledger. A difference reaches the ledger only with a later posting. */
export function ledgerChangeOf(line: StatementLine): bigint {
  return line.ref.section === SECTIONS.difference ? 0n : changeOf(line);
}

/** Creates empty sums. */
export function openSums(): RunningSums {
  return {
    money: new Map(),
    offLedger: new Map(),
    received: new Map(),
    given: new Map(),
    metered: new Map(),
    differences: 0n,
    lateSold: 0n,
    missingIntervals: 0,
  };
}

/** Adds a line to the sums. */
export function addLine(sums: RunningSums, line: StatementLine | Difference): void {
  const { kind, amount, fee, carbon, received, given, direct, alone } = line;
  addTo(sums.money, kind, amount);
  sums.differences += changeOf(line) - ledgerChangeOf(line);
  // A reversal cancels the ledger's correction, so neither of them is a sale.
  if ("cause" in line && line.cause !== "reversal") sums.lateSold += line.soldAmount ?? 0n;
  if (fee !== 0n) addTo(sums.money, "fee", -fee);
  if (carbon !== 0n) addTo(sums.money, "carbon", -carbon);
  addTo(sums.received, kind, received);
  addTo(sums.given, kind, given);
  if (direct !== undefined) addTo(sums.offLedger, directNameOf(kind), direct);
  if (alone === undefined) return;
  addTo(sums.offLedger, "alone", alone);
  addTo(sums.offLedger, "saved", savedBy(line));
  if (line.networkCharge !== undefined) addTo(sums.offLedger, "networkCharge", -line.networkCharge);
  if (line.isUnregistered) addTo(sums.offLedger, "wouldSave", possibleSaving(line));
}

/** Adds what a household's meters measured in an interval. `keys` are all keys that the household has had. */
export function addInterval(
  sums: RunningSums,
  { outcome }: SettledInterval,
  keys: ReadonlySet<MemberId>,
): void {
  addMetered(sums, outcome.positions, keys);
  if (outcome.missing.some(({ member }) => keys.has(member))) sums.missingIntervals += 1;
}

/** Adds a household's energy in single intervals, which may be late energy that the final settlement has placed. */
export function addMetered(
  sums: RunningSums,
  positions: readonly Metered[],
  keys: ReadonlySet<MemberId>,
): void {
  for (const { member, generated, consumed } of positions) {
    if (!keys.has(member)) continue;
    const position = generated - consumed;
    addTo(sums.metered, "generated", generated);
    addTo(sums.metered, "consumed", consumed);

    // Negative energy takes back a position that the final settlement has replaced.
    const isDeficit = generated < 0n || consumed < 0n ? position > 0n : position < 0n;
    if (isDeficit) addTo(sums.metered, "deficit", -position);
    else addTo(sums.metered, "excess", position);
  }
}

/** Adds up the sums of consecutive periods, which must be sorted oldest first. */
export function joinedSums(parts: readonly RunningSums[]): RunningSums {
  const whole = openSums();
  for (const { money, offLedger, received, given, metered, ...totals } of parts) {
    for (const [kind, amount] of money) addTo(whole.money, kind, amount);
    for (const [name, amount] of offLedger) addTo(whole.offLedger, name, amount);
    for (const [kind, amount] of received) addTo(whole.received, kind, amount);
    for (const [kind, amount] of given) addTo(whole.given, kind, amount);
    for (const [kind, amount] of metered) addTo(whole.metered, kind, amount);
    whole.differences += totals.differences;
    whole.lateSold += totals.lateSold;
    whole.missingIntervals += totals.missingIntervals;
  }
  return whole;
}

/** Returns the sum of all amounts in micro-coins, including the differences. */
export function balanceChange({ money }: RunningSums): bigint {
  return [...money.values()].reduce((sum, amount) => sum + amount, 0n);
}

/** Returns where the energy came from and went to. */
export function energyOf(sums: RunningSums): StatementEnergy {
  const received = (kind: LineKind) => sums.received.get(kind) ?? 0n;
  const given = (kind: LineKind) => sums.given.get(kind) ?? 0n;
  const { generated = 0n, consumed = 0n, deficit = 0n, excess = 0n } = Object.fromEntries(sums.metered);
  return {
    generated: wh(generated),
    consumed: wh(consumed),
    ownUse: wh(consumed - deficit),
    fromNeighbours: wh(received("bought")),
    fromSupplier: wh(received("supplier-bought")),
    fromImbalance: wh(received("imbalance")),
    uncovered: wh(deficit - received("bought") - received("supplier-bought") - received("imbalance")),
    toNeighbours: wh(given("sold")),
    toSupplier: wh(given("supplier-fed-in")),
    unsold: wh(excess - given("sold") - given("supplier-fed-in")),
    lateGenerated: wh(given("correction")),
    lateConsumed: wh(received("correction")),
  };
}

/** The inverse of {@link energyOf}. Returns sums that have these energy figures and no money. */
export function sumsWithEnergy(energy: (name: keyof StatementEnergy) => bigint): RunningSums {
  return {
    ...openSums(),
    received: new Map([
      ["bought", energy("fromNeighbours")],
      ["supplier-bought", energy("fromSupplier")],
      ["imbalance", energy("fromImbalance")],
      ["correction", energy("lateConsumed")],
    ]),
    given: new Map([
      ["sold", energy("toNeighbours")],
      ["supplier-fed-in", energy("toSupplier")],
      ["correction", energy("lateGenerated")],
    ]),
    metered: new Map([
      ["generated", energy("generated")],
      ["consumed", energy("consumed")],
      ["deficit", energy("consumed") - energy("ownUse")],
      ["excess", energy("toNeighbours") + energy("toSupplier") + energy("unsold")],
    ]),
  };
}

/**
 * Sums one household's lines by kind. Payments made are negative, and the sums add up to the change of the
 * balance.
 */
export function statementSums(lines: readonly StatementLine[]): ReadonlyMap<SumKind, MicroCoins> {
  const sums = openSums();
  for (const line of lines) addLine(sums, line);
  return new Map([...sums.money].map(([kind, amount]) => [kind, microCoins(amount)]));
}

function directNameOf(kind: LineKind): OffLedgerName {
  if (kind === "supplier-bought") return "directBought";
  return kind === "supplier-fed-in" ? "directFedIn" : "directLate";
}
