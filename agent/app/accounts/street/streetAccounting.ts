/** A street's side of the accounting operations. */

import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { transactionText } from "../../../core/ledger/reports/transactionText.ts";
import type { TransactionContent } from "../../../core/ledger/state/transaction.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { dateAt, firstOfDate, laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { refusedTexts } from "../../admin/readQueue.ts";
import { readDueUpgrade } from "../../admin/upgrade.ts";
import type { LedgerPlan } from "../../plan.ts";
import { communityPeriods } from "../../prices/sharingPeriods.ts";
import type { Accounting, Days, StoredChange } from "../accounting.ts";
import type { AccountsOverview, BillsPreview } from "../accountingViews.ts";
import { billAdvice } from "../bills/billAdvice.ts";
import { type BillOrder, type BillsPlan, ledgerFigures, summariseBills } from "../bills/billsPlan.ts";
import { currenciesOf, tariffInForce } from "../bills/currencies.ts";
import { documentOf } from "../bills/documentOf.ts";
import { issueBills } from "../bills/issueBills.ts";
import { type IssuedSeries, issuedSeries } from "../bills/issuedSeries.ts";
import { lateEnergyByAccount } from "../bills/lateEnergy.ts";
import { amountOf } from "../bills/ownLines.ts";
import type { Run } from "../bills/planRun.ts";
import { alignedPeriod, without } from "../bills/runParts.ts";
import { type KnownMovements, readAllRecords } from "../books/accountRecords.ts";
import { localText } from "../site/siteAccounts.ts";
import { upToCommunity } from "./billedSharing.ts";
import { owedBalances } from "./owedBalances.ts";
import { streetMovements } from "./paymentsArchive.ts";
import { planStreetBills, type StreetDrafts, streetDifferences, unreadIn } from "./planStreetBills.ts";
import { householdOf, type StreetAccounts } from "./streetAccounts.ts";
import { offLedgerContent, paymentContents, streetImportTerms } from "./streetImport.ts";
import { owedCents, roundOwed } from "./streetPayments.ts";
import { assertCurrent, submitPlanned } from "./submitPlanned.ts";
import {
  asTreasurer,
  changeInStreet,
  commitInStreet,
  lacksConfirmation,
  warnUnlessCurrent,
} from "./treasurer.ts";

export function streetAccounting(street: StreetAccounts): Accounting {
  const { modules, settings, tenants, genesis } = street;
  const issued = issuedSeries(modules.dataDirectory, street.issued, genesis.intervalMs);
  const documentAt = async (entry: BillEntry) => documentOf(await issued.read(entry));
  return {
    kind: "street",
    street,
    dataDirectory: modules.dataDirectory,
    settings,
    tenants,
    issued,
    round: roundOwed,
    recipients: street.households.map(({ account }) => account),
    intervalMs: genesis.intervalMs,
    nowMs: modules.nowMs,
    overview: () => streetOverview(street, issued),
    tariff: async () => tariffInForce(street.state),

    change: changeInStreet(street),
    guard: (write) => asTreasurer(street, write),
    movements: () => currentMovements(street),
    records: async () => readAllRecords(street.modules.dataDirectory, await currentMovements(street)),
    periodOf: (days) => periodOf(street, days),
    planBills: (order) => billsPlan(street, issued, order),
    differences: (reach) => streetDifferences(street, issued, reach),
    issuedBills: async (period) =>
      Promise.all(issued.within(await periodOfRun(street, issued, period)).map(documentAt)),
    bill: async (number) => {
      const entry = street.issued[number - 1];
      return entry === undefined ? null : documentAt(entry);
    },
    document: async (bill) => documentOf(bill),
    importTerms: () => assertCurrent(street).then(() => streetImportTerms(street, issued, modules.nowMs())),
    planPayments: (bookings, { unposted = [] }, stored) => {
      const further = bookings.length === 0 ? [] : unposted.map((one) => offLedgerContent(street, one));
      return paymentsPlan(street, [...paymentContents(street, bookings), ...further], stored);
    },
  };
}

/** Returns the time that a run for a period bills. */
async function periodOfRun(street: StreetAccounts, issued: IssuedSeries, asked: Period): Promise<Period> {
  const period = upToCommunity(street, await communityPeriods(street.ledger), asked);
  return alignedPeriod({ ...street, issued, currencies: await currenciesOf(street.ledger) }, period);
}

async function currentMovements(street: StreetAccounts): Promise<KnownMovements> {
  await warnUnlessCurrent(street);
  return streetMovements(street);
}

/** Lists the households with their balances. */
async function streetOverview(street: StreetAccounts, issued: IssuedSeries): Promise<AccountsOverview> {
  const { genesis, time, ledger, state, settings } = street;
  const dayOf = (interval: number) => dateAt(time, interval * genesis.intervalMs);
  const times = await communityPeriods(ledger);
  const balances = await owedBalances(street, issued, times);

  const accounts = street.households.map((household) => {
    const { account, name, from, to, hasLeft } = household;
    const billed = issued.current(account).at(-1);
    return {
      account,
      stays: [
        {
          point: name,
          from: dayOf(from),
          to: hasLeft ? laterDate(dayOf((to ?? state.nextInterval) - 1), 1) : null,
        },
      ],
      dueCents: owedCents(balances.get(account) ?? 0n, settings),
      billedTo: billed === undefined ? null : dayOf(billed.to),
    };
  });

  // Bills that were issued for such a time all the same must stay within reach.
  const unbillable = times
    .flatMap((one) => without(one, issued.entries))
    .map(({ from, to }) => ({ from: dayOf(from), to: laterDate(dayOf(to - 1), 1) }));

  const settled = { from: firstHeldDay(street), to: dayOf(state.nextInterval) };
  const waiting = street.waiting.length;
  return {
    kind: "street",
    name: genesis.microgridId,
    settled,
    ...(unbillable.length > 0 && { unbillable }),
    accounts,
    flats: [],
    waiting,
    lost: refusedTexts(street.refused),
  };
}

/** Compares the total of all households' bills with the ledger. */
export function streetCheck(
  run: Run<Pick<StreetDrafts, "ledgerCents">>,
  settings: Pick<BillSettings, "digits">,
): BillsPreview["check"] {
  const figures = ledgerFigures(run);
  const billedCents = figures.reduce((sum, { totalCents }) => sum + totalCents, 0);
  // The rounding comes from the bills alone, so that a difference from the ledger cannot pass as rounding.
  const unroundedCents = owedCents(-amountOf(figures.flatMap(({ lines }) => lines)), settings);
  const ledgerCents = run.drafted.ledgerCents ?? unroundedCents;
  return { billedCents, ledgerCents, billRoundingCents: billedCents - unroundedCents, unbilledWh: 0 };
}

async function billsPlan(street: StreetAccounts, issued: IssuedSeries, order: BillOrder): Promise<BillsPlan> {
  const households = [...new Set(order.named?.map((text) => householdOf(street, text)) ?? street.households)];
  const accounts = households.map(({ account }) => account);
  const run = await planStreetBills(street, issued, { ...order, accounts, nowMs: street.modules.nowMs() });
  const { period } = run;
  const bills = run.bills.map(({ standing, bill }) => ({ standing, bill }));
  const advice = await billAdvice(streetAccounting(street), run);

  // Unlike the bills, the blocks also show the late energy that a home settles with its own supplier.
  const lateInBlocks = run.drafted.periodSums
    ?.filter(({ part }) => accounts.includes(part.household.account))
    .map(({ part, late }) => ({
      account: part.household.account,
      consumedWh: Number(late.consumed),
      generatedWh: Number(late.generated),
    }));

  return {
    preview: {
      ...summariseBills(run),
      lateEnergy: lateEnergyByAccount(lateInBlocks ?? []),
      check: streetCheck(run, street.settings),
      unread: unreadIn(street, households, period),
      unbilledBefore: unbilledBefore(street, run),
      isUnconfirmed: await lacksConfirmation(street),
      ...advice,
      warnings: [...communityNotes(run), ...advice.warnings],
    },
    commit: async () => {
      await issueBills(streetAccounting(street), chainIdOf(street.genesis), bills);
      return [];
    },
    bills,
    onLedger: null,
  };
}

/** Returns the time without bills from which new bills take their opening balance. */
function unbilledBefore(
  street: StreetAccounts,
  { bills, period }: Run<unknown>,
): BillsPreview["unbilledBefore"] {
  const { genesis, time } = street;
  const earlier = street.issued.filter(({ to }) => to <= period.from);
  const starts = bills
    .filter(
      ({ standing, bill: { follows, figures } }) =>
        standing === "new" &&
        follows === undefined &&
        figures.openingCents !== 0 &&
        figures.fromMs === period.from * genesis.intervalMs,
    )
    .map(({ bill: { account } }) => {
      const ends = earlier.filter((one) => one.account === account).map(({ to }) => to);
      // The first run also leaves out the households that have left before it.
      return Math.max(
        earlier.length === 0 ? genesis.firstInterval : householdOf(street, account).from,
        ...ends,
      );
    });

  const from = Math.min(...starts);
  if (from >= period.from) return null;

  // A run that begins in pruned time is refused, so this names the part that can still be billed, if there is one.
  const first = dateAt(time, from * genesis.intervalMs);
  const held = firstHeldDay(street);
  const to = localText(street, period.from);
  return { from: first < held && held < to ? held : first, to };
}

/** Returns the first day that a bill can begin with. Pruning can leave only a part of the day before it. */
function firstHeldDay({ genesis, time, ledger: { base } }: StreetAccounts): string {
  const dayOf = (interval: number) => dateAt(time, interval * genesis.intervalMs);
  return base.height === 0 ? dayOf(base.nextInterval) : laterDate(dayOf(base.nextInterval - 1), 1);
}

function communityNotes({ bills }: Run<unknown>): readonly string[] {
  if (!bills.some(({ standing, bill }) => standing === "new" && bill.followsCommunity)) return [];
  return [
    msg`these bills leave out the time in which each home had its own supplier contract; a home's first bill also leaves out all time before that, which you can bill separately`,
  ];
}

function paymentsPlan(
  street: StreetAccounts,
  contents: readonly TransactionContent[],
  { action, stage }: StoredChange,
): LedgerPlan<null> {
  const nameOf = (member: string) => householdOf(street, member).name;
  return {
    preview: null,
    stepTexts: () => contents.map((content) => transactionText(content, nameOf, street.settings.currency)),
    commit: async (signer) => {
      const upgrade = contents.length === 0 ? null : await readDueUpgrade(street.modules.agent, street);
      const keys = contents.length === 0 ? null : await signer(upgrade);
      return asTreasurer(street, async () => {
        await commitInStreet(street)(action, stage);
        return keys === null ? [] : submitPlanned(street, contents, keys, upgrade);
      });
    },
  };
}

function periodOf({ time, genesis }: StreetAccounts, { from, to }: Days): Period {
  return { from: firstOfDate(time, from, genesis.intervalMs), to: firstOfDate(time, to, genesis.intervalMs) };
}
