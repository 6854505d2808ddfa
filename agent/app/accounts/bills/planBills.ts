/**
 * Gives a run of bills the figures of a site's ledger, and plans the steps that record the bills on it.
 *
 * @source docs/guides/accounts-commands.md, "Issue a site's bills"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { mapPausably, type Pausable, pause, withPauses } from "../../../base/pausable.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { lastUsedNumber } from "../../../config/stored/billNumberFiles.ts";
import { type BillTexts, readBillTexts } from "../../../config/stored/billTextsFile.ts";
import { readDecisions } from "../../../config/stored/decisionsFile.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { microCoinsOf } from "../../../core/market/coins.ts";
import { costOf } from "../../../core/market/settle.ts";
import { HOUSE, isTenant, type SiteAccount } from "../../../core/market/siteAccount.ts";
import type { AccountStep, BillEntry } from "../../../core/site/accountSteps.ts";
import { BillingError } from "../billingError.ts";
import { taxedAdjustments } from "../books/adjustmentTax.ts";
import { unpostedAfter } from "../books/offLedger.ts";
import { OFF_LEDGER_TEXT } from "../books/reservedTexts.ts";
import { siteFindings } from "../doubts/siteFindings.ts";
import { bookingOf, moveBookings, ownSupplierBookings } from "../site/balances.ts";
import type { OpenAccounts } from "../site/openAccounts.ts";
import {
  ALL_TIME,
  accountsOf,
  eventsOf,
  type SiteAccounts,
  staysIn,
  withSteps,
} from "../site/siteAccounts.ts";
import { lastSignedNumber, unusedNumberSteps } from "../site/unusedNumbers.ts";
import { beginsClockChangeDay, type PeriodUsage, sumOfKinds, usageOf } from "../site/usage.ts";
import { accountMovements, bookingKeys } from "./accountPayments.ts";
import { isUnchanged } from "./billChanges.ts";
import { billHash } from "./billFiles.ts";
import { currenciesOf } from "./currencies.ts";
import { dividedDraft } from "./dividedDraft.ts";
import { type DraftSources, draftBill } from "./draftBill.ts";
import { centsOf, ENERGY_KINDS, figuresOf } from "./figures.ts";
import { type ComparedSource, type Difference, findDifferences, type Reach } from "./findDifferences.ts";
import type { IssuedSeries } from "./issuedSeries.ts";
import { type BillSource, type Drafts, planRun, type Run, type RunBill, type RunRequest } from "./planRun.ts";
import type { Calendar, Part } from "./runParts.ts";
import { standingBookings } from "./standingCharges.ts";

/** The ledger steps that issue the new bills of a run, and the texts of its postings. */
export type BillPlan = Run<SiteDrafts> & {
  readonly steps: readonly AccountStep[];
  readonly texts: BillTexts["bookings"];
};

type SiteDrafts = Drafts & {
  /** The postings that must precede the bills. */
  readonly steps: readonly AccountStep[];
  /** Returns a period's usage after those postings. */
  usageIn(period: Period): PeriodUsage;
};

type PastEvent = Readonly<Record<"height" | "from" | "to", number>>;

/**
 * Plans the bills of a period without signing or saving them. The ledger accepts a bill only under the next number.
 *
 * @throws BillingError as {@link planRun}
 */
export async function planBills(
  site: OpenAccounts,
  issued: IssuedSeries,
  request: RunRequest,
): Promise<BillPlan> {
  const { keeper, siteAccounts, settings } = site;
  const texts = await readBillTexts(keeper.place.dataDirectory);
  const lastSigned = Math.max(lastSignedNumber(siteAccounts), issued.entries.at(-1)?.number ?? 0);
  const source: BillSource<SiteDrafts> = {
    ...(await siteInputs(site, issued)),
    lastNumber: Math.max(lastSigned, lastUsedNumber(keeper.place.dataDirectory)),
    lastKnownNumber: lastSigned,
    staysOf: (account: string) => staysIn(siteAccounts, ALL_TIME).filter((stay) => stay.account === account),
    draft: (parts: readonly Part[], _: Period, compared: readonly Part[]) =>
      drafts(site, parts, compared, { ...request, texts }),
    decisions: await readDecisions(keeper.place.dataDirectory),
    findDoubts: (planned) => siteFindings(site, source, planned),
  };
  const run = await planRun(source, request);

  // What the newest bills charge beyond the ledger is posted with them, so that the balances agree.
  const added = run.bills.filter(({ standing }) => standing === "new");
  const entries =
    added.length === 0 ? [] : [...unusedNumberSteps(lastSigned, source.lastNumber), ...added.map(stepOf)];
  const newest = new Map(added.map((one) => [one.part.account, one]));
  const postings = [...newest]
    .filter(
      ([account, { part }]) => account !== HOUSE && issued.current(account).every(({ to }) => to <= part.to),
    )
    .flatMap(([account, { bill }]) => unpostedAfter(bill, run.drafted.movementsOf(account), settings))
    .flatMap(({ account, amount }) =>
      bookingOf("other", [account as SiteAccount, HOUSE], amount, siteAccounts.state.nextInterval),
    );
  const keys = bookingKeys(
    siteAccounts,
    postings.filter((step) => step.kind === "book"),
  );
  const deducted = added.length === 0 ? [] : ownSupplierBookings(siteAccounts);
  return {
    ...run,
    steps: [...run.drafted.steps, ...entries, ...postings, ...deducted],
    texts: Object.fromEntries(keys.map((key) => [key, OFF_LEDGER_TEXT])),
  };
}

/** Lists a site's bills that no longer match their inputs. */
export async function siteDifferences(
  site: OpenAccounts,
  issued: IssuedSeries,
  reach: Reach,
): Promise<readonly Difference[]> {
  const { siteAccounts, keeper } = site;
  const texts = await readBillTexts(keeper.place.dataDirectory);
  const source: ComparedSource = {
    ...(await siteInputs(site, issued)),
    mayHaveChanged: (part) => pastEvents(siteAccounts).some((event) => changes(event, part, part.kept)),
    redraft: async (parts) => {
      const drafted = await drafts(site, [], parts, { corrects: true, nowMs: site.nowMs(), texts });
      return withPauses(mapPausably(parts, (part) => drafted.redraft?.(part) ?? null, { every: 1 }));
    },
  };
  return findDifferences(source, accountsOf(siteAccounts).filter(isTenant), reach);
}

async function siteInputs(site: OpenAccounts, issued: IssuedSeries) {
  const { keeper, siteAccounts, settings, tenants } = site;
  const { dataDirectory } = keeper.place;
  const events = pastEvents(siteAccounts);
  return {
    ...siteAccounts,
    ...(await siteCalendar(site, issued)),
    tenants,
    round: centsOf,
    adjustments: await taxedAdjustments(dataDirectory, settings),
    bankDetails: await readBankDetails(dataDirectory),
    // Each bill settles all changes up to its issue, so only the events after the last one count.
    changedBefore: async (account: string, before: number) => {
      const earlier = issued.current(account).filter(({ from }) => from < before);
      const last = earlier.at(-1);
      const known = (last && (await issued.load(last))) ?? null;
      const since = events.filter((event) => last && changes(event, { from: 0, to: last.to }, known));
      return earlier.filter((entry) => since.some((event) => changes(event, entry, known)));
    },
  };
}

/** Lists the events that can change the charges of a time that has passed. */
function pastEvents(siteAccounts: SiteAccounts): readonly PastEvent[] {
  const invoices = eventsOf(siteAccounts, "book").filter(({ reason }) => reason === "supplier");
  // A move also changes whose the later days are, and how an outage across it is divided.
  const moves = eventsOf(siteAccounts, "tenancy").map(({ height, from }) => ({ height, from, to: Infinity }));
  return [
    ...eventsOf(siteAccounts, "late"),
    ...moves,
    ...invoices.map(({ height, at }) => ({ height, from: at, to: at })),
  ];
}

/** Returns true if an event concerns a period, and was recorded after a bill. */
function changes(event: PastEvent, { from, to }: Omit<PastEvent, "height">, known: Bill | null): boolean {
  return event.height > (known?.ledger?.height ?? 0) && event.from < to && from <= event.to;
}

function stepOf({ bill, part: { account, from, to } }: RunBill): AccountStep {
  return {
    kind: "bill",
    number: bill.number ?? 0,
    account,
    from,
    to,
    hash: billHash(bill),
    corrects: bill.corrects,
  };
}

export async function siteCalendar(
  { keeper, siteAccounts, settings }: OpenAccounts,
  issued: IssuedSeries,
): Promise<Calendar> {
  const { genesis, time } = siteAccounts;
  return { genesis, time, settings, issued, currencies: await currenciesOf(await keeper.states()) };
}

/** Extracts the language and format settings that are stored in each bill. */
export function styleOf({ language, currency, digits, timeZone }: BillSettings): Bill["style"] {
  return { language, currency, digits, timeZone };
}

/** Returns an account's bills that no correction has replaced, in chronological order. */
export function currentBills(
  siteAccounts: Pick<SiteAccounts, "events">,
  account: SiteAccount,
): readonly BillEntry[] {
  const own = eventsOf(siteAccounts, "bill").filter((bill) => bill.account === account);
  return own
    .filter(({ number }) => own.every(({ corrects }) => corrects !== number))
    .sort((one, other) => one.from - other.from);
}

/** Postings for late moves, a fixed price and whole days come first, so that each bill shows the true balance. */
async function drafts(
  site: OpenAccounts,
  parts: readonly Part[],
  compared: readonly Part[],
  { corrects, nowMs, texts }: Pick<RunRequest, "corrects" | "nowMs"> & { readonly texts: BillTexts },
): Promise<SiteDrafts> {
  const { keeper, tenants } = site;
  const boundariesOf = (part: Part) => (part.pieces ?? [part]).flatMap(({ from, to }) => [from, to]);
  let siteAccounts = await keeper.splitAt(site.siteAccounts, parts.flatMap(boundariesOf));

  // An earlier bill whose days can no longer be told apart is not compared, and does not prevent the run.
  const pruned = new Set<number | undefined>();
  for (const part of compared) {
    try {
      siteAccounts = await keeper.splitAt(siteAccounts, boundariesOf(part));
    } catch (error) {
      if (!(error instanceof BillingError && error.code === "BOOKS_GONE")) throw error;
      pruned.add(part.issued?.number);
    }
  }

  // An earlier bill gets a posting for its fixed price only if a bill of the run can settle that.
  const open = parts.filter((part) => part.issued === null || corrects);
  const billed = new Set(open.map(({ account }) => account));
  const skipped = new Set([...pruned, ...open.map(({ issued }) => issued?.number)]);
  const earlier = compared.filter(
    ({ account, issued }) => (corrects || billed.has(account)) && !skipped.has(issued?.number),
  );
  const priced = [...earlier, ...open].flatMap((part) => part.pieces ?? part);
  const moves = moveBookings(siteAccounts);
  await pause();
  const steps = [...moves, ...(await withPauses(tariffBookings(siteAccounts, priced)))];

  const bankDetails = await readBankDetails(keeper.place.dataDirectory);
  const wholeDays = wholeDayBookings(withSteps(siteAccounts, steps), open, { tenants, bankDetails });
  steps.push(...(await withPauses(wholeDays)));

  const posted = withSteps(siteAccounts, steps);
  const usageIn = usages(posted);
  const sources = { tenants, bankDetails, texts, nowMs, usageIn: usages(posted) };
  const undivided = ({ account, from, to, settings }: Part) =>
    draftBill(usageIn({ from, to }), account, { ...sources, settings });
  // The house's statement has no tax and no fixed price.
  const draftOf = (part: Part) => (part.account === HOUSE ? undivided(part) : dividedDraft(part, undivided));
  return {
    bills: await withPauses(mapPausably(parts, draftOf, { every: 1 })),
    movementsOf: (account) => accountMovements(site.siteAccounts, account as SiteAccount, texts),
    steps,
    usageIn,
    redraft: (part) => (part.from < posted.since || pruned.has(part.issued?.number) ? null : draftOf(part)),
  };
}

/**
 * Returns the postings that adjust each account to the fixed price of `basis: registers`. The ledger has
 * already charged every interval at its own price, so the difference is posted against the house.
 */
function* tariffBookings(
  siteAccounts: SiteAccounts,
  parts: readonly Part[],
): Pausable<readonly AccountStep[]> {
  const usageIn = usages(siteAccounts);
  const bookingsOf = ({ account, from, to, settings, issued }: Part) => {
    const isFixed = settings.basis === "registers";
    if (!isFixed && (issued === null || account === HOUSE)) return [];
    const { items } = usageIn({ from, to }).of(account);
    const price = microCoinsOf(settings.price ?? "0");
    // If a fixed price no longer applies to an issued bill, its postings are taken back.
    const lacking = isFixed
      ? costOf(sumOfKinds(items, "metered").wh, price) + sumOfKinds(items, ...ENERGY_KINDS).amount
      : sumOfKinds(items, "tariff").amount;

    // A posting in the first interval of such a day would count as a standing charge.
    const at = beginsClockChangeDay(siteAccounts, to - 1) ? Math.max(from, to - 2) : to - 1;
    return bookingOf("tariff", [account, HOUSE], lacking, at);
  };
  return (yield* mapPausably(parts, bookingsOf, { every: 1 })).flat();
}

/**
 * Returns the postings that make standing charges count whole days. A bill that stays valid gets none, because
 * the posting would outdate it.
 */
function* wholeDayBookings(
  siteAccounts: SiteAccounts,
  parts: readonly Part[],
  { tenants, bankDetails }: Pick<DraftSources, "tenants" | "bankDetails">,
): Pausable<readonly AccountStep[]> {
  const usageIn = usages(siteAccounts);
  const bookingsOf = ({ account, from, to, kept, settings }: Part) => {
    const usage = usageIn({ from, to });
    const { name = "", address = "" } = tenants[account] ?? {};
    const figures = kept && figuresOf(usage, account, settings, bankDetails[account]);
    const holds = kept && figures && isUnchanged(kept, { figures, letter: { name, address } });
    return holds ? [] : standingBookings(usage, account);
  };
  return (yield* mapPausably(parts, bookingsOf, { every: 1 })).flat();
}

/**
 * Returns a version of `usageOf` that keeps its last results, because consecutive bills usually cover the same period
 * and its pieces.
 */
function usages(siteAccounts: SiteAccounts): (period: Period) => PeriodUsage {
  let kept: readonly PeriodUsage[] = [];
  return (period) => {
    const known = kept.find((one) => one.period.from === period.from && one.period.to === period.to);
    if (known) return known;

    const usage = usageOf(siteAccounts, period);
    kept = [...kept.filter((one) => one.period.from < period.to && period.from < one.period.to), usage];
    return usage;
  };
}
