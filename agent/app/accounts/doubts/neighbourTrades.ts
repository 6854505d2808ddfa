/**
 * Finds what a street's households have gained or lost by trading with a home whose meter counted wrongly or was not read.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import { totalOf } from "../../../base/totalOf.ts";
import { greatest, least } from "../../../core/integers.ts";
import { finalLines } from "../../../core/ledger/reports/difference.ts";
import type { StatementLine } from "../../../core/ledger/reports/statementLine.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import type { Part } from "../bills/runParts.ts";
import { chargedFor } from "./doubtfulPrices.ts";
import { addFinding, isWithin, merged, type Span } from "./findings.ts";
import {
  blocksIn,
  inCurrencyOf,
  isPaidToOwnSupplier,
  type LedgerSearch,
  type Owner,
  supplierCharge,
  unstatedTimes,
} from "./ledgerSearch.ts";

/** What one counter has counted in some time, what has really flowed, and what its home was billed in that direction. */
export type WrongCounter = { readonly isExport: boolean } & Readonly<
  Record<"ownWh" | "realWh" | "homeWh", bigint>
>;

type WrongMeter = {
  /** Returns the counters whose proportions apply to an interval. */
  countersAt(interval: number): readonly WrongCounter[];
  /** The interval by which the ledger has all readings of the time. */
  readonly until: number;
};

/** A neighbour's energy in one direction and one interval. */
type Traded = { withHomeWh: bigint; charged: bigint; withSupplierWh: bigint };

/** `isCertain` is false if only the meter's power may have been wrong. `isExport` is given for a single counter. */
type Reported = {
  readonly names: readonly string[];
  readonly isCertain: boolean;
  readonly isExport: boolean | undefined;
};

export async function findNeighbourTrades(
  search: LedgerSearch,
  home: Owner,
  spans: readonly Span[],
  meterIn: (time: Span) => Promise<WrongMeter | null>,
  { names, isCertain, isExport }: Reported,
): Promise<void> {
  const isSale = isExport === undefined ? undefined : !isExport;
  const open = [];
  for (const neighbour of search.owners.filter((owner) => owner !== home))
    for (const span of spans)
      for (const time of await unstatedTimes(search, neighbour, "neighbour-meter", span, names, isSale))
        open.push({
          ...time,
          keys: neighbour.keys,
          purchases: new Map<number, Traded>(),
          sales: new Map<number, Traded>(),
        });

  for (const whole of merged(open)) {
    const wrong = await meterIn(whole);
    if (wrong === null) continue;

    const neighbours = open.filter(({ from }) => isWithin(whole, from));
    for await (const block of blocksIn(search, { from: whole.from, to: wrong.until }))
      for (const one of neighbours)
        for (const line of finalLines(block, one.keys).filter(({ interval }) => isWithin(one, interval)))
          addLine(search, line.given === 0n ? one.purchases : one.sales, line, home);

    for (const { part, from, to, meter, purchases, sales } of neighbours)
      for (const isSale of [true, false]) {
        const { wh, stake } = changeOfTrades(search, part, wrong, isSale, isSale ? sales : purchases);
        const known = { from, to, times: [{ from, to, meter }], isSale, wh, stake };
        const proposed = isCertain && !isPaidToOwnSupplier(search, from) ? stake : 0n;
        if (wh !== 0n) addFinding(search.findings, part, { ...known, cause: "neighbour-meter", proposed });
      }
  }
}

function addLine(
  search: LedgerSearch,
  byInterval: Map<number, Traded>,
  line: StatementLine,
  home: Owner,
): void {
  const { interval, kind, counterparty, received, given } = line;
  const sum = byInterval.get(interval) ?? { withHomeWh: 0n, charged: 0n, withSupplierWh: 0n };
  byInterval.set(interval, sum);

  if (kind === "supplier-bought" || kind === "supplier-fed-in") sum.withSupplierWh += received + given;
  if (!home.keys.has(counterparty as MemberId)) return;
  sum.withHomeWh += received + given;
  sum.charged += chargedFor(search, line);
}

/**
 * Scales a neighbour's trades with the home to the real energy. The supplier takes over the energy that did not exist,
 * and a trade can grow only by what the neighbour had left for the supplier.
 */
function changeOfTrades(
  search: LedgerSearch,
  part: Part,
  { countersAt }: WrongMeter,
  isSale: boolean,
  byInterval: ReadonlyMap<number, Traded>,
): Readonly<Record<"wh" | "stake", bigint>> {
  const changes = [...byInterval].flatMap(([from, { withHomeWh, charged, withSupplierWh }]) => {
    const counter = countersAt(from).find(({ isExport }) => isExport !== isSale);
    if (withHomeWh <= 0n || counter === undefined || counter.ownWh <= 0n) return [];

    // The trades also contain the energy of the home's other meters, which stays.
    const { ownWh, realWh, homeWh } = counter;
    const wholeWh = greatest(ownWh, homeWh);
    const wh = least((withHomeWh * (realWh - ownWh)) / wholeWh, greatest(withSupplierWh, 0n));
    const alone = supplierCharge(search, { from, to: from + 1 }, withHomeWh, isSale) ?? charged;
    return { wh, stake: inCurrencyOf(search, part, ((charged - alone) * wh) / withHomeWh, from) };
  });
  return { wh: totalOf(changes, ({ wh }) => wh), stake: totalOf(changes, ({ stake }) => stake) };
}
