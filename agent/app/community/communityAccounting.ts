/** A registered community's side of the accounting operations. */

import type { CommunityPayment } from "../../config/stored/communityRecords.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import type { BillEntry } from "../../core/site/accountSteps.ts";
import { DAY_MS } from "../../core/units.ts";
import { dateAt, firstOfDate, laterDate } from "../../input/calendar.ts";
import type { Accounting, CommunityAccounting, StoredChange } from "../accounts/accounting.ts";
import { billAdvice } from "../accounts/bills/billAdvice.ts";
import {
  type BillOrder,
  type BillsPlan,
  ledgerFigures,
  summariseBills,
} from "../accounts/bills/billsPlan.ts";
import { documentOf } from "../accounts/bills/documentOf.ts";
import { centsOf } from "../accounts/bills/figures.ts";
import { issueBills } from "../accounts/bills/issueBills.ts";
import { RECENT_MS } from "../accounts/bills/issuedSeries.ts";
import { assertUnusedNumbers, type Commit, commitTo } from "../accounts/commitChange.ts";
import { earlierPayments, type ImportPlan, type ImportTerms } from "../accounts/payments/importPlan.ts";
import { payerTerms } from "../accounts/payments/payerTerms.ts";
import { recipientAccount } from "../accounts/recipients.ts";
import type { LedgerPlan } from "../plan.ts";
import { basisOf } from "./billBasis.ts";
import { accountsOf, type Community, INTERVAL_MS, storeOpenRecords, whyClosed } from "./community.ts";
import { CommunityError } from "./communityError.ts";
import { communityOverview, importedDays } from "./communityOverview.ts";
import { addPayments } from "./communityPayments.ts";
import { dateOfDay } from "./days.ts";
import { memberDifferences, planMemberBills } from "./planMemberBills.ts";
import { runWarnings } from "./runWarnings.ts";

/** Members may pay in advance up to this many days before the first imported day. An earlier date is a typo. */
const DAYS_IN_ADVANCE = 366;

export function communityAccounting(community: Community): CommunityAccounting {
  const { dataDirectory, settings, tenants, issued, time, records } = community;
  const documentAt = async (entry: BillEntry) => documentOf(await issued.read(entry));
  const commit = commitInCommunity(community);
  const guard: Accounting["guard"] = async (write) => {
    const refusal = whyClosed(dataDirectory);
    if (refusal !== null) throw refusal;
    if (!(await community.store.isCurrent())) throw new CommunityError("COMMUNITY_BUSY");
    return write();
  };
  const accounting: CommunityAccounting = {
    kind: "community",
    community,
    dataDirectory,
    settings,
    tenants,
    issued,
    round: centsOf,
    intervalMs: INTERVAL_MS,
    nowMs: community.nowMs,
    recipients: accountsOf(community),
    overview: () => communityOverview(community),
    tariff: async () => null,

    change: (action, stage) => guard(() => commit(action, stage)),
    guard,
    movements: async (firstDay) => ({
      movements: await records.movements(firstDay === undefined ? 0 : time.instantOf(firstDay)),
      knownFromMs: 0,
    }),
    records: (since) => records.since(since),
    periodOf: ({ from, to }) => ({
      from: firstOfDate(time, from, INTERVAL_MS),
      to: firstOfDate(time, to, INTERVAL_MS),
    }),
    planBills: (order) => billsPlan(accounting, community, order),
    differences: (reach) => memberDifferences(community, reach),
    issuedBills: (period) => Promise.all(issued.within(period).map(documentAt)),
    bill: async (number) => {
      const entry = issued.numbered(number);
      return entry === undefined ? null : documentAt(entry);
    },
    document: async (bill) => documentOf(bill),
    importTerms: (firstDay) => importTerms(community, firstDay),
    planPayments: (bookings, _, stored) => paymentsPlan(accounting, bookings, stored),
  };
  return accounting;
}

function commitInCommunity({ store }: Community): Commit {
  const commit = commitTo(store, () => new CommunityError("COMMUNITY_BUSY"));
  return async (action, stage) => {
    assertUnusedNumbers(store, action);
    await commit(action, stage);
  };
}

async function billsPlan(accounting: Accounting, community: Community, order: BillOrder): Promise<BillsPlan> {
  const named = order.named?.map((text) => recipientAccount(accounting, text));
  const accounts: readonly SiteAccount[] = named ? [...new Set(named)] : accounting.recipients;
  const run = await planMemberBills(community, { ...order, accounts, nowMs: community.nowMs() });
  const bills = run.bills.map(({ standing, bill }) => ({ standing, bill }));
  const figures = ledgerFigures(run);
  const { boughtWh, soldWh } = run.drafted.allIn(run.period);
  const billedCents = figures.reduce((sum, { totalCents }) => sum + totalCents, 0);
  const billedWh = (isSale: boolean) =>
    figures
      .flatMap(({ lines }) => lines)
      .reduce((sum, line) => sum + ((line.isSale ?? false) === isSale ? Math.abs(line.wh) : 0), 0);
  const advice = await billAdvice(accounting, run);
  return {
    preview: {
      ...summariseBills(run),
      ...advice,
      lateEnergy: [],
      unread: [],
      unbilledBefore: null,
      warnings: [...run.drafted.warnings, ...(await runWarnings(community, run.bills)), ...advice.warnings],
      check: { billedCents, ledgerCents: billedCents, billRoundingCents: 0, unbilledWh: 0 },
      allocation: { boughtWh, soldWh, billedBoughtWh: billedWh(false), billedSoldWh: billedWh(true) },
    },
    commit: async () => {
      const inputs = { ...community, bankDetails: run.drafted.bankDetails };
      await issueBills(accounting, community.id, bills, (account) =>
        // A bill that could not be compared must be compared by the next run.
        run.drafted.uncompared.has(account) ? undefined : basisOf(inputs, account),
      );
      await storeOpenRecords(community);
      return [];
    },
    bills,
    onLedger: null,
  };
}

async function importTerms(community: Community, firstDay: string): Promise<ImportTerms> {
  // A row can be the return of a payment that is this much older.
  const fromMs = Date.parse(firstDay) - RECENT_MS;
  const movements = await community.records.movements(fromMs);
  const payers = { ...community, recipients: accountsOf(community) };
  return {
    ...(await payerTerms(payers, community.id, community.issued)),
    earlier: earlierPayments(movements.filter(({ date }) => Date.parse(date) > fromMs + DAY_MS)),
    days: [
      // The opening balances include all earlier payments.
      community.settings.firstDay === undefined
        ? laterDate(dateOfDay(importedDays(community).from), -DAYS_IN_ADVANCE)
        : dateOfDay(community.firstDay),
      dateAt(community.time, community.nowMs()),
    ],
  };
}

function paymentsPlan(
  { community, change }: CommunityAccounting,
  bookings: ImportPlan["bookings"],
  { action, stage }: StoredChange,
): LedgerPlan<null> {
  const { issued, time } = community;
  const added = bookings.map(
    ({ kind, account, amount, date, isReversal }): CommunityPayment => ({
      // A payout that came back is a refund with the opposite sign, so that the member's credit is open again.
      kind: kind === "bounced" && amount > 0n ? "refund" : kind,
      account,
      microCoins: `${amount}`,
      date,
      ...(isReversal && { isReversal }),
      atMs: Math.max(time.instantOf(date), (issued.current(account).at(-1)?.to ?? 0) * INTERVAL_MS),
    }),
  );
  return {
    preview: null,
    stepTexts: () => added.map(({ kind, account, date }) => `${kind} of account ${account} on ${date}`),
    commit: async () => {
      await change(action, async (staged) => {
        await stage?.(staged);
        if (added.length > 0) await addPayments(staged, added);
      });
      return [];
    },
  };
}
