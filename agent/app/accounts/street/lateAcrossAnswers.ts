/**
 * Finds late energy that the ledger has settled under another answer about sharing than the one under which it flowed.
 * Nobody knows how an outage's energy divides between two times, so the treasurer decides on an adjustment.
 *
 * @source docs/reference/bills.md, "Which periods can be billed"
 */

import type { Period } from "../../../core/ledger/reports/statement.ts";
import { shortCoins } from "../../../core/market/coins.ts";
import { isCommunity } from "../../../core/membership/sharing.ts";
import { DAY_MS } from "../../../core/units.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { msg } from "../../../input/message.ts";
import { readBlocks } from "../../ledger/reader/blocks.ts";
import type { SharingPeriod } from "../../prices/sharingPeriods.ts";
import type { RunBill } from "../bills/planRun.ts";
import { lateEntriesIn } from "../lateExcess.ts";
import { localText } from "../site/siteAccounts.ts";
import { isHeld } from "./periodCharges.ts";
import { householdOf, openingState, type StreetAccounts } from "./streetAccounts.ts";

/** The blocks of a community's first month are searched for the energy of the time before it. */
const SEARCHED_MS = 31 * DAY_MS;

export async function lateEnergyWarnings(
  street: StreetAccounts,
  answers: readonly SharingPeriod[],
  planned: readonly RunBill[],
): Promise<readonly string[]> {
  const times = answers.filter(({ sharing }) => isCommunity(sharing));
  const isInCommunity = (interval: number) => times.some(({ from, to }) => from <= interval && interval < to);

  // Reading blocks is slow, so only a new bill that has late energy, or that ends where a community begins, is
  // examined.
  const bills = planned
    .filter(
      ({ standing, part }) => standing === "new" && isHeld(street, part.from) && !isInCommunity(part.from),
    )
    .filter(
      ({ part, bill }) => isInCommunity(part.to) || bill.figures.lines.some(({ kind }) => kind === "late"),
    );
  if (times.length === 0 || bills.length === 0) return [];

  // The late energy of a bill's last days may be settled after its end, so the search goes beyond it.
  const { ledger, genesis } = street;
  const first = await openingState(ledger, Math.min(...bills.map(({ part }) => part.from)));
  const end = Math.max(
    ...bills.map(({ part }) => part.to + (isInCommunity(part.to) ? SEARCHED_MS / genesis.intervalMs : 0)),
  );

  const warnings: string[] = [];
  for await (const { block } of readBlocks(ledger.source, first.height + 1, ledger.head.height)) {
    for (const { correction, outage, booked } of lateEntriesIn(block)) {
      if (correction.isDirect || correction.amount === 0n) continue;
      const flowedIn = ({ from, to }: Period) => outage.from < to && from < outage.to;
      const what = msg`${shortCoins(-correction.amount)} for late energy from ${localText(street, outage.from)} to ${localText(street, outage.to)}`;
      for (const { part, bill } of bills.filter((one) =>
        householdOf(street, one.part.account).keys.has(correction.member),
      )) {
        const command = `\`edso books adjust ${part.account}\``;
        // The entry belongs to the time of its block, but the energy flowed earlier. Either side of the change can be
        // the wrong one.
        if (part.from <= booked && booked < part.to && times.some(flowedIn))
          warnings.push(
            msg`bill ${printedNumber(bill.style, bill.number)} includes ${what}, when the street was a community; take back that time's share with ${command}`,
          );
        if (isInCommunity(booked) && flowedIn(part))
          warnings.push(
            msg`no bill will include ${what}, which the ledger settled after the street had become a community; add it with ${command}`,
          );
      }
    }
    if (block.header.to + 1 >= end) break;
  }

  return warnings;
}
