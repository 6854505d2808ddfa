/** A site's side of the accounting operations. */

import type { Bill } from "../../../api/printed/bills.ts";
import { changeBillTexts, readBillTexts } from "../../../config/stored/billTextsFile.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { GRID_ADMIN } from "../../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../../core/ledger/transactions/validateTransaction.ts";
import { HOUSE, isTenant } from "../../../core/market/siteAccount.ts";
import type { Gap } from "../../../core/metering/coverage.ts";
import { holderAt } from "../../../core/site/tenancy.ts";
import { intervalIndex } from "../../../core/units.ts";
import { dateAt, firstOfDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { untilDecided } from "../../admin/awaitOutcome.ts";
import { listChanges, refusedTexts } from "../../admin/readQueue.ts";
import type { Accounting, Days, StoredChange } from "../accounting.ts";
import type { AccountsOverview, BillsPreview } from "../accountingViews.ts";
import { BillingError } from "../billingError.ts";
import { accountMovements } from "../bills/accountPayments.ts";
import { billAdvice } from "../bills/billAdvice.ts";
import { itemsCsv } from "../bills/billCsv.ts";
import { billHash, saveBill } from "../bills/billFiles.ts";
import {
  assertIssuable,
  type BillOrder,
  type BillsPlan,
  ledgerFigures,
  summariseBills,
} from "../bills/billsPlan.ts";
import { centsOf } from "../bills/figures.ts";
import { crossCheck } from "../bills/invoice.ts";
import { billsAction } from "../bills/issueBills.ts";
import { type IssuedSeries, issuedSeries } from "../bills/issuedSeries.ts";
import { lateEnergyOfSite } from "../bills/lateEnergy.ts";
import { flatsOf, overviewOf } from "../bills/overview.ts";
import { type BillPlan, planBills, siteCalendar, siteDifferences } from "../bills/planBills.ts";
import { alignedPeriod, type Part } from "../bills/runParts.ts";
import { loadBillDocument, siteDocumentOf } from "../bills/siteDocuments.ts";
import { readAllRecords } from "../books/accountRecords.ts";
import { commitTo } from "../commitChange.ts";
import { separatorOf } from "../document/billExports.ts";
import type { ImportPlan } from "../payments/importPlan.ts";
import { paymentSteps, reversalTexts, siteImportTerms } from "../payments/sitePayments.ts";
import { siteTariff } from "./bookkeeper.ts";
import { issuedEntries, lastIssued } from "./lastIssued.ts";
import { type OpenAccounts, planSteps } from "./openAccounts.ts";
import {
  ALL_TIME,
  accountsOf,
  eventsOf,
  localText,
  pointName,
  type SiteAccounts,
  settledPart,
  summariesIn,
} from "./siteAccounts.ts";
import { knownAccount, settledWhole } from "./typedValues.ts";
import { mayLackBills } from "./unusedNumbers.ts";

export function siteAccounting(site: OpenAccounts): Accounting {
  const { keeper, siteAccounts, settings, tenants } = site;
  const { dataDirectory } = keeper.place;
  const { intervalMs } = siteAccounts.genesis;
  const document = (bill: Bill) => siteDocumentOf(dataDirectory, siteAccounts, bill);
  const recipients = accountsOf(siteAccounts).filter(isTenant);
  const entries = eventsOf(siteAccounts, "bill");
  const signed = issuedSeries(dataDirectory, entries, intervalMs);
  const last = lastIssued(site);
  const issued = issuedSeries(dataDirectory, issuedEntries(site), intervalMs);
  return {
    kind: "site",
    site,
    waitingBills: entries.filter(({ number }) => number > last),
    dataDirectory,
    settings,
    tenants,
    document,
    recipients,
    issued,
    round: centsOf,
    intervalMs,
    nowMs: site.nowMs,
    overview: async () => overview(site),
    tariff: () => siteTariff(keeper.ledger, keeper.place.context),

    change: commitTo(site.store),
    guard: (write) => write(),
    movements: () => siteMovements(site, recipients),
    records: async () => readAllRecords(dataDirectory, await siteMovements(site, recipients)),
    periodOf: (days) => periodOf(site, days),
    planBills: (order) => billsPlan(site, signed, order),
    differences: (reach) => siteDifferences(site, signed, reach),
    issuedBills: async (period) => {
      const wanted = signed.within(await alignedPeriod(await siteCalendar(site, issued), period));
      // A file without the bills that are still waiting would look complete.
      if (wanted.some(({ number }) => number > last)) return [];
      return Promise.all(wanted.map((entry) => issued.read(entry).then(document)));
    },
    bill: async (number, options) => {
      const entry = (options?.mayBeWaiting ? signed : issued).numbered(number);
      return entry ? loadBillDocument(dataDirectory, siteAccounts, entry) : null;
    },
    importTerms: () => siteImportTerms(site, signed),
    planPayments: (bookings, _, stored) => paymentsPlan(site, bookings, stored),
  };
}

function periodOf({ siteAccounts: { time, genesis, since } }: OpenAccounts, { from, to }: Days): Period {
  return {
    from: intervalIndex(Math.max(since, firstOfDate(time, from, genesis.intervalMs))),
    to: firstOfDate(time, to, genesis.intervalMs),
  };
}

async function siteMovements(
  { keeper, siteAccounts }: OpenAccounts,
  recipients: Accounting["recipients"],
): ReturnType<Accounting["movements"]> {
  const texts = await readBillTexts(keeper.place.dataDirectory);
  const movements = recipients.flatMap((account) => accountMovements(siteAccounts, account, texts));
  return { movements, knownFromMs: siteAccounts.since * siteAccounts.genesis.intervalMs };
}

function paymentsPlan(
  site: OpenAccounts,
  bookings: ImportPlan["bookings"],
  { action, stage }: StoredChange,
): ReturnType<Accounting["planPayments"]> {
  const store = async () => {
    if (site.byCashier) assertOnlyPayments(bookings);
    await commitTo(site.store)(action, async (change) => {
      await stage?.(change);
      await changeBillTexts(change, { bookings: reversalTexts(site.siteAccounts, bookings) });
    });
  };
  return planSteps(site, paymentSteps(site.siteAccounts, bookings), null, store, "payments");
}

function overview({
  siteAccounts,
  tenants,
  settings,
  nextSequence,
  refused,
}: OpenAccounts): AccountsOverview {
  const { genesis, state, time, tenancies } = siteAccounts;
  const { from, to } = settledPart(siteAccounts, ALL_TIME);
  const { accounts } = overviewOf(siteAccounts, tenants, settings);
  return {
    kind: "site",
    name: genesis.microgridId,
    settled: { from: dateAt(time, from * genesis.intervalMs), to: dateAt(time, to * genesis.intervalMs) },
    accounts: accounts.filter(({ account }) => account !== HOUSE),
    flats: [...flatsOf(siteAccounts)].map(([name, point]) => {
      const account = holderAt(tenancies, point, state.nextInterval);
      return { name, account: account === HOUSE ? null : account };
    }),
    waiting: nextSequence - 1 - lastSequence(state, GRID_ADMIN),
    lost: refusedTexts(refused),
  };
}

async function billsPlan(site: OpenAccounts, signed: IssuedSeries, order: BillOrder): Promise<BillsPlan> {
  const { siteAccounts, settings } = site;
  const named = order.named?.map((text) => knownAccount(site, text));
  const accounts = [...new Set(named ?? accountsOf(siteAccounts))];
  const period = settledWhole(siteAccounts, order.period);
  const run = await planBills(site, signed, {
    accounts,
    period,
    corrects: order.corrects,
    replaces: order.replaces,
    cancels: order.cancels,
    nowMs: site.nowMs(),
  });
  const { steps, texts, drafted } = run;
  const bills = run.bills.map(({ standing, bill }) => ({ standing, bill }));
  const check = crossCheck(drafted.usageIn(run.period), ledgerFigures(run), settings);
  const preview: BillsPreview = {
    ...summariseBills(run, lastIssued(site)),
    lateEnergy: await lateEnergyOfSite(run, signed),
    check: { ...check, ledgerCents: check.supplierCents + check.leviesCents + check.tradeRoundingCents },
    unread: unreadIn(siteAccounts, period),
    unbilledBefore: unbilledBefore(siteAccounts, signed, run),
    ...(await billAdvice(siteAccounting(site), run)),
  };
  const { commit } = planSteps(site, steps, preview, async () => {
    if (!order.mayOmitIssuer) assertIssuable(site);
    const added = bills.flatMap(({ standing, bill }) => (standing === "new" ? bill : []));
    if (added.length > 0) await storeBills(site, added, texts);
  });
  const itemsOf = ({ account, from, to }: Part) => drafted.usageIn({ from, to }).of(account).items;
  const onLedger: BillsPlan["onLedger"] = {
    steps,
    check,
    itemsOf: (index) =>
      itemsCsv(
        siteAccounts,
        run.bills.slice(index, index + 1).flatMap(({ part }) => itemsOf(part)),
        separatorOf(settings),
      ),
    untilIssued: (submitted, onWait) => untilIssued(site, bills, submitted.length, onWait),
  };
  return { preview, commit, bills, onLedger };
}

/** Returns the time before a site's first bills, if it has energy. No later run adds it. */
function unbilledBefore(
  siteAccounts: SiteAccounts,
  signed: IssuedSeries,
  { bills, period }: BillPlan,
): BillsPreview["unbilledBefore"] {
  const isFirst = signed.entries.every(({ from }) => from >= period.from);
  if (!isFirst || bills.every(({ standing }) => standing !== "new")) return null;

  const before = settledPart(siteAccounts, { from: ALL_TIME.from, to: period.from });
  const hasEnergy = summariesIn(siteAccounts, before).some((summary) =>
    Object.values(summary.tallies()).some(({ sums }) => (sums.metered?.wh ?? 0n) !== 0n),
  );
  const from = dateAt(siteAccounts.time, before.from * siteAccounts.genesis.intervalMs);
  return hasEnergy ? { from, to: localText(siteAccounts, before.to) } : null;
}

/** @throws BillingError `BILL_LAST_UNKNOWN` if a lost bill may have one of their numbers */
async function storeBills(
  site: OpenAccounts,
  added: readonly Bill[],
  bookings: BillPlan["texts"],
): Promise<void> {
  if (mayLackBills(site)) throw new BillingError("BILL_LAST_UNKNOWN");

  await commitTo(site.store)(billsAction(added), async (change) => {
    for (const bill of added) await saveBill(site.keeper.place.dataDirectory, bill);
    await changeBillTexts(change, { bookings });
  });
}

async function untilIssued(
  { keeper, agent, siteAccounts, nextSequence, nowMs }: OpenAccounts,
  bills: BillsPlan["bills"],
  transactions: number,
  onWait: (atMostMs: number) => void,
): Promise<void> {
  const areRecorded = async () => {
    const taken = new Set(eventsOf(await keeper.read(), "bill").map(({ hash }) => hash));
    return bills.every(({ bill }) => taken.has(billHash(bill)));
  };
  // Bills that an earlier run has issued do not wait for other changes.
  if (bills.every(({ standing }) => standing !== "new") && (await areRecorded())) return;
  const sequence = nextSequence + transactions - 1;
  if (sequence > lastSequence(siteAccounts.state, GRID_ADMIN)) {
    const last = (await listChanges(agent).catch(() => [])).findLast(
      (change) => change.signer === GRID_ADMIN && change.sequence === sequence,
    );
    const dueInMs = last?.expectedAt ? Date.parse(last.expectedAt) - nowMs() : 0;
    onWait(Math.max(dueInMs, siteAccounts.genesis.intervalMs));
    await untilDecided(agent, sequence);
  }
  if (!(await areRecorded())) throw new BillingError("BOOKS_BUSY", { sequence: nextSequence });
}

/** The ledger would refuse the cashier's whole transaction, with the ordinary payments in it. */
function assertOnlyPayments(bookings: ImportPlan["bookings"]): void {
  const others = bookings.filter(({ kind }) => kind !== "payment").length;
  if (others > 0)
    throw new BillingError("BANK_ANSWER", {
      why: msg`a cashier may record only payments, but the file has returns or refunds (${others})`,
      fix: msg`import the file with the admin key`,
    });
}

function unreadIn(siteAccounts: SiteAccounts, period: Period): readonly string[] {
  const isOpen = ({ from, to, before }: Gap) => before !== null && from < period.to && to >= period.from;
  return [...siteAccounts.points.keys()]
    .filter((point) => siteAccounts.state.members.get(point)?.coverage.gaps.some(isOpen))
    .map((point) => pointName(siteAccounts, point));
}
