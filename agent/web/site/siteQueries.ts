/**
 * Builds the views of the site's web UI from the accounts. Requests run one at a time, each with a time
 * limit.
 */

import type { DisconnectionView } from "../../api/disconnections.ts";
import { loadBill } from "../../app/accounts/bills/billFiles.ts";
import { energyByPeriod, figuresOf } from "../../app/accounts/bills/figures.ts";
import { crossCheck } from "../../app/accounts/bills/invoice.ts";
import { overviewOf } from "../../app/accounts/bills/overview.ts";
import { currentBills, styleOf } from "../../app/accounts/bills/planBills.ts";
import { suppliedSpan } from "../../app/accounts/bills/suppliedSpan.ts";
import { Bookkeeper, siteTariff } from "../../app/accounts/site/bookkeeper.ts";
import { issuedEntries } from "../../app/accounts/site/lastIssued.ts";
import {
  ALL_TIME,
  accountsOf,
  type SiteAccounts,
  settledPart,
  staysIn,
} from "../../app/accounts/site/siteAccounts.ts";
import { type PeriodUsage, usageOf } from "../../app/accounts/site/usage.ts";
import type { StateSource } from "../../app/ledger/source.ts";
import { Turns } from "../../base/turns.ts";
import { type BillSettings, readBillSettings } from "../../config/policy/billSettings.ts";
import { settingsOn } from "../../config/policy/datedSettings.ts";
import { readBankDetails } from "../../config/stored/bankDetailsFile.ts";
import { readDirectory } from "../../config/stored/directoryFiles.ts";
import { readTenants, type Tenants } from "../../config/stored/tenantsFile.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import { intervalIndex } from "../../core/units.ts";
import { type CalendarUnit, dateAt, firstOfDate, laterDate, periodsBy } from "../../input/calendar.ts";
import { LocalTime } from "../../input/localTime.ts";
import { intervalRowsIn } from "./intervalRows.ts";
import type {
  AccountPageView,
  DayView,
  HousePageView,
  PeriodFrame,
  ReadProgress,
  TotalsView,
} from "./siteViews.ts";

/** The dependencies of the site's web UI. */
export type SiteModules = {
  readonly ledger: StateSource;
  disconnections(): Promise<readonly DisconnectionView[]>;
  street(): Promise<LedgerContext>;
  genesisFile(): Promise<Uint8Array>;
};

/**
 * The accounts up to the ledger's head, with the settings, disconnections and tenant details that the views
 * need.
 */
export type OpenAccounts = {
  readonly keeper: Bookkeeper;
  readonly siteAccounts: SiteAccounts;
  readonly settings: BillSettings;
  readonly disconnections: readonly DisconnectionView[];
  readonly tenants: Tenants;
};

/** After this long, a request returns the progress of reading the blocks, and the client asks again. */
const READ_TIME_LIMIT_MS = 2_000;
const YEAR_LENGTH = "2027".length;
const MONTHS = 12;

/** The usage of the year that was asked for last. Every tenant's page opens with the same year, until the next block. */
const lastUsage = new WeakMap<SiteAccounts, PeriodUsage>();

/** Gives requests access to the site's accounts, one at a time. */
export class SiteQueries {
  readonly #modules: SiteModules;
  readonly #dataDirectory: string;
  readonly #turns = new Turns();
  #keeper: Bookkeeper | null = null;

  constructor(modules: SiteModules, dataDirectory: string) {
    this.#modules = modules;
    this.#dataDirectory = dataDirectory;
  }

  with<View>(look: (open: OpenAccounts) => Promise<View>): Promise<View | ReadProgress> {
    return this.inTurn(async (keeper, settings) => {
      const siteAccounts = await readForAWhile(keeper);
      if ("readPercent" in siteAccounts) return siteAccounts;
      const disconnections = await this.#modules.disconnections();
      return look({
        keeper,
        siteAccounts,
        settings,
        disconnections,
        tenants: await readTenants(this.#dataDirectory),
      });
    });
  }

  /** Gives `act` the sole use of the keeper, with the current settings. */
  inTurn<Result>(act: (keeper: Bookkeeper, settings: BillSettings) => Promise<Result>): Promise<Result> {
    const dataDirectory = this.#dataDirectory;
    return this.#turns.take(async () => {
      const { ledger, street } = this.#modules;
      const context = await street();
      const settings = readBillSettings(dataDirectory, process.env, await siteTariff(ledger, context));
      const place = this.#keeper?.place;
      const isSame =
        place?.time.zone === settings.timeZone && place.context.epochs.length === context.epochs.length;
      const keeper =
        (isSame && this.#keeper) ||
        new Bookkeeper(ledger, { context, dataDirectory, time: new LocalTime(settings.timeZone) });
      this.#keeper = keeper;
      await readDirectory(dataDirectory, keeper.place.context.genesis);
      return act(keeper, settings);
    });
  }
}

/**
 * Builds the view of one account. Returns null if the account has never existed.
 *
 * @param period a year or a month; the default is the latest year of the account's tenancy
 */
export async function accountPageView(
  open: OpenAccounts,
  account: SiteAccount,
  period?: string,
): Promise<AccountPageView | null> {
  const { siteAccounts, settings, tenants } = open;
  const listed = overviewOf(siteAccounts, tenants, settings).accounts.find((one) => one.account === account);
  const tenant = tenants[account];
  if (listed === undefined && tenant === undefined) return null;

  // A new tenant has a code before a block has the move.
  const own = listed ?? { account, name: tenant?.name ?? "", stays: [], dueCents: 0, billedTo: null };

  const stays = staysIn(siteAccounts, ALL_TIME).filter((stay) => stay.account === account);
  const from = intervalIndex(stays.length === 0 ? 0 : Math.min(...stays.map((stay) => stay.from)));
  const to = stays.length === 0 ? ALL_TIME.to : Math.max(...stays.map((stay) => stay.to));
  const named = period ?? latestYear(siteAccounts, to);
  const { usage, frame } = await framed(open, { ...ALL_TIME, from }, [account], named);

  const { time, genesis } = siteAccounts;
  const recipients = await readBankDetails(open.keeper.place.dataDirectory);
  const rates = settingsOn(settings, dateAt(time, usage.period.from * genesis.intervalMs));
  return {
    ...frame,
    own,
    figures: figuresOf(usage, account, { ...rates, basis: "intervals" }, recipients[account]),
    bills: await billsOf(open, account),
  };
}

/** Builds the manager's view of all accounts for a year or a month. */
export async function housePageView(open: OpenAccounts, period?: string): Promise<HousePageView> {
  const { siteAccounts, settings, tenants } = open;
  const all = accountsOf(siteAccounts);
  const { members, nextInterval } = siteAccounts.state;
  const { usage, frame } = await framed(open, ALL_TIME, all, period ?? latestYear(siteAccounts));
  const { accounts, vacant } = overviewOf(siteAccounts, tenants, settings);
  const figures = all.map((account) => figuresOf(usage, account, { ...settings, basis: "intervals" }));
  const silent = [...siteAccounts.points].filter(
    ([point]) => members.get(point)?.coverage.gaps.at(-1)?.to === nextInterval - 1,
  );
  return {
    ...frame,
    accounts: accounts.map((own, index) => {
      const { meteredWh = 0, gapWh = 0, totalCents = 0 } = figures[index] ?? {};
      return { ...own, wh: meteredWh + gapWh, totalCents };
    }),
    vacant,
    silent: silent.map(([, { name }]) => name),
    gapWh: figures.reduce((sum, { gapWh }) => sum + gapWh, 0),
    check: crossCheck(usage, figures, settings),
  };
}

/** Builds the view that visitors without a password may see. Its fields are listed, so that none slips in. */
export async function totalsView(open: OpenAccounts, wanted?: string): Promise<TotalsView> {
  const { site, style, period, months, parts, settledMs, check } = await housePageView(open, wanted);
  const { importedWh, exportedWh } = check;
  return { site, style, period, months, parts, settledMs, importedWh, exportedWh };
}

/** Builds the view of an account's intervals on one day. */
export async function dayView(open: OpenAccounts, account: SiteAccount, date: string): Promise<DayView> {
  const { siteAccounts, period } = await splitToPeriod(open, date, laterDate(date, 1));
  return {
    style: styleOf(open.settings),
    intervalMs: siteAccounts.genesis.intervalMs,
    quarters: await intervalRowsIn(open.keeper, siteAccounts, account, period),
  };
}

/** Lists an account's bills, newest first, each with the time that its document states. */
function billsOf(open: OpenAccounts, account: SiteAccount): Promise<AccountPageView["bills"]> {
  const { intervalMs } = open.siteAccounts.genesis;
  const entries = issuedEntries(open).filter((entry) => entry.account === account);
  const standing = currentBills({ events: entries }, account);

  const listed = entries.toReversed().map(async (entry) => {
    const bill = await loadBill(open.keeper.place.dataDirectory, entry);
    const period = { fromMs: entry.from * intervalMs, toMs: entry.to * intervalMs };
    const span = bill === null ? period : suppliedSpan(bill.figures);
    return { number: entry.number, ...span, isReplaced: !standing.includes(entry) };
  });
  return Promise.all(listed);
}

/** Returns the year of the last settled interval before `end`. */
function latestYear({ time, genesis, state }: SiteAccounts, end: number = ALL_TIME.to): string {
  return dateAt(time, Math.min(end, state.nextInterval) * genesis.intervalMs - 1).slice(0, YEAR_LENGTH);
}

async function framed(open: OpenAccounts, known: Period, accounts: readonly SiteAccount[], named: string) {
  const { time, genesis, state } = open.siteAccounts;
  const settledMs = state.nextInterval * genesis.intervalMs;
  const isYear = named.length === YEAR_LENGTH;
  const first = isYear ? `${named}-01` : named;
  const { siteAccounts, period } = await splitToPeriod(open, first, laterDate(first, isYear ? MONTHS : 1));
  const unit = isYear ? "month" : "day";
  const usage = cachedUsage(siteAccounts, period, unit);
  const frame: PeriodFrame = {
    site: genesis.microgridId,
    style: styleOf(open.settings),
    period: named,
    months: periodsBy("month", time, settledPart(siteAccounts, known), genesis.intervalMs).map(
      ({ date }) => date,
    ),
    parts: energyByPeriod(
      unit,
      siteAccounts,
      accounts.flatMap((account) => usage.of(account).items),
    ),
    settledMs,
    cuts: open.disconnections.filter(
      ({ stage, account }) => stage !== "sound" && accounts.some((one) => one === account),
    ),
  };
  return { usage, frame };
}

function cachedUsage(siteAccounts: SiteAccounts, period: Period, unit: CalendarUnit): PeriodUsage {
  if (unit === "day") return usageOf(siteAccounts, period);
  const last = lastUsage.get(siteAccounts);
  if (last?.period.from === period.from && last.period.to === period.to) return last;
  const usage = usageOf(siteAccounts, period, unit);
  lastUsage.set(siteAccounts, usage);
  return usage;
}

async function splitToPeriod({ keeper, siteAccounts }: OpenAccounts, first: string, next: string) {
  const boundary = (date: string) =>
    intervalIndex(
      Math.max(siteAccounts.since, firstOfDate(siteAccounts.time, date, siteAccounts.genesis.intervalMs)),
    );
  const period = { from: boundary(first), to: boundary(next) };
  return { period, siteAccounts: await keeper.splitAt(siteAccounts, [period.from, period.to]) };
}

/** Reads the accounts, or returns the progress after a time limit, so that other requests get their turn. */
export function readForAWhile(keeper: Bookkeeper): Promise<SiteAccounts | ReadProgress> {
  const patience = AbortSignal.timeout(READ_TIME_LIMIT_MS);
  let readPercent = 0;
  return keeper
    .read((at, head) => {
      readPercent = Math.floor((100 * at) / head);
      patience.throwIfAborted();
    })
    .catch((error) => (error === patience.reason ? { readPercent } : Promise.reject(error)));
}
