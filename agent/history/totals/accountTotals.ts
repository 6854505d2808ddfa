/**
 * Records how runs of blocks changed every account in the street, for the whole day and for each hour. A
 * monthly report uses the longest runs that do not cross the month's boundaries, and reads the few blocks
 * that no such run covers. The street's energy balance in each interval is recorded too, for the forecast.
 *
 * @source docs/contributing/daily-totals.md, "Files"
 */

import type { Block } from "../../core/ledger/blocks/block.ts";
import type { FinalBlock } from "../../core/ledger/reports/difference.ts";
import { addToDues, type Dues, dueOf, openDues } from "../../core/ledger/reports/dues.ts";
import { type FinalEntry, finalEntriesOf } from "../../core/ledger/reports/finalDues.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import { streetBalanceWh } from "../../core/ledger/reports/streetBalance.ts";
import { type StreetHistory, withBlock } from "../../core/ledger/reports/streetHistory.ts";
import { type AccountId, NO_MONEY } from "../../core/market/accounts.ts";
import { HOUR_MS } from "../../core/units.ts";
import { nextBoundary } from "./nextBoundary.ts";
import { type BlockExtent, type StoredAmount, storedAmount } from "./totalsFiles.ts";

const ALL_TIME = { from: 0, to: Number.MAX_SAFE_INTEGER } as Period;

/**
 * The content of a file. A block that changes the membership belongs to no run, so readers always read that
 * block.
 */
export type AccountTotals = {
  readonly accounts: readonly AccountId[];
  /** Longer runs come before the runs within them. */
  readonly runs: readonly AccountRun[];
  /** The street's balance in each of the file's intervals, or null where too few members were measured. */
  readonly balancesWh: readonly (number | null)[];
  /** The entries of the final settlement, which the runs do not include. Absent if there are none. */
  readonly final?: readonly StoredEntry[];
};

/** The last element is the micro-coins of a difference, or the interval that a posting names. */
type StoredEntry = readonly [
  kind: FinalEntry["kind"],
  height: number,
  interval: number,
  AccountId,
  StoredAmount,
];

export type AccountRun = BlockExtent & {
  /**
   * True if the run contains a payment. A monthly report lists payments, so it must read these blocks. Apart
   * from the whole-day run, a block with a payment forms a run of its own.
   */
  readonly hasPayment: boolean;
  /** For each account with a posting: its index, then micro-coins for energy, then micro-coins paid or issued. */
  readonly changes: readonly StoredAmount[];
};

type OpenRun = { range: BlockExtent; readonly dues: Dues };

/** Collects consecutive blocks for one file. */
export class AccountTotalsBuilder {
  readonly #streetHistory: StreetHistory;
  readonly #intervalMs: number;
  readonly #runs: OpenRun[] = [];
  readonly #balancesWh: (number | null)[] = [];
  readonly #final: StoredEntry[] = [];
  #whole: OpenRun | null = null;
  #hasRosterChange = false;
  /** The last run, while further blocks may join it. */
  #open: OpenRun | null = null;

  /**
   * Creates an empty builder.
   *
   * @param streetHistory the street's membership at any point in time
   */
  constructor(streetHistory: StreetHistory, intervalMs: number) {
    this.#streetHistory = streetHistory;
    this.#intervalMs = intervalMs;
  }

  add(block: FinalBlock): void {
    this.#final.push(...finalEntriesOf(block).map(storedEntry));
    this.#whole = extended(this.#whole, block);
    this.#balancesWh.push(...block.body.intervals.map(streetBalanceWh));
    const isRosterChange =
      withBlock(this.#streetHistory, block).households !== this.#streetHistory.households;
    const hasPayment = block.body.transactions.some(
      ({ signed }) => signed.transaction.content.kind === "payment",
    );
    this.#hasRosterChange ||= isRosterChange;
    if (isRosterChange || hasPayment) this.#open = null;
    if (isRosterChange) return;
    const run = extended(this.#open, block);
    if (run !== this.#open) this.#runs.push(run);
    const isHourOver = run.range.to >= nextBoundary(run.range.from, this.#intervalMs, HOUR_MS);
    this.#open = hasPayment || isHourOver ? null : run;
  }

  totals(): AccountTotals {
    const accounts = [...(this.#whole?.dues.accounts.keys() ?? [])];
    const whole = this.#whole === null || this.#hasRosterChange ? [] : [this.#whole];
    const runs = [...whole, ...this.#runs].map(({ range, dues }) => ({
      ...range,
      hasPayment: dues.payments.length > 0,
      changes: [...dues.accounts].flatMap(([account, { energy, booked }]) => [
        accounts.indexOf(account),
        storedAmount(energy),
        storedAmount(booked),
      ]),
    }));
    return {
      accounts,
      runs,
      balancesWh: this.#balancesWh,
      ...(this.#final.length > 0 && { final: this.#final }),
    };
  }
}

/**
 * Adds the longest run that starts at block `first`, provided that this gives the same result as adding its
 * blocks. Returns that run, or null if the block has to be read.
 */
export function addRunToDues(dues: Dues, totals: AccountTotals, first: number): BlockExtent | null {
  const { period } = dues;
  const isBefore = (run: AccountRun) => run.to <= period.from;
  const isWithin = (run: AccountRun) => run.from >= period.from && run.to <= period.to && !run.hasPayment;
  const run = totals.runs.find((one) => one.first === first && (isBefore(one) || isWithin(one)));
  if (run === undefined) return null;
  for (const [account, energy, booked] of changesOf(totals, run)) {
    const due = dueOf(dues.accounts, account);
    due[isBefore(run) ? "before" : "energy"] += energy;
    due[isBefore(run) ? "before" : "booked"] += booked;
  }
  return run;
}

/**
 * Decodes a run's changes into triples of account, micro-coins for energy, and micro-coins paid or issued.
 */
export function changesOf({ accounts }: AccountTotals, { changes }: AccountRun) {
  return Array.from({ length: changes.length / 3 }, (_, at) => {
    const account = accounts[Number(changes[3 * at])] as AccountId;
    return [account, BigInt(changes[3 * at + 1] ?? 0), BigInt(changes[3 * at + 2] ?? 0)] as const;
  });
}

/** Returns the entries of the final settlement in some of a file's blocks. */
export function finalEntriesIn(
  { final = [] }: AccountTotals,
  { first, last }: Pick<BlockExtent, "first" | "last">,
): readonly FinalEntry[] {
  return final
    .filter(([, height]) => first <= height && height <= last)
    .map(([kind, height, interval, account, value]) =>
      kind === "difference"
        ? { kind, height, interval, account, amount: BigInt(value) }
        : { kind, height, interval, account, before: Number(value) },
    );
}

function storedEntry(entry: FinalEntry): StoredEntry {
  const { kind, height, interval, account } = entry;
  return [
    kind,
    height,
    interval,
    account,
    entry.kind === "difference" ? storedAmount(entry.amount) : entry.before,
  ];
}

function extended(run: OpenRun | null, block: Block): OpenRun {
  const { height, from, to } = block.header;
  const grown = run ?? {
    range: { first: height, last: height, from, to },
    dues: openDues(ALL_TIME, NO_MONEY),
  };
  grown.range = { ...grown.range, last: height, to: to + 1 };
  addToDues(grown.dues, block);
  return grown;
}
