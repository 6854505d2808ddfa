/**
 * Gives a run of bills the figures of a street's ledger.
 *
 * @source docs/reference/bills.md
 */

import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { Bill } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { COMMUNITY_DIRECTORY } from "../../../config/stored/communityFile.ts";
import { readDecisions } from "../../../config/stored/decisionsFile.ts";
import type { Dues } from "../../../core/ledger/reports/dues.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { isNamedAccount } from "../../../core/market/accounts.ts";
import { isCommunity } from "../../../core/membership/sharing.ts";
import { intervalIndex } from "../../../core/units.ts";
import { msg } from "../../../input/message.ts";
import { type SharingPeriod, sharingPeriods } from "../../prices/sharingPeriods.ts";
import { BillingError } from "../billingError.ts";
import { currenciesOf } from "../bills/currencies.ts";
import { type Difference, findDifferences, type Reach } from "../bills/findDifferences.ts";
import type { IssuedSeries } from "../bills/issuedSeries.ts";
import { assertNotBilledIn, billedTimes, readOtherBills } from "../bills/otherSource.ts";
import { type BillSource, type Drafts, planRun, type Run, type RunRequest } from "../bills/planRun.ts";
import { type Part, without } from "../bills/runParts.ts";
import { roundingShareOf, withRoundingShare } from "../bills/runRounding.ts";
import { byAccount } from "../books/accountRecords.ts";
import { taxedAdjustments } from "../books/adjustmentTax.ts";
import { addToScan, type BlockScan, openScan } from "../doubts/blockScan.ts";
import { firstMovedInStreet, withMovedTimes } from "../doubts/movedTimes.ts";
import { streetFindings } from "../doubts/streetFindings.ts";
import { localText } from "../site/siteAccounts.ts";
import { addOpeningDifferences, pendingByEnd } from "./billedDifferences.ts";
import { assertBillable, upToCommunity } from "./billedSharing.ts";
import { streetDrafter } from "./draftStreetBill.ts";
import type { Household } from "./households.ts";
import { allPayments } from "./paymentsArchive.ts";
import { type BillPart, isHeld, type PartSums, sumParts } from "./periodCharges.ts";
import { streetRedrafter } from "./redraftStreetBills.ts";
import { householdOf, type StreetAccounts } from "./streetAccounts.ts";
import { movementOf, owedCents, roundOwed, type StreetPayment } from "./streetPayments.ts";
import { type StreetPeriod, streetRoundingShares } from "./streetRounding.ts";
import { billsWithOtherMoves, hasOtherMoves, movedStays } from "./tenancies.ts";

export type StreetDrafts = Drafts & {
  /**
   * What the ledger and the final settlement credited to the street's own accounts in the period, which all bills together must match. It is
   * null if the period's blocks are pruned.
   */
  readonly ledgerCents: number | null;
  /** Every household's sums for the whole period, or null if its blocks are pruned. */
  readonly periodSums: readonly PartSums[] | null;
  readonly scan: BlockScan | null;
};

/**
 * Plans the bills of a settled period without saving them.
 *
 * @throws BillingError `BILL_NOT_SETTLED`, and as {@link assertBillable} and {@link planRun}
 */
export async function planStreetBills(
  street: StreetAccounts,
  issued: IssuedSeries,
  request: RunRequest,
): Promise<Run<StreetDrafts>> {
  const { ledger, modules } = street;
  assertSettled(street, request.period);
  const { payments } = await allPayments(street);
  const answers = await sharingPeriods(street, {
    from: street.genesis.firstInterval,
    to: street.state.nextInterval,
  });
  const community = await readOtherBills(join(modules.dataDirectory, COMMUNITY_DIRECTORY), "community");
  const intervalAt = (atMs: number) => intervalIndex(Math.ceil(atMs / street.genesis.intervalMs));
  const excluded = [
    ...answers.filter(({ sharing }) => isCommunity(sharing)),
    ...billedTimes(community).map(({ fromMs, toMs }) => ({ from: intervalAt(fromMs), to: intervalAt(toMs) })),
  ];
  const source: BillSource<StreetDrafts> = {
    ...(await streetInputs(street, issued)),
    lastNumber: issued.entries.length,
    paysToNewestBill: true,
    staysOf: (account: string) => movedStays(householdOf(street, account)),
    currencies: await currenciesOf(ledger),
    excludedBefore: (interval: number) => excluded.filter(({ to }) => to <= interval),
    draft: (parts: readonly Part[], period: Period, compared: readonly Part[]) =>
      drafts(street, issued, parts, { ...request, period, compared }, payments, answers),
    decisions: await readDecisions(modules.dataDirectory),
    findDoubts: (planned) =>
      withMovedTimes(firstMovedInStreet.bind(null, street, source), source, planned, (searched, run) =>
        streetFindings(street, answers, searched, { ...planned, ...run }),
      ),
  };
  // The period is checked even if it has no charges, so that the refusal names the source to bill from.
  // Earlier releases could bill an unregistered time, and such a bill can still be corrected.
  const unbilled = without(request.period, issued.entries);
  for (const time of unbilled) assertBillable(street, answers, time);
  const period =
    request.cancels === undefined ? upToCommunity(street, answers, request.period) : request.period;
  const run = await planRun(source, { ...request, period });
  for (const { standing, part } of run.bills)
    if (standing === "new" && part.issued === null) assertBillable(street, answers, part);
  assertNotBilledIn(community, run.bills);
  return run;
}

/** Lists a street's bills that no longer match their inputs. */
export async function streetDifferences(
  street: StreetAccounts,
  issued: IssuedSeries,
  reach: Reach,
): Promise<readonly Difference[]> {
  const inputs = await streetInputs(street, issued);
  const redraft = async (parts: readonly Part[]) =>
    parts.map((await streetRedrafter(street, parts, inputs.bankDetails)).redraft);
  const mayHaveChanged = ({ kept, account, to }: Part) =>
    kept !== null && hasOtherMoves(kept, householdOf(street, account), to);
  const accounts = street.households.map(({ account }) => account);
  return findDifferences({ ...inputs, redraft, mayHaveChanged }, accounts, reach);
}

async function streetInputs(street: StreetAccounts, issued: IssuedSeries) {
  const { ledger, modules, settings } = street;
  return {
    ...street,
    issued,
    round: roundOwed,
    adjustments: await taxedAdjustments(modules.dataDirectory, settings),
    bankDetails: await readBankDetails(modules.dataDirectory),
    since: ledger.base.height === 0 ? 0 : ledger.base.nextInterval,
    changedBefore: (account: string, before: number) =>
      billsWithOtherMoves(issued, householdOf(street, account), before),
  };
}

/** Throws `BILL_NOT_SETTLED` unless the ledger has settled the period to its end. */
export function assertSettled(street: StreetAccounts, { to }: Period): void {
  const first = street.genesis.firstInterval;
  const end = street.state.nextInterval;
  if (to > end || to <= first)
    throw new BillingError("BILL_NOT_SETTLED", {
      why: msg`the ledger is settled only from ${localText(street, first)} to ${localText(street, end)}`,
    });
}

/** Returns the homes whose readings for the period are incomplete. */
export function unreadIn(
  { state }: StreetAccounts,
  households: readonly Household[],
  period: Period,
): readonly string[] {
  const hasGap = ({ member }: Household) =>
    state.members
      .get(member)
      ?.coverage.gaps.some(
        ({ from, to, before }) => before !== null && from < period.to && to >= period.from,
      );
  return households.filter(hasGap).map(({ name }) => name);
}

async function drafts(
  street: StreetAccounts,
  issued: IssuedSeries,
  parts: readonly Part[],
  { period, nowMs, compared }: RunRequest & { readonly compared: readonly Part[] },
  posted: readonly StreetPayment[],
  answers: readonly SharingPeriod[],
): Promise<StreetDrafts> {
  // Where a pruned period has bills, the accounts without one had nothing to be billed.
  const isBilled = ({ from, to }: Period) =>
    parts.some((one) => one.issued !== null && one.from <= from && to <= one.to);
  const wanted = parts
    .filter((part) => isHeld(street, part.from) || !isBilled(part))
    .map((part) => ({ ...part, of: part, household: householdOf(street, part.account) }));
  const isInside = ({ from, to }: Period) =>
    isHeld(street, period.from) && from >= period.from && to <= period.to;
  const inside = isHeld(street, period.from)
    ? await sumPeriod(street, period, wanted.filter(isInside), posted)
    : null;
  const sums = [...(inside?.sums ?? [])];
  for (const group of groupsOf(
    wanted.filter((part) => !isInside(part)),
    ({ from, to }) => `${from} ${to}`,
  ))
    sums.push(...(await sumParts(street, group[0], group)).sums);

  // Each household's share of the rounding depends on the opening balances of all of them.
  const allSums = [...new Set([...sums, ...(inside?.whole.sums ?? [])])];
  await addOpeningDifferences(street, allSums, [...issued.entries, ...parts]);
  const shares = new Map(inside && (await streetRoundingShares(street, issued, inside.whole)));
  const draftOf = await streetDrafter(street, nowMs, posted, answers, await pendingByEnd(street, sums));
  const bankDetails = await readBankDetails(street.modules.dataDirectory);
  const { divided, redraft } = await streetRedrafter(street, [...parts, ...compared], bankDetails);
  const bills = parts.map((part) => {
    const own = sums.find((one) => one.part === wanted.find(({ of }) => of === part));
    // Without the blocks that its differences came from, an issued bill cannot be computed again.
    const isLacking =
      part.kept !== null &&
      own !== undefined &&
      own.unchecked.length > 0 &&
      !part.kept.finalSettlement?.isIncomplete;
    const draft = own && !isLacking && divided(part, ({ settings }) => draftOf(own, settings));
    return draft ? withShare(draft, part.kept, isInside(part) ? shares : new Map()) : null;
  });

  const movementsOf = byAccount(posted.map((payment) => movementOf(street, payment)));
  return {
    bills,
    movementsOf,
    redraft,
    ledgerCents: inside?.whole.ledgerCents ?? null,
    periodSums: inside?.whole.sums ?? null,
    scan: inside?.scan ?? null,
  };
}

/** Adds up the parts, and the whole period of every household, in one pass over the blocks. */
async function sumPeriod(
  street: StreetAccounts,
  period: Period,
  parts: readonly BillPart[],
  posted: readonly StreetPayment[],
): Promise<{ readonly sums: readonly PartSums[]; readonly whole: StreetPeriod; readonly scan: BlockScan }> {
  const isWhole = ({ from, to }: Period) => from === period.from && to === period.to;
  const others = street.households
    .filter((household) => !parts.some((part) => part.household === household && isWhole(part)))
    .map((household) => ({ ...period, household }));
  const scan = await openScan(street, period.from);
  const { sums, dues, streetDifferences } = await sumParts(street, period, [...parts, ...others], (block) =>
    addToScan(scan, block, street.genesis.intervalMs),
  );
  const wholeSums = street.households.flatMap((household) =>
    sums.filter(({ part }) => part.household === household && isWhole(part)),
  );
  return {
    sums: sums.slice(0, parts.length),
    scan,
    whole: {
      ...period,
      sums: wholeSums,
      posted,
      ledgerCents: ledgerCentsOf(street, dues, streetDifferences),
    },
  };
}

/** A correction keeps the share of the bill that it replaces. Otherwise the first bill with charges takes it. */
function withShare(draft: Bill, kept: Bill | null, shares: Map<string, number>): Bill {
  const { account, figures } = draft;
  // A home can be renamed with a new key, which does not make its earlier bills wrong.
  const hasSameMoves = kept !== null && isDeepStrictEqual(kept.moves, draft.moves);
  const named = { ...figures, stays: hasSameMoves ? kept.figures.stays : figures.stays };
  if (figures.lines.length === 0) return { ...draft, figures: named };
  const cents = kept === null ? (shares.get(account) ?? 0) : roundingShareOf(kept.figures);
  if (kept === null) shares.delete(account);
  return { ...draft, figures: cents === 0 ? named : withRoundingShare(named, cents) };
}

function ledgerCentsOf({ settings }: StreetAccounts, { accounts }: Dues, differences: bigint): number {
  const own = [...accounts].filter(([account]) => isNamedAccount(account));
  return owedCents(-totalOf(own, ([, { energy }]) => energy) - differences, settings);
}
