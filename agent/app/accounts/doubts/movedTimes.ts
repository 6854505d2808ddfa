/**
 * Judges a billed time again after a late move has changed which flats or which home an account held in it. The account's next bill
 * or correction takes back the earlier decisions, and gets the doubts that the time has now.
 *
 * @source docs/reference/doubts.md, "A late move"
 */

import { isDeepStrictEqual } from "node:util";
import type { Bill } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { HOUSE } from "../../../core/market/siteAccount.ts";
import { withTenancy } from "../../../core/site/tenancy.ts";
import { microCoinsPerCent } from "../bills/figures.ts";
import type { Part } from "../bills/runParts.ts";
import { eventsOf, type SiteAccounts, staysIn } from "../site/siteAccounts.ts";
import { householdOf, type StreetAccounts } from "../street/streetAccounts.ts";
import { movesBefore, withMoves } from "../street/tenancies.ts";
import { addFinding, type Findings } from "./findings.ts";
import type { SearchedRun, SearchedSource } from "./ledgerSearch.ts";
import { undividedShares } from "./movesInOutages.ts";

/** An issued bill whose time is judged again, and the part whose new bill answers for it. */
type Reopened = { readonly bill: Bill; readonly part: Part };

/** Returns the start of an account's first bill whose time a move has changed since it was judged, or infinity. */
type FirstMoved = (account: string) => Promise<number>;

/** Searches a run as if the bills that a move has changed had never been issued. */
export async function withMovedTimes(
  firstMoved: FirstMoved,
  source: SearchedSource,
  run: SearchedRun,
  search: (source: SearchedSource, run: SearchedRun) => Promise<Findings>,
): Promise<Findings> {
  const added = run.bills.flatMap(({ standing, part, bill }) =>
    standing === "new" && part.account !== HOUSE && bill.cancels === undefined ? part : [],
  );
  const reopened: Reopened[] = [];
  for (const own of groupsOf(added, ({ account }) => account))
    reopened.push(...(await reopenedBills(firstMoved, source, own)));

  // A correction is searched like a first bill, and a first bill answers for the time before it that has no bill.
  const numbers = new Set(reopened.map(({ bill }) => bill.number));
  const isReopened = (entry: Part["issued"]) => entry !== null && numbers.has(entry.number);
  const unissued = new Map(
    added.filter(({ issued }) => isReopened(issued)).map((part) => [part, { ...part, kept: null }]),
  );
  const current = (account: string) => source.issued.current(account).filter((entry) => !isReopened(entry));
  const found = await search(
    { ...source, issued: { ...source.issued, current } },
    {
      parts: run.parts.flatMap((part) => unissued.get(part) ?? (isReopened(part.issued) ? [] : part)),
      bills: run.bills.map((one) => ({ ...one, part: unissued.get(one.part) ?? one.part })),
    },
  );

  const findings: Findings = new Map();
  for (const one of reopened) takeBack(findings, one, source.genesis.intervalMs);
  for (const part of run.parts)
    for (const finding of found.get(unissued.get(part) ?? part) ?? []) addFinding(findings, part, finding);
  return findings;
}

export async function firstMovedOnSite(
  siteAccounts: SiteAccounts,
  { issued }: SearchedSource,
  account: string,
): Promise<number> {
  const entries = issued.current(account);
  const newest = entries.toSorted((one, other) => one.number - other.number).at(-1);
  const { height = Infinity } = (newest && (await issued.load(newest))?.ledger) ?? {};

  // The account's newest bill has dealt with all moves that were recorded before it.
  const moves = eventsOf(siteAccounts, "tenancy");
  const known = moves.filter((move) => move.height <= height);
  if (known.length === moves.length) return Infinity;
  const before = { ...siteAccounts, tenancies: known.reduce(withTenancy, siteAccounts.opening.tenancies) };
  const stays = (site: SiteAccounts, time: Period) =>
    staysIn(site, time).filter((one) => one.account === account);

  // A meter reading that is entered later changes no stay, but it replaces the estimate for an outage.
  const undivided = undividedShares(siteAccounts);
  const divided = undividedShares(before).filter(
    (share) => share.event.height <= height && !undivided.some((one) => isDeepStrictEqual(one, share)),
  );
  const estimated = divided.filter((share) =>
    stays(before, share).some(({ point }) => point === share.event.point),
  );

  // The estimate for a tenant who had nothing to bill is on a later bill, whose period has no stay.
  const isChanged = (entry: Period) =>
    !isDeepStrictEqual(stays(before, entry), stays(siteAccounts, entry)) ||
    estimated.some(({ from }) => from < entry.to);
  return entries.find(isChanged)?.from ?? Infinity;
}

export async function firstMovedInStreet(
  street: StreetAccounts,
  { issued }: SearchedSource,
  account: string,
): Promise<number> {
  const entries = issued.current(account);
  const newestFirst = entries.toSorted((one, other) => other.number - one.number);

  // A bill records the moves that concern the time before its end.
  for (const entry of entries) {
    const { moves = [] } = (await issued.load(newestFirst.find(({ to }) => to >= entry.to) ?? entry)) ?? {};
    const then = { ...street, households: withMoves(street.households, moves, street.genesis.intervalMs) };
    const [known, now] = [then, street].map((one) => movesBefore(householdOf(one, account), entry.to));
    if (!isDeepStrictEqual(known, now)) return entry.from;
  }
  return Infinity;
}

/** @param parts those of one account's new bills, in order */
async function reopenedBills(
  firstMoved: FirstMoved,
  { issued, since, genesis }: SearchedSource,
  parts: readonly [Part, ...Part[]],
): Promise<readonly Reopened[]> {
  const [{ account, settings }] = parts;
  const entries = issued.current(account);
  let start = await firstMoved(account);

  const reopened: Reopened[] = [];
  for (const entry of entries.toReversed()) {
    const part = parts.find(({ to }) => to > entry.from);
    if (part === undefined) continue;
    const bill = entry.to > start && entry.from >= since ? await issued.load(entry) : null;
    if (bill === null || bill.cancels !== undefined || bill.style.currency !== settings.currency) break;
    reopened.push({ bill, part });

    // A decision can concern the time of an earlier bill, which must then be judged again too.
    start = Math.min(start, ...(bill.doubts ?? []).map(({ fromMs }) => fromMs / genesis.intervalMs));
  }
  return reopened;
}

function takeBack(findings: Findings, { bill, part }: Reopened, intervalMs: number): void {
  for (const { fromMs, toMs, isSale = false, cents } of bill.doubts ?? []) {
    const stake = -BigInt(cents) * microCoinsPerCent(bill.style);
    const span = { from: fromMs / intervalMs, to: toMs / intervalMs };
    if (cents !== 0)
      addFinding(findings, part, { ...span, cause: "moved", isSale, wh: null, stake, proposed: stake });
  }
}
