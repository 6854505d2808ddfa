/**
 * Gives a run of bills the values of a grid operator's files.
 *
 * @source docs/reference/community.md, "Checks"
 */

import type { Bill } from "../../api/printed/bills.ts";
import { groupsOf } from "../../base/groupsOf.ts";
import { mapPausably, withPauses } from "../../base/pausable.ts";
import { type BankDetailsByAccount, readBankDetails } from "../../config/stored/bankDetailsFile.ts";
import { gatewayOf } from "../../config/stored/communityFile.ts";
import { readDecisions } from "../../config/stored/decisionsFile.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import { intervalIndex } from "../../core/units.ts";
import { msg } from "../../input/message.ts";
import { hasOtherSeller } from "../accounts/bills/compareBill.ts";
import { dividedDraft } from "../accounts/bills/dividedDraft.ts";
import { centsOf } from "../accounts/bills/figures.ts";
import {
  type ComparedSource,
  type Difference,
  findDifferences,
  type Reach,
} from "../accounts/bills/findDifferences.ts";
import {
  assertNotBilledIn,
  billedTimes,
  carriedWarnings,
  readOtherBills,
} from "../accounts/bills/otherSource.ts";
import {
  type BillSource,
  type Drafts,
  planRun,
  type Run,
  type RunRequest,
} from "../accounts/bills/planRun.ts";
import { type Part, without } from "../accounts/bills/runParts.ts";
import { byAccount, type Since } from "../accounts/books/accountRecords.ts";
import { taxedAdjustments } from "../accounts/books/adjustmentTax.ts";
import { type BasisInputs, changedBefore, changesSince } from "./billBasis.ts";
import { accountsOf, type Community, INTERVAL_MS, lastNumberOf } from "./community.ts";
import { CommunityError } from "./communityError.ts";
import { type DaySpan, dateOfDay, dayAt, spanText } from "./days.ts";
import { communityFindings, withEarlierSources } from "./doubts.ts";
import { daysOfPart, draftMemberBill } from "./draftMemberBill.ts";
import { daysBeforeBills } from "./earlierDays.ts";
import { type AllEnergy, heldDays, type PointEnergy } from "./memberEnergy.ts";
import { openingChange } from "./openingBalance.ts";
import { readValues } from "./operatorValues.ts";
import { missingPrices, pricedSupplies } from "./tariffs.ts";
import { type EnergyChecks, energyChecks } from "./verdict.ts";

export type CommunityDrafts = Drafts & {
  /** Returns the values of all metering points in a part, or in the run's period. */
  allIn(period: Period): AllEnergy;
  /** Says which energy the run cannot bill or correct. */
  readonly warnings: Set<string>;
  /** The accounts with an issued bill that must be compared again after this run. */
  readonly uncompared: ReadonlySet<string>;
  readonly bankDetails: BankDetailsByAccount;
};

/** A message names at most this many faults. */
const MAX_NAMED_FAULTS = 5;

/**
 * Plans the bills of whole days that have ended, without saving them.
 *
 * @throws CommunityError `COMMUNITY_INCOMPLETE`,
 *   `COMMUNITY_NO_PRICE`, `COMMUNITY_PERIOD`, `COMMUNITY_BILLED_TWICE`; and as {@link planRun}
 */
export async function planMemberBills(
  community: Community,
  asked: RunRequest,
): Promise<Run<CommunityDrafts>> {
  const { dataDirectory, issued, members, time } = community;
  const days = wholeDaysOf(community, asked);
  const periodOf = periodFinder(community);
  const request = { ...asked, period: periodOf(days) };
  const early = await daysBeforeBills(community, days.from);
  const isFirstRun = issued.boundaries.length === 0;
  const gateway = gatewayOf(dataDirectory);
  const street = gateway === null ? null : await readOtherBills(gateway, "street");
  const excluded = (street ? billedTimes(street) : []).map(({ fromMs, toMs }) =>
    periodOf({ from: dayAt(time, fromMs), to: dayAt(time, toMs - 1) + 1 }),
  );

  const inputs = await memberInputs(community);
  const source: BillSource<CommunityDrafts> = {
    ...(early &&
      isFirstRun && { earlier: early.months.flatMap((month) => without(periodOf(month), excluded)) }),
    excludedBefore: () => excluded,
    ...inputs,
    currencies: [],
    lastNumber: lastNumberOf(community),
    staysOf: (account: string) => (members[account]?.holdings ?? []).map(heldDays).map(periodOf),
    draft: (parts: readonly Part[], _: Period, compared: readonly Part[]) =>
      drafts(inputs, parts, compared, request),
    decisions: await readDecisions(dataDirectory),
    findDoubts: (planned) => communityFindings(community, planned, request),
  };
  const run = await planRun(source, request);

  if (street !== null) {
    assertNotBilledIn(street, run.bills);
    for (const warning of await carriedWarnings(street, run.bills)) run.drafted.warnings.add(warning);
  }
  if (early && !isFirstRun)
    run.drafted.warnings.add(
      msg`the imported energy ${spanText(early)} has no bills; bill those days, or enter the first day of the accounts under Details`,
    );
  return { ...run, bills: await withEarlierSources(community, run) };
}

/** Lists a community's bills that no longer match their inputs. */
export async function memberDifferences(community: Community, reach: Reach): Promise<readonly Difference[]> {
  const inputs = await memberInputs(community);
  const source: ComparedSource = {
    ...inputs,
    mayHaveChanged: (part) => part.issued !== null && changesSince(inputs, part.issued)(part),
    redraft: async (parts) => {
      const checks = energyChecks(community, await readValues(community, neededDays(community, parts)));
      const facts = { checks, movementsOf: () => [], nowMs: community.nowMs() };
      return withPauses(mapPausably(parts, (part) => draftOrFault(inputs, part, facts), { every: 1 }));
    },
  };
  return findDifferences(source, accountsOf(community), reach);
}

async function memberInputs(community: Community) {
  const { dataDirectory, settings, firstDay } = community;
  const inputs = { ...community, bankDetails: await readBankDetails(dataDirectory) };
  return {
    ...inputs,
    genesis: { intervalMs: INTERVAL_MS },
    round: centsOf,
    since: periodFinder(community)({ from: firstDay, to: firstDay }).from,
    adjustments: await taxedAdjustments(dataDirectory, settings),
    findsAllChanges: true,
    changedBefore: async (account: string, interval: number) => changedBefore(inputs, account, interval),
    openingChange: (since: Bill, valued: Bill) => openingChange(community, since, valued),
  };
}

/** Returns a function from days to their intervals. A day without a limit lies before or after all bills. */
function periodFinder({ time }: Community): (days: DaySpan) => Period {
  const intervalOf = (day: number) =>
    intervalIndex(
      Number.isFinite(day) ? time.instantOf(dateOfDay(day)) / INTERVAL_MS : day < 0 ? 0 : 2 ** 31,
    );
  return ({ from, to }) => ({ from: intervalOf(from), to: intervalOf(to) });
}

/** Returns the requested days from the start of the accounts. */
function wholeDaysOf(community: Community, { period, nowMs }: RunRequest): DaySpan {
  const days = daysOfPart(community, period);
  const { from, to } = periodFinder(community)(days);
  if (from !== period.from || to !== period.to || to * INTERVAL_MS > nowMs)
    throw new CommunityError("COMMUNITY_PERIOD");
  if (days.to <= community.firstDay)
    throw new CommunityError("COMMUNITY_PERIOD", {
      why: msg`the accounts start on ${dateOfDay(community.firstDay)}`,
      fix: msg`choose a later period`,
    });
  return { ...days, from: Math.max(days.from, community.firstDay) };
}

async function drafts(
  community: BasisInputs,
  parts: readonly Part[],
  compared: readonly Part[],
  { period, corrects, nowMs }: RunRequest,
): Promise<CommunityDrafts> {
  const values = await readValues(community, neededDays(community, [period, ...parts, ...compared]));
  const checks = energyChecks(community, values);
  const allIn = (days: Period) => checks.all(daysOfPart(community, days));
  const movementsOf = await community.records.movementsOf(sinceParts(community, parts));

  // A fault prevents a new bill, whereas an issued one only stays as it is.
  const unbilled = parts.filter(({ issued }) => issued === null);
  const faultsOf = (part: Part) => checks.member(part.account, daysOfPart(community, part)).faults;
  const own = await withPauses(mapPausably(unbilled, faultsOf, { every: 10 }));
  assertNoFaults([...[...new Set(unbilled.map(allIn))].flatMap(({ faults }) => faults), ...own.flat()]);

  const warnings = new Set<string>();
  const uncompared = await withLostBills(community, compared);
  // No later bill settles a tax status that changes no amount, so that bill must stay in the list.
  for (const part of compared)
    if (part.kept && hasOtherSeller(part.kept, community.bankDetails[part.account], part))
      uncompared.add(part.account);

  const redraft = (part: Part) => {
    const draft = draftOrFault(community, part, { checks, movementsOf, nowMs });
    if (typeof draft !== "string") return draft;
    uncompared.add(part.account);
    if (corrects && parts.includes(part))
      warnings.add(
        msg`the bills ${spanText(daysOfPart(community, part))} are not compared with the values, because ${draft}`,
      );
    return null;
  };
  const bills = await withPauses(mapPausably(parts, redraft, { every: 1 }));
  const { bankDetails } = community;
  return { bills, movementsOf, redraft, allIn, warnings, uncompared, bankDetails };
}

/** Drafts a part, or says why its values cannot be billed. */
function draftOrFault(
  community: BasisInputs,
  part: Part,
  { checks, movementsOf, nowMs }: Pick<Drafts, "movementsOf"> & { checks: EnergyChecks; nowMs: number },
): Bill | string {
  const { account } = part;
  const all = checks.all(daysOfPart(community, part));
  const facts = {
    bankDetails: community.bankDetails[account],
    movements: movementsOf(account),
    isImbalanced: all.doubts.some(([kind]) => kind === "imbalance"),
    nowMs,
  };

  let fault: string | undefined;
  const draft = dividedDraft(part, (piece) => {
    const { points, faults } = checks.member(account, daysOfPart(community, piece));
    const own = all.faults[0] ?? faults[0] ?? missingPrice(community, piece, points);
    fault ??= own;
    return own === undefined ? draftMemberBill(community, piece, { ...facts, points }) : null;
  });
  return draft ?? fault ?? "";
}

/** A price that is missing in the time of an issued bill must not prevent the bills of later times. */
function missingPrice(community: Community, part: Part, points: readonly PointEnergy[]): string | undefined {
  if (part.issued === null) return undefined;
  return missingPrices(pricedSupplies(points, part.settings, "private"), daysOfPart(community, part))[0];
}

/** A bill lists the payments of its own time, and those of the time since the previous bill. */
function sinceParts({ issued }: Community, parts: readonly Part[]): Since {
  const partsOf = byAccount(parts);
  return (account) => {
    const from = Math.min(...partsOf(account).map((part) => part.from));
    return issued.startMs(issued.current(account).findLast((entry) => entry.from < from));
  };
}

/** Returns the accounts in which a lost bill keeps a run from reaching a changed one. */
async function withLostBills({ issued }: Community, changed: readonly Part[]): Promise<Set<string>> {
  const accounts = new Set<string>();
  for (const [{ account, from }] of groupsOf(changed, (entry) => entry.account))
    for (const entry of issued.current(account).filter((one) => one.from >= from))
      if ((await issued.load(entry)) === null) accounts.add(account);
  return accounts;
}

function neededDays(community: Community, periods: readonly Period[]): DaySpan {
  const all = periods.reduce((one, other) => ({
    from: intervalIndex(Math.min(one.from, other.from)),
    to: intervalIndex(Math.max(one.to, other.to)),
  }));
  return daysOfPart(community, all);
}

function assertNoFaults(faults: readonly string[]): void {
  const distinct = [...new Set(faults)];
  const more =
    distinct.length > MAX_NAMED_FAULTS ? [msg`and ${distinct.length - MAX_NAMED_FAULTS} more`] : [];
  if (distinct.length > 0)
    throw new CommunityError("COMMUNITY_INCOMPLETE", {
      why: [...distinct.slice(0, MAX_NAMED_FAULTS), ...more].join("; "),
    });
}
