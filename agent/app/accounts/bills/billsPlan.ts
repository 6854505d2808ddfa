/** What the plans for the bills of a site and of a street have in common. */

import type { TransactionView } from "../../../api/governance.ts";
import type { BillsView, Figures } from "../../../api/printed/bills.ts";
import type { CrossCheck } from "../../../api/printed/crossCheck.ts";
import { BILL_FILE_NAME } from "../../../config/policy/billFileName.ts";
import { type BillSettings, missingSettings } from "../../../config/policy/billSettings.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { HOUSE } from "../../../core/market/siteAccount.ts";
import type { AccountStep } from "../../../core/site/accountSteps.ts";
import { msg } from "../../../input/message.ts";
import type { Plan } from "../../plan.ts";
import type { BillsPreview } from "../accountingViews.ts";
import { centsIn, openCents } from "../document/billDocument.ts";
import { TreasuryError } from "../street/treasuryError.ts";
import { isLedgerLine } from "./lineOrigin.ts";
import type { Run, RunBill } from "./planRun.ts";

export type BillOrder = {
  readonly period: Period;
  /** Account numbers, or names of a street's homes, as they were typed. The default is all accounts. */
  readonly named?: readonly string[] | undefined;
  /** Whether to replace outdated bills. */
  readonly corrects: boolean;
  /** Whether other details of the issuer make a bill outdated. */
  readonly replaces?: boolean | undefined;
  /** The number of a bill whose correction takes back the charges of its period, or restores them. */
  readonly cancels?: number | undefined;
  /** Whether a site may issue bills that name no issuer or no currency. A street never does. */
  readonly mayOmitIssuer?: boolean;
};

export type BillsPlan = Plan<BillsPreview> & {
  readonly bills: BillsView["bills"];
  /** What only a site has, because it records its bills on the ledger. */
  readonly onLedger: {
    readonly steps: readonly AccountStep[];
    readonly check: CrossCheck;
    /** Returns the items of the bill at an index as CSV. */
    itemsOf(index: number): string;
    /**
     * Waits until a block has each bill's hash under its number. No bill may be handed out before that.
     *
     * @throws BillingError `BOOKS_BUSY`; ChangeError `TRANSACTION_UNSETTLED`
     */
    untilIssued(submitted: readonly TransactionView[], onWait: (atMostMs: number) => void): Promise<void>;
  } | null;
};

/** Returns the figures that the ledger has charged for a run's own period, which the totals are compared with. */
export function ledgerFigures({ bills, period }: Pick<Run<unknown>, "bills" | "period">): readonly Figures[] {
  return bills
    .filter((one) => isWithin(period, one))
    .map(({ bill: { figures } }) => {
      const lines = figures.lines.filter(isLedgerLine);
      return { ...figures, lines, totalCents: figures.totalCents - centsIn(figures.lines) + centsIn(lines) };
    });
}

/** Summarises planned bills. A signed bill with a number above `lastIssued` is waiting for its block or its copy. */
export function summariseBills(
  run: Pick<Run<unknown>, "bills" | "period" | "doubts">,
  lastIssued = Number.POSITIVE_INFINITY,
): Pick<BillsPreview, "bills" | "unnamed" | "otherCents" | "otherPeriods" | "doubts"> {
  const { bills: planned, period } = run;
  const bills: BillsPreview["bills"] = planned.map(
    ({ standing, bill: { number, corrects, cancels, account, letter, figures, paymentsSince = [] } }) => ({
      standing: standing !== "new" && (number ?? 0) > lastIssued ? "waiting" : standing,
      number: number ?? 0,
      corrects,
      ...(cancels !== undefined && { isCancelled: true }),
      account,
      name: letter.name,
      wh: figures.meteredWh + figures.gapWh,
      totalCents: figures.totalCents,
      openCents: openCents({ ...figures, paymentsSince }),
    }),
  );
  const unnamed = bills.filter(
    ({ standing, account, name }) => standing === "new" && account !== HOUSE && name === "",
  );
  const total = (all: readonly { readonly totalCents: number }[]) =>
    all.reduce((sum, one) => sum + one.totalCents, 0);
  const within = planned.filter((one) => isWithin(period, one)).map(({ bill }) => bill.figures);
  const outside = planned.filter((one) => one.standing === "new" && !isWithin(period, one));
  return {
    bills,
    doubts: run.doubts,
    unnamed: [...new Set(unnamed.map(({ account }) => account))],
    otherCents: total(within) - total(ledgerFigures(run)),
    otherPeriods: outside.map(({ bill }) => bill.number ?? 0),
  };
}

/** Returns a plan's bills, without the numbers of those that are not issued yet. */
export function asDrafts({ bills, preview }: BillsPlan): BillsView["bills"] {
  return bills.map((one, index) =>
    one.standing === "new" || preview.bills[index]?.standing === "waiting"
      ? { ...one, bill: { ...one.bill, number: null } }
      : one,
  );
}

/** Throws `BILL_NO_ISSUER` unless bills would name their issuer and their currency. */
export function assertIssuable({ settings }: { readonly settings: BillSettings }): void {
  const missing = missingSettings(settings);
  if (missing.length > 0)
    throw new TreasuryError("BILL_NO_ISSUER", {
      why: msg`${BILL_FILE_NAME} has no ${missing.join(" and no ")}`,
    });
}

function isWithin(period: Period, { part }: Pick<RunBill, "part">): boolean {
  return part.from >= period.from && part.to <= period.to;
}
