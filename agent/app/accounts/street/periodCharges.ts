/** Adds up the statement lines of households by kind and price, in one pass over a period's blocks. */

import type { Block } from "../../../core/ledger/blocks/block.ts";
import { householdBalance } from "../../../core/ledger/reports/archive.ts";
import { addToDues, type Dues, openDues } from "../../../core/ledger/reports/dues.ts";
import { savedBy } from "../../../core/ledger/reports/savings.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import {
  changeOf,
  type LineKind,
  type StatementLine,
  statementLines,
} from "../../../core/ledger/reports/statementLine.ts";
import { periodsBy } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { readBlocks } from "../../ledger/reader/blocks.ts";
import { lateEntryAt } from "../../statements/lateFacts.ts";
import { BillingError } from "../billingError.ts";
import { byDirection, SALE_KINDS, type Supply } from "../bills/figures.ts";
import { localText } from "../site/siteAccounts.ts";
import { soldPartOf } from "../site/tally.ts";
import type { Household } from "./households.ts";
import { openingState, type StreetAccounts } from "./streetAccounts.ts";

/** The time for which one household gets one bill. */
export type BillPart = Period & { readonly household: Household };

/** The energy at one price. Energy that the household delivered is negative, as is money that it paid. */
export type Charge = Supply & { readonly price: bigint | null };

/** What the ledger posted for a part. Balances are in micro-coins, and a debt is negative. */
export type PartSums = {
  readonly part: BillPart;
  opening: bigint;
  closing: bigint;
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
 * Adds up the parts, which must lie within the period. It also returns the movements of all accounts, which
 * come from the blocks' postings and not from statement lines.
 *
 * @throws BillingError `BOOKS_GONE`, `BOOKS_UNREADABLE`
 */
export async function sumParts(
  street: StreetAccounts,
  period: Period,
  parts: readonly BillPart[],
): Promise<{ readonly sums: readonly PartSums[]; readonly dues: Dues }> {
  const { ledger, time, genesis } = street;
  if (!isHeld(street, period.from))
    throw new BillingError("BOOKS_GONE", {
      why: msg`this gateway's blocks begin on ${localText(street, ledger.base.nextInterval)}`,
      fix: msg`choose a later --from, or wait until the gateway has fetched the earlier blocks from its neighbours`,
    });
  const first = await openingState(ledger, period.from);
  const dues = openDues(period, first.money);
  const sums = parts.map((part): PartSums => {
    const balance = householdBalance(first, part.household.keys);
    const months = periodsBy("month", time, part, genesis.intervalMs).map((month) => {
      return { ...month, localWh: 0, supplierWh: 0, lateWh: 0 };
    });
    return {
      part,
      opening: balance,
      closing: balance,
      saved: 0n,
      charges: new Map(),
      months,
      late: { consumed: 0n, generated: 0n },
    };
  });
  for await (const { block } of readBlocks(ledger.source, first.height + 1, ledger.head.height)) {
    addToDues(dues, block);
    for (const one of sums)
      for (const line of statementLines(block, one.part.household.keys)) addLine(one, line, block);
    if (block.header.to + 1 >= period.to) break;
  }
  return { sums, dues };
}

/** Returns true if this gateway has the blocks from an interval on. */
export function isHeld({ ledger: { base } }: StreetAccounts, from: number): boolean {
  return base.height === 0 || from >= base.nextInterval;
}

function addLine(sums: PartSums, line: StatementLine, block: Block): void {
  const { booked, price, amount, fee, carbon, direct } = line;
  if (booked >= sums.part.to) return;
  sums.closing += changeOf(line);
  if (booked < sums.part.from) sums.opening += changeOf(line);
  const kind = CHARGE_OF_LINE[line.kind];
  if (booked < sums.part.from || kind === undefined) return;

  sums.saved += savedBy(line);
  const charge: Charge = { kind, price, wh: line.received - line.given, amount };
  const late = kind === "late" ? lateEntryAt(block, line.ref) : null;
  const sold = late && soldPartOf(late.correction);

  // Protocol versions 1 and 2 record quarantined energy, but do not settle it.
  if (sold && late.correction.against !== "quarantined") {
    sums.late.generated -= sold.wh;
    sums.late.consumed += charge.wh - sold.wh;
  }

  // The household settles a line that has `direct` with its own supplier.
  if (direct !== undefined) return;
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
