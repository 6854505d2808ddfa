/** A street's side of the operations with which the web UI does the month's accounts. */

import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { TransactionContent } from "../../../core/ledger/state/transaction.ts";
import { dateAt, firstOfDate } from "../../../input/calendar.ts";
import type { Signer } from "../../../ports/signer.ts";
import { refusedTexts } from "../../admin/readQueue.ts";
import type { Accounting, Days, OpenAccounting } from "../accounting.ts";
import type { AccountsOverview, BillsPreview } from "../accountingViews.ts";
import { totalOf } from "../accounts/tally.ts";
import { documentOf } from "../bills/documentOf.ts";
import { openCents } from "../document/billDocument.ts";
import { currentBillsOf, issuedBill, issueStreetBills, streetClaims } from "./issuedBills.ts";
import { planStreetBills, type StreetBillPlan } from "./planStreetBills.ts";
import {
  balanceWithWaiting,
  householdOf,
  readStreetAccounts,
  type StreetAccounts,
  type StreetModules,
} from "./streetAccounts.ts";
import { paymentContents, streetImportTerms } from "./streetImport.ts";
import { owedCents } from "./streetPayments.ts";
import { assertCurrent, submitPlanned } from "./submitPlanned.ts";

export function streetAccounting(modules: StreetModules): OpenAccounting {
  return async () => accountingOf(await readStreetAccounts(modules));
}

/** Lists the households with their balances. */
export function streetOverview(street: StreetAccounts): AccountsOverview {
  const { genesis, time, ledger, state, settings } = street;
  const dayOf = (interval: number) => dateAt(time, interval * genesis.intervalMs);
  const accounts = street.households.map((household) => {
    const { account, name, from, to, hasLeft } = household;
    const billed = currentBillsOf(street, account).at(-1);
    return {
      account,
      stays: [{ point: name, from: dayOf(from), to: hasLeft ? dayOf(to ?? state.nextInterval) : null }],
      dueCents: owedCents(balanceWithWaiting(street, household), settings),
      billedTo: billed === undefined ? null : dayOf(billed.to),
    };
  });
  const settled = { from: dayOf(ledger.base.nextInterval), to: dayOf(state.nextInterval) };
  const waiting = street.waiting.length;
  return {
    kind: "street",
    name: genesis.microgridId,
    settled,
    accounts,
    flats: [],
    waiting,
    lost: refusedTexts(street.refused),
  };
}

/** Summarises a plan of all households' bills, and compares their total with the ledger. */
export function billsPreview(
  { bills, ledgerCents, unread }: StreetBillPlan,
  settings: Pick<BillSettings, "digits">,
): BillsPreview {
  const billedCents = bills.reduce((sum, { bill }) => sum + bill.figures.totalCents, 0);
  // The rounding comes from the bills alone, so that a difference from the ledger cannot pass as rounding.
  const lines = bills.flatMap(({ bill }) => bill.figures.lines);
  const unroundedCents = owedCents(-totalOf(lines, ({ microCoins }) => BigInt(microCoins)), settings);
  return {
    bills: bills.map(
      ({ standing, bill: { number, corrects, account, letter, figures, paymentsSince = [] } }) => ({
        ...{ standing, number: number ?? 0, corrects, account, name: letter.name },
        wh: figures.meteredWh,
        totalCents: figures.totalCents,
        openCents: openCents({ ...figures, paymentsSince }),
      }),
    ),
    check: { billedCents, ledgerCents, billRoundingCents: billedCents - unroundedCents, unbilledWh: 0 },
    unread,
  };
}

function accountingOf(street: StreetAccounts): Accounting {
  const plan = (days: Days, corrects: boolean) =>
    planStreetBills(street, { ...street, period: periodOf(street, days), corrects, nowMs: Date.now() });
  const submit = async (contents: readonly TransactionContent[], admin: Signer) => {
    await submitPlanned(street, contents, admin);
  };
  return {
    settings: street.settings,
    overview: async () => streetOverview(street),
    claims: () => streetClaims(street),
    planBills: async (days, corrects) => {
      const planned = await plan(days, corrects);
      return {
        preview: billsPreview(planned, street.settings),
        commit: () => issueStreetBills(street, planned.bills),
      };
    },
    bills: async (days, standing, corrects) => {
      if (standing === "issued") return issuedDocuments(street, periodOf(street, days));
      const drafts = (await plan(days, corrects)).bills.filter((one) => one.standing === "new");
      return drafts.map(({ bill }) => documentOf({ ...bill, number: null }));
    },
    bill: async (number) => {
      const entry = street.issued[number - 1];
      return entry === undefined ? null : documentOf(await issuedBill(street, entry));
    },
    importTerms: () => assertCurrent(street).then(() => streetImportTerms(street, Date.now())),
    book: (bookings, admin) => submit(paymentContents(street, bookings), admin),
    moveOut: (account, admin) =>
      submit(
        [{ kind: "roster", change: { kind: "revoke", member: householdOf(street, account).member } }],
        admin,
      ),
  };
}

async function issuedDocuments(street: StreetAccounts, period: Period) {
  const entries = street.households
    .flatMap(({ account }) => currentBillsOf(street, account))
    .filter(({ from, to }) => from >= period.from && to <= period.to);
  const documents = [];
  for (const entry of entries) documents.push(documentOf(await issuedBill(street, entry)));
  return documents;
}

function periodOf({ time, genesis }: StreetAccounts, { from, to }: Days): Period {
  return { from: firstOfDate(time, from, genesis.intervalMs), to: firstOfDate(time, to, genesis.intervalMs) };
}
