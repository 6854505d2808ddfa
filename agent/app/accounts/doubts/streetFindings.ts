/**
 * Finds the doubts about a street's new bills.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import type { MemberId } from "../../../core/membership/address.ts";
import type { SharingPeriod } from "../../prices/sharingPeriods.ts";
import { excessesFrom } from "../lateExcess.ts";
import { billedBlocks } from "../street/billedBlocks.ts";
import { openingState, type StreetAccounts } from "../street/streetAccounts.ts";
import { findBeforeCommunity } from "./beforeCommunity.ts";
import { findEnergyBetweenHouseholds } from "./betweenHouseholds.ts";
import { addToScan, type BlockScan, openScan, ownersOf, rolesIn, unreadBefore } from "./blockScan.ts";
import { findMissingAnswers, findMissingMarketPrices, findMissingPrices } from "./doubtfulPrices.ts";
import { addFinding, type Finding, type Findings, isWithin, overlapsOf, UNKNOWN_SIZE } from "./findings.ts";
import {
  asPeriod,
  type LedgerSearch,
  ledgerSearch,
  ownerOf,
  partAt,
  type SearchedRun,
  type SearchedSource,
} from "./ledgerSearch.ts";
import { findLimitedEnergy } from "./limitedEnergy.ts";
import { findMiscountedEnergy, readReports } from "./miscountedEnergy.ts";
import { findMissingCounters } from "./missingCounters.ts";
import { findOwnUse } from "./ownUse.ts";
import { findUnsettledGaps, unsettledGaps } from "./unsettledGaps.ts";

export async function streetFindings(
  street: StreetAccounts,
  answers: readonly SharingPeriod[],
  source: SearchedSource,
  run: SearchedRun & { readonly drafted: { readonly scan: BlockScan | null } },
): Promise<Findings> {
  const owners = ownersOf(street.households);
  const search = await ledgerSearch({ ledger: street.ledger, owners }, source, run);
  if (search === null) return new Map();

  readReports(search, street.modules.dataDirectory, () => undefined);
  await findInBlocks(street, search, run.drafted.scan);
  await findMiscountedEnergy(search);
  await findMissingPrices(search);
  await findMissingMarketPrices(search);
  await findMissingAnswers(search, answers);
  await findBeforeCommunity(street, search, answers);
  return search.findings;
}

/** @param read the scan of the run's period, which is continued unless the bills also answer for an earlier time */
async function findInBlocks(
  street: StreetAccounts,
  search: LedgerSearch,
  read: BlockScan | null,
): Promise<void> {
  const { ledger } = street;
  const from = search.held[0]?.from;
  const to = search.held.at(-1)?.to;
  if (from === undefined || to === undefined) return;
  const scan = read !== null && read.from <= from ? read : await openScan(street, from);
  const settled = [...new Set(scan.byKey.values())];

  // Only the later blocks show whether a gap of the period was settled in the end.
  const hasGaps = () => settled.some((one) => unsettledGaps(search, one).some((gap) => gap.from < to));
  const isComplete = () => scan.last.nextInterval >= to && !hasGaps();
  const blocks = await billedBlocks(street);
  for await (const block of isComplete() ? [] : blocks.after(scan.last, Number.POSITIVE_INFINITY)) {
    addToScan(scan, block, street.genesis.intervalMs);
    if (isComplete()) break;
  }

  for (const limited of scan.limited) findLimitedEnergy(search, limited);
  await findLateEnergy(search, scan, blocks.since);
  const allUnread = [...(await unreadBefore(street, scan)), ...scan.unread];
  for (const one of settled) {
    await findUnsettledGaps(search, one, 0);

    const lates = scan.catchUps.filter(({ member }) => one.owner.keys.has(member));
    const rolesBefore = async (at: number) => rolesIn(ledger, one.owner, [await openingState(ledger, at)]);
    const lost = await findMissingCounters(search, one, lates, rolesBefore);

    const unread = allUnread.filter(({ member }) => one.owner.keys.has(member));
    await findOwnUse(search, one.owner, [...unread, ...lost], lates);
  }
  await findEnergyBetweenHouseholds(street, search, scan);
}

/** @param since the first interval whose differences the bills include */
async function findLateEnergy(search: LedgerSearch, scan: BlockScan, since: number): Promise<void> {
  const add = (member: MemberId, booked: number, finding: Finding) =>
    addFinding(search.findings, partAt(search, ownerOf(search, member), finding.to - 1, booked), finding);

  for (const { correction, outage, booked } of scan.longGaps) {
    const { from, to, wh, amount } = outage;
    add(correction.member, booked, { from, to, cause: "long-gap", wh, stake: amount, proposed: 0n });
  }

  for (const { member, from, to, booked } of scan.unchecked.filter((one) => one.booked >= since))
    add(member, booked, { from, to: to + 1, cause: "missing-blocks", ...UNKNOWN_SIZE });

  // Before the final settlement begins, late energy keeps the ledger's least favourable prices.
  for (const span of overlapsOf(search.held, [{ from: 0, to: since }]))
    for (const { member, outage, booked } of await excessesFrom(search.ledger, asPeriod(span), 0)) {
      const { from, to, amount } = outage;
      if (isWithin(span, booked))
        add(member, booked, { from, to, cause: "late-price", wh: null, stake: -amount, proposed: -amount });
    }
}
