/** Calculates a month of the exchange between streets with test/rigs/exchange/statements.py. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import type { BlockTotals } from "../../../agent/core/region/blockTotals.ts";
import type { Figures } from "../../../agent/region/exchange/exchangeApi.ts";
import type { SimulatedStreet } from "../../../agent/region/simulation/simulatedStreet.ts";
import { TEST_SETTINGS } from "./testRegion.ts";

const PROGRAM = join(import.meta.dirname, "../../rigs/exchange/statements.py");

/** The blocks of a street that take part. Its first policy must have a weekly tariff, and must be its only one. */
export type OwnBlocks = { readonly street: SimulatedStreet; readonly blocks: readonly BlockTotals[] };

/** The facts of a month. Prices are in millionths of the currency per kWh. */
export type MonthFacts = {
  readonly month: string;
  readonly streets: readonly OwnBlocks[];
  readonly terms: readonly (Record<"fromMs" | "price" | "charge", number> &
    Partial<Record<"sells" | "buys", number>>)[];
  /** They apply to all streets. */
  readonly deficits: readonly Record<"fromMs" | "toMs" | "sells" | "buys", number>[];
  /** A fault that the calculation makes on purpose. */
  readonly plant?: string | undefined;
};

/** The figures by chain id, the amounts of the other parties, and how often each hard case occurred. */
export type IndependentMonth = Readonly<Record<"gridOperator" | "supplier", string>> & {
  readonly streets: Record<string, Figures>;
  readonly seen: Record<string, number>;
};

export function independentMonth(facts: MonthFacts): IndependentMonth {
  const given = { ...TEST_SETTINGS, ...facts, streets: facts.streets.map(streetFacts) };
  const input = JSON.stringify(given, (_, value) => (typeof value === "bigint" ? Number(value) : value));
  const ran = spawnSync("/usr/bin/python3", ["-B", PROGRAM], { input });
  if (ran.status !== 0) throw new Error(`statements.py ended with ${ran.status}: ${ran.stderr}`);
  return JSON.parse(ran.stdout.toString());
}

function streetFacts({ street: { chainId, plan }, blocks }: OwnBlocks): object {
  const { mode, intervalMs, policy } = plan;
  const intervals = blocks.map(({ header, proof }) => {
    const own = proof?.intervals[0];
    return [header.from, own === undefined ? null : { ...own.totals, delivered: own.answer?.given ?? 0 }];
  });
  const { currency, week } = policy.tariff ?? {};
  return {
    chainId,
    mode,
    intervalMs,
    startMs: policy.from * intervalMs,
    supplierFuel: policy.supplierFuel,
    currency,
    week,
    intervals,
  };
}
