/** Adds up the statement lines of households by kind and price, in one pass over a period's blocks. */

import type { Bill } from "../../../api/printed/bills.ts";
import { addTo } from "../../../core/integers.ts";
import { householdBalance } from "../../../core/ledger/reports/archive.ts";
import {
  type Difference,
  type DifferenceCause,
  differencePostings,
  type FinalBlock,
  type LateSpan,
} from "../../../core/ledger/reports/difference.ts";
import { addToDues, type Dues, openDues } from "../../../core/ledger/reports/dues.ts";
import { savedBy } from "../../../core/ledger/reports/savings.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import {
  changeOf,
  type LineKind,
  type StatementLine,
  statementLines,
} from "../../../core/ledger/reports/statementLine.ts";
import { isNamedAccount } from "../../../core/market/accounts.ts";
import { periodsBy } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { lateEntryAt } from "../../statements/lateFacts.ts";
import { BillingError } from "../billingError.ts";
import { byDirection, SALE_KINDS, type Supply } from "../bills/figures.ts";
import { localText } from "../site/siteAccounts.ts";
import { type Sum, soldPartOf } from "../site/tally.ts";
import { billedBlocks } from "./billedBlocks.ts";
import type { Household } from "./households.ts";
import { openingState, type ReadAccounts } from "./streetAccounts.ts";
import { bearsDifference, paysFor } from "./tenancies.ts";

/** The time for which one household gets one bill. `kept` is the bill that was issued for it. */
export type BillPart = Period & { readonly household: Household; readonly kept?: Bill | null };

/** The energy at one price. Energy that the household delivered is negative, as is money that it paid. */
export type Charge = Supply & { readonly price: bigint | null };

/** What the ledger and the final settlement booked for a part. Balances are in micro-coins, and a debt is negative. */
export type PartSums = {
  readonly part: BillPart;
  /** The ledger's balance, plus `openingDifferences`. */
  opening: bigint;
  /** The ledger's balance, plus `openingDifferences`, `differences` and `moved`. */
  closing: bigint;
  /** The first interval whose differences count. It is infinite for a bill without the final settlement. */
  readonly since: number;
  /** The sum of the part's differences, and its shares by cause. */
  differences: bigint;
  readonly causes: Map<DifferenceCause, bigint>;
  /** What dated moves add to the ledger's balance in the part. */
  moved: bigint;
  /** The differences before an account's first bill, and what dated moves add to the ledger's balance until then. */
  openingDifferences: bigint;
  estimatedWh: bigint;
  /** The late energy of any member that this gateway cannot settle finally. */
  readonly unchecked: LateSpan[];
  /** The saving against the supplier alone. */
  saved: bigint;
  /** By kind, direction and price, in the order of their first occurrence. Payments are not among them. */
  readonly charges: Map<string, Charge>;
  /** The energy that was charged in each month of the part, by source. */
  readonly months: readonly MonthSums[];
  /** The late energy in Wh that was not netted, including what the household settles with its own supplier. */
  readonly late: Record<"consumed" | "generated", bigint>;
};

type MonthSums = Period & { readonly date: string } & Record<`${"local" | "supplier" | "late"}Wh`, number>;

/** The kinds of line that are not listed here are payments, or occur only on a site, or move no money. */
const CHARGE_OF_LINE: Partial<Record<LineKind, Charge["kind"]>> = {
  bought: "local",
  sold: "sold",
  "supplier-bought": "supplier",
  "supplier-fed-in": "fed-in",
  imbalance: "imbalance",
  correction: "late",
  "call-reward": "reward",
};

/**
 * Adds up the parts, which must lie within the period. It also returns the ledger's movements of all accounts, which
 * come from the blocks' postings and not from statement lines, and the differences of the street's own accounts.
 *
 * @param observe is given each block, beginning with the one after the period's {@link openingState}
 * @throws BillingError `BOOKS_GONE`, `BOOKS_UNREADABLE`
 */
export async function sumParts(
  street: ReadAccounts,
  period: Period,
  parts: readonly BillPart[],
  observe?: (block: FinalBlock) => void,
): Promise<{ readonly sums: readonly PartSums[]; readonly dues: Dues; readonly streetDifferences: bigint }> {
  const { ledger } = street;
  assertHeld(
    street,
    period.from,
    msg`choose a later --from, or wait until the gateway has fetched the earlier blocks from its neighbours`,
  );
  const first = await openingState(ledger, period.from);
  const dues = openDues(period, first.money);
  const blocks = await billedBlocks(street);
  const sums = parts.map((part) =>
    emptySums(street, part, householdBalance(first, part.household.keys), blocks.sinceOf(part)),
  );

  let streetDifferences = 0n;
  const start = sums.find(({ since }) => Number.isFinite(since))?.since;
  for await (const block of blocks.after(first, period.to, start)) {
    observe?.(block);
    addToDues(dues, block);
    for (const one of sums) addBlock(one, block);
    const within = (block.final?.differences ?? []).filter(({ booked }) =>
      isCounted(period, blocks.since, booked),
    );
    for (const { account, amount } of within.flatMap(differencePostings))
      if (isNamedAccount(account)) streetDifferences += amount;
  }
  return { sums, dues, streetDifferences };
}

/** Returns true if this gateway has the blocks from an interval on. */
export function isHeld({ ledger: { base } }: ReadAccounts, from: number): boolean {
  return base.height === 0 || from >= base.nextInterval;
}

/** @throws BillingError `BOOKS_GONE` with the advice `fix`, if this gateway lacks the blocks from an interval on */
export function assertHeld(street: ReadAccounts, from: number, fix: string): void {
  if (isHeld(street, from)) return;

  const why = msg`this gateway's blocks begin on ${localText(street, street.ledger.base.nextInterval)}`;
  throw new BillingError("BOOKS_GONE", { why, fix });
}

function emptySums(
  { time, genesis }: ReadAccounts,
  part: BillPart,
  balance: bigint,
  since: number,
): PartSums {
  const months = periodsBy("month", time, part, genesis.intervalMs).map((month) => {
    return { ...month, localWh: 0, supplierWh: 0, lateWh: 0 };
  });
  return {
    part,
    opening: balance,
    closing: balance,
    since,
    differences: 0n,
    causes: new Map(),
    moved: 0n,
    openingDifferences: 0n,
    estimatedWh: 0n,
    unchecked: [],
    saved: 0n,
    charges: new Map(),
    months,
    late: { consumed: 0n, generated: 0n },
  };
}

function isCounted({ from, to }: Period, since: number, booked: number): boolean {
  return Math.max(from, since) <= booked && booked < to;
}

function addBlock(sums: PartSums, block: FinalBlock): void {
  const { part, since } = sums;
  const { household } = part;
  const { keys, tenancy } = household;
  for (const line of statementLines(block, keys)) addLedgerLine(sums, line, block);
  for (const line of tenancy ? statementLines(block, tenancy.otherKeys) : []) addOtherLine(sums, line, block);

  if (block.final === undefined) return;
  if (isCounted(part, since, block.header.from)) sums.unchecked.push(...block.final.unchecked);
  for (const difference of block.final.differences)
    if (bearsDifference(household, difference) && isCounted(part, since, difference.booked))
      addDifference(sums, difference);
}

function addLedgerLine(sums: PartSums, line: StatementLine, block: FinalBlock): void {
  if (line.booked >= sums.part.to) return;
  sums.closing += changeOf(line);
  if (line.booked < sums.part.from) {
    sums.opening += changeOf(line);
    return;
  }

  if (paysFor(sums.part.household, line.interval)) addEnergy(sums, line, block);
  else if (line.kind in CHARGE_OF_LINE) addMoved(sums, -changeOf(line));
}

/** Adds a line that the ledger has posted to another household of the home. Payments stay with who made them. */
function addOtherLine(sums: PartSums, line: StatementLine, block: FinalBlock): void {
  const { part } = sums;
  if (
    !(
      line.kind in CHARGE_OF_LINE &&
      isCounted(part, 0, line.booked) &&
      paysFor(part.household, line.interval)
    )
  )
    return;
  addMoved(sums, changeOf(line));
  addEnergy(sums, line, block);
}

function addMoved(sums: PartSums, amount: bigint): void {
  sums.closing += amount;
  sums.moved += amount;
}

function addEnergy(sums: PartSums, line: StatementLine, block: FinalBlock): void {
  const late = line.kind === "correction" ? lateEntryAt(block, line.ref) : null;
  const sold = late && soldPartOf(late.correction);

  // Protocol versions 1 and 2 record quarantined energy, but do not settle it.
  if (sold && late.correction.against !== "quarantined") {
    sums.late.generated -= sold.wh;
    sums.late.consumed += line.received - line.given - sold.wh;
  }
  addCharges(sums, line, sold);
}

function addDifference(sums: PartSums, difference: Difference): void {
  const { kind, cause, received, given, soldWh = 0n, soldAmount = 0n } = difference;
  const change = changeOf(difference);
  sums.closing += change;
  sums.differences += change;
  addTo(sums.causes, cause, change);
  if (cause === "estimate" && difference.direct === undefined) sums.estimatedWh += received + given;
  addCharges(sums, difference, kind === "correction" ? { wh: -soldWh, amount: soldAmount } : null);
}

/** @param sold the part of late energy that the household delivered */
function addCharges(sums: PartSums, line: StatementLine, sold: Sum | null): void {
  const { booked, price, amount, fee, carbon, direct } = line;
  const kind = CHARGE_OF_LINE[line.kind];
  if (kind === undefined) return;
  sums.saved += savedBy(line);

  // The household settles a line that has `direct` with its own supplier.
  if (direct !== undefined) return;
  const charge: Charge = { kind, price, wh: line.received - line.given, amount };
  if (sold) for (const part of byDirection(charge, sold)) addCharge(sums, part);
  else addCharge(sums, SALE_KINDS.includes(kind) ? { ...charge, isSale: true } : charge);
  addCharge(sums, { kind: "fee", price: null, wh: 0n, amount: -fee });
  addCharge(sums, { kind: "carbon", price: null, wh: 0n, amount: -carbon });
  const month = sums.months.find(({ to }) => booked < to);
  if (month !== undefined && (kind === "local" || kind === "supplier" || kind === "late"))
    month[`${kind}Wh`] += Number(line.received);
}

function addCharge({ charges }: PartSums, charge: Charge): void {
  if (charge.wh === 0n && charge.amount === 0n) return;
  const key = `${charge.kind} ${charge.isSale} ${charge.price}`;
  const { wh = 0n, amount = 0n } = charges.get(key) ?? {};
  charges.set(key, { ...charge, wh: wh + charge.wh, amount: amount + charge.amount });
}
