/**
 * A household's energy and money for each quarter hour, and its daily sums for each neighbour. Every time
 * zone in use differs from UTC by a whole number of quarter hours, so the rows add up to any local hour, day
 * or month.
 *
 * @source docs/contributing/daily-totals.md, "Files"
 */
import { isDeepStrictEqual } from "node:util";
import type { PeriodSums } from "../../api/household/accounts.ts";
import { addTo } from "../../core/integers.ts";
import { type FinalBlock, finalLines } from "../../core/ledger/reports/difference.ts";
import {
  addNeighbourSum,
  addToNeighbours,
  type NeighbourSums,
  oldestFirst,
} from "../../core/ledger/reports/neighbourSums.ts";
import { type Period, statementOf } from "../../core/ledger/reports/statement.ts";
import {
  addLine,
  OFF_LEDGER_NAMES,
  type OffLedgerName,
  openSums,
  type RunningSums,
  type StatementEnergy,
  type SumKind,
  sumsWithEnergy,
} from "../../core/ledger/reports/statementSums.ts";
import type { AccountId } from "../../core/market/accounts.ts";
import type { Provenance } from "../../core/market/provenance.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { microCoins } from "../../core/units.ts";
import { nextBoundary, QUARTER_HOUR_MS } from "./nextBoundary.ts";
import { type StoredAmount, storedAmount } from "./totalsFiles.ts";

/** The content of a file. Rows refer to the names by index. */
export type HouseholdTotals = {
  /** The energy fields, in the order in which a statement lists them. */
  readonly energyNames: readonly string[];
  readonly coinNames: readonly string[];
  /** Consecutive rows, starting at the file's first interval. */
  readonly rows: readonly Row[];
  /** Each neighbour's sums over all of the file's blocks, ordered by the account's newest line. */
  readonly neighbours: readonly Neighbour[];
  /** The same without the final settlement, if that changes the day. A day that was billed without it keeps these. */
  readonly ledgerOnly?: HouseholdTotals;
};

type Neighbour = readonly [
  account: AccountId,
  receivedWh: StoredAmount,
  givenWh: StoredAmount,
  microCoins: StoredAmount,
  fuels: readonly Provenance[],
];

/** The sums of the whole blocks within one quarter hour, or of one quarter hour of a longer block. */
type Row = readonly [
  intervals: number,
  missing: number,
  /** Index and Wh, alternating. */
  energyWh: readonly number[],
  /** Index and micro-coins, alternating. */
  coins: readonly StoredAmount[],
  /** 1 if the row's block continues in the next row. */
  isContinued?: 0 | 1,
  /** Index in `OFF_LEDGER_NAMES` and micro-coins, alternating. Only a street with a currency has them. */
  offLedger?: readonly StoredAmount[],
  /** The part of the micro-coins that comes from the final settlement. */
  differences?: StoredAmount,
  /** The part of the late energy's amount that is a sale. */
  lateSold?: StoredAmount,
];

type IntervalRange = { readonly from: number; readonly to: number };

/** The sums of a period. Names are listed in the order in which they first occur in the blocks. */
export class HouseholdSums {
  intervals = 0;
  missing = 0;
  differences = 0n;
  lateSold = 0n;
  readonly energyWh = new Map<string, number>();
  readonly coins = new Map<string, bigint>();
  readonly offLedger = new Map<OffLedgerName, bigint>();

  /**
   * Adds what a block, or the household's part of it, settles within the period. Returns the names of all
   * energy fields.
   */
  addBlock(block: FinalBlock, keys: ReadonlySet<MemberId>, range: IntervalRange): readonly string[] {
    const intervals = block.body.intervals.filter(
      ({ interval }) => range.from <= interval && interval < range.to,
    );
    const lines = finalLines(block, keys);
    const placed = (block.final?.positions ?? []).filter(
      ({ booked }) => range.from <= booked && booked < range.to,
    );
    const period = range as Period;
    const statement = statementOf({ period, found: microCoins(0n), lines, intervals, placed, keys });
    this.intervals += intervals.length;
    this.missing += statement.missingIntervals;
    for (const [name, wh] of Object.entries(statement.energy))
      if (wh !== 0n) this.#addEnergy(name, Number(wh));
    const sums = openSums();
    for (const { line } of statement.lines) addLine(sums, line);
    for (const [kind, amount] of sums.money) addTo(this.coins, kind, amount);
    for (const [name, amount] of sums.offLedger) addTo(this.offLedger, name, amount);
    this.differences += sums.differences;
    this.lateSold += sums.lateSold;
    return Object.keys(statement.energy);
  }

  /**
   * Adds a file's rows from the start of the period on, with the same result as adding their blocks.
   *
   * @param first the file's first interval
   * @returns the first interval that was not added, which is `span.from` if no row starts there
   */
  addRows(totals: HouseholdTotals, first: number, range: IntervalRange): number {
    let at = first;
    let upTo = range.from;
    let ofBlock: Row[] = [];
    for (const row of totals.rows) {
      const from = at;
      at += row[0];
      if (at <= range.from) continue;
      if (from < range.from || at > range.to) break;
      ofBlock.push(row);
      if (row[4] === 1 && at < range.to) continue;
      this.#addRow(totals, ofBlock.length === 1 ? row : joined(ofBlock));
      [upTo, ofBlock] = [at, []];
    }
    return upTo;
  }

  view(): PeriodSums {
    const { intervals, missing } = this;
    return {
      intervals,
      missing,
      energyWh: Object.fromEntries(this.energyWh),
      coins: amountTexts(this.coins),
      ...(this.offLedger.size > 0 && { offLedger: amountTexts(this.offLedger) }),
      ...(this.differences !== 0n && { differences: `${this.differences}` }),
      ...(this.lateSold !== 0n && { lateSold: `${this.lateSold}` }),
    };
  }

  runningSums(): RunningSums {
    const energy = (name: keyof StatementEnergy) => BigInt(this.energyWh.get(name) ?? 0);
    return {
      ...sumsWithEnergy(energy),
      money: this.coins as Map<SumKind, bigint>,
      offLedger: this.offLedger,
      differences: this.differences,
      lateSold: this.lateSold,
      missingIntervals: this.missing,
    };
  }

  #addRow({ energyNames, coinNames }: HouseholdTotals, row: Row): void {
    const energyWh = row[2];
    const coins = row[3];
    const offLedger = row[5] ?? [];
    this.intervals += row[0];
    this.missing += row[1];
    if (row[6] !== undefined) this.differences += BigInt(row[6]);
    if (row[7] !== undefined) this.lateSold += BigInt(row[7]);
    for (let at = 0; at < energyWh.length; at += 2)
      this.#addEnergy(energyNames[energyWh[at] ?? 0] ?? "", energyWh[at + 1] ?? 0);
    for (let at = 0; at < coins.length; at += 2)
      addTo(this.coins, coinNames[Number(coins[at])] ?? "", BigInt(coins[at + 1] ?? 0));
    for (let at = 0; at < offLedger.length; at += 2) {
      const name = OFF_LEDGER_NAMES[Number(offLedger[at])];
      if (name !== undefined) addTo(this.offLedger, name, BigInt(offLedger[at + 1] ?? 0));
    }
  }

  #addEnergy(name: string, wh: number): void {
    this.energyWh.set(name, (this.energyWh.get(name) ?? 0) + wh);
  }
}

/**
 * Adds a file's sums for each neighbour, with the same result as adding the lines of its blocks.
 *
 * @param last the file's last block
 */
export function addNeighboursOf({ neighbours }: HouseholdTotals, last: number, sums: NeighbourSums): void {
  for (const [place, [account, received, given, change, fuels]] of neighbours.entries()) {
    const amounts = { received: BigInt(received), given: BigInt(given), change: BigInt(change) };
    addNeighbourSum(sums, account, { ...amounts, fuels, newest: [last, place] });
  }
}

/**
 * Returns the totals that count for a file's day, or null if the final settlement begins within it.
 *
 * @param since returns the first interval whose differences count
 */
export async function countedTotals(
  totals: HouseholdTotals | null,
  file: IntervalRange,
  since: () => Promise<number>,
): Promise<HouseholdTotals | null> {
  if (totals?.ledgerOnly === undefined) return totals;
  const first = await since();
  if (first <= file.from) return totals;
  return first >= file.to ? totals.ledgerOnly : null;
}

/** Collects consecutive blocks for one file. */
export class HouseholdTotalsBuilder {
  readonly #final: RowsBuilder;
  readonly #ledgerOnly: RowsBuilder;

  constructor(keys: ReadonlySet<MemberId>, intervalMs: number) {
    this.#final = new RowsBuilder(keys, intervalMs);
    this.#ledgerOnly = new RowsBuilder(keys, intervalMs);
  }

  add(block: FinalBlock): void {
    this.#final.add(block);
    this.#ledgerOnly.add({ header: block.header, body: block.body });
  }

  totals(): HouseholdTotals {
    const totals = this.#final.totals();
    const ledgerOnly = this.#ledgerOnly.totals();
    return isDeepStrictEqual(totals, ledgerOnly) ? totals : { ...totals, ledgerOnly };
  }
}

class RowsBuilder {
  readonly #keys: ReadonlySet<MemberId>;
  readonly #intervalMs: number;
  readonly #rows: { readonly sums: HouseholdSums; readonly isContinued: boolean }[] = [];
  readonly #neighbours: NeighbourSums = new Map();
  #energyNames: readonly string[] = [];
  /** The last row, while further blocks of its quarter hour may join it. */
  #open: { readonly sums: HouseholdSums; readonly end: number } | null = null;

  constructor(keys: ReadonlySet<MemberId>, intervalMs: number) {
    this.#keys = keys;
    this.#intervalMs = intervalMs;
  }

  add(block: FinalBlock): void {
    addToNeighbours(this.#neighbours, finalLines(block, this.#keys));
    const blockEnd = block.header.to + 1;
    for (let from: number = block.header.from; from < blockEnd;) {
      const end = nextBoundary(from, this.#intervalMs, QUARTER_HOUR_MS);
      const to = Math.min(end, blockEnd);
      const isWhole = from === block.header.from && to === blockEnd;
      const sums = isWhole && this.#open?.end === end ? this.#open.sums : new HouseholdSums();
      if (sums !== this.#open?.sums) this.#rows.push({ sums, isContinued: to < blockEnd });
      this.#energyNames = sums.addBlock(block, this.#keys, { from, to });
      this.#open = isWhole ? { sums, end } : null;
      from = to;
    }
  }

  totals(): HouseholdTotals {
    const energyNames = this.#energyNames;
    const coinNames = [...new Set(this.#rows.flatMap(({ sums }) => [...sums.coins.keys()]))];
    const rows = this.#rows.map(({ sums, isContinued }): Row => {
      const energyWh = [...sums.energyWh].flatMap(([name, wh]) => [energyNames.indexOf(name), wh]);
      const coins = [...sums.coins].flatMap(([kind, amount]) => [
        coinNames.indexOf(kind),
        storedAmount(amount),
      ]);
      const row = [sums.intervals, sums.missing, energyWh, coins] as const;
      const offLedger = [...sums.offLedger].flatMap(([name, amount]) => [
        OFF_LEDGER_NAMES.indexOf(name),
        storedAmount(amount),
      ]);
      if (sums.differences !== 0n || sums.lateSold !== 0n)
        return [
          ...row,
          isContinued ? 1 : 0,
          offLedger,
          storedAmount(sums.differences),
          storedAmount(sums.lateSold),
        ];
      if (offLedger.length > 0) return [...row, isContinued ? 1 : 0, offLedger];
      return isContinued ? [...row, 1] : row;
    });
    const neighbours = oldestFirst(this.#neighbours).map(
      ([account, { received, given, change, fuels }]): Neighbour => [
        account,
        storedAmount(received),
        storedAmount(given),
        storedAmount(change),
        fuels,
      ],
    );
    return { energyNames, coinNames, rows, neighbours };
  }
}

/**
 * Merges the rows of one block. As in the block itself, the energy fields are in statement order and those
 * that add up to zero are left out.
 */
function joined(rows: readonly Row[]): Row {
  const byIndex: number[] = [];
  for (const [, , energyWh] of rows)
    for (let at = 0; at < energyWh.length; at += 2) {
      const index = energyWh[at] ?? 0;
      byIndex[index] = (byIndex[index] ?? 0) + (energyWh[at + 1] ?? 0);
    }
  return [
    rows.reduce((sum, row) => sum + row[0], 0),
    rows.reduce((sum, row) => sum + row[1], 0),
    byIndex.flatMap((wh, index) => (wh === 0 ? [] : [index, wh])),
    rows.flatMap((row) => row[3]),
    0,
    rows.flatMap((row) => row[5] ?? []),
    storedAmount(rows.reduce((sum, row) => sum + BigInt(row[6] ?? 0), 0n)),
    storedAmount(rows.reduce((sum, row) => sum + BigInt(row[7] ?? 0), 0n)),
  ];
}

function amountTexts(amounts: ReadonlyMap<string, bigint>): Record<string, string> {
  return Object.fromEntries([...amounts].map(([name, amount]) => [name, String(amount)]));
}
