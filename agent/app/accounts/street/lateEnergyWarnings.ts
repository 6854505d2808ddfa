/**
 * Tells the treasurer of late energy that the new bills cannot settle finally.
 *
 * @source docs/reference/bills.md, "The final settlement"
 */

import { addTo } from "../../../core/integers.ts";
import { changeOf } from "../../../core/ledger/reports/statementLine.ts";
import { shortCoins } from "../../../core/market/coins.ts";
import { isCommunity } from "../../../core/membership/sharing.ts";
import { oldestOpen } from "../../../core/metering/coverage.ts";
import { intervalIndex } from "../../../core/units.ts";
import { msg } from "../../../input/message.ts";
import type { SharingPeriod } from "../../prices/sharingPeriods.ts";
import type { RunBill } from "../bills/planRun.ts";
import { localText } from "../site/siteAccounts.ts";
import { billedBlocks } from "./billedBlocks.ts";
import { isHeld, type PartSums } from "./periodCharges.ts";
import { householdOf, openingState, type StreetAccounts } from "./streetAccounts.ts";

/** Names the late energy that keeps the ledger's prices, because this gateway lacks the blocks of its time. */
export function uncheckedWarnings(street: StreetAccounts, sums: readonly PartSums[]): readonly string[] {
  const spans = sums.filter(({ part }) => !part.kept).flatMap(({ unchecked }) => unchecked);
  if (spans.length === 0) return [];

  const from = spans.reduce((first, span) => Math.min(first, span.from), Number.POSITIVE_INFINITY);
  return [
    msg`this gateway lacks the blocks from ${localText(street, intervalIndex(from))}, so late energy from that time keeps the least favourable prices; if it is still fetching blocks from its neighbours, wait for them`,
  ];
}

/** Names what the last bills before a community lack, because it was booked in a time that gets no bill. */
export async function unbilledWarnings(
  street: StreetAccounts,
  answers: readonly SharingPeriod[],
  planned: readonly RunBill[],
): Promise<readonly string[]> {
  const times = answers.filter(({ sharing }) => isCommunity(sharing));
  const isInCommunity = (interval: number) => times.some(({ from, to }) => from <= interval && interval < to);
  const last = planned
    .filter(({ standing }) => standing === "new")
    .map(({ part }) => part)
    .filter(({ from, to }) => isHeld(street, from) && !isInCommunity(to - 1) && isInCommunity(to));
  const start = last[0]?.to;
  if (start === undefined) return [];

  const { ledger, genesis, state } = street;
  const accounts = new Map(
    last.flatMap(({ account }) =>
      [...householdOf(street, account).keys].map((key) => [key, account] as const),
    ),
  );
  const end = start + state.nextInterval - oldestOpen(state.nextInterval, genesis.intervalMs);
  const amounts = new Map<string, bigint>();
  for await (const { final } of (await billedBlocks(street)).after(await openingState(ledger, start), end))
    for (const difference of final?.differences ?? []) {
      const { member, cause, interval, booked } = difference;
      const account = accounts.get(member);
      if (account !== undefined && cause !== "reversal" && !isInCommunity(interval) && isInCommunity(booked))
        addTo(amounts, account, -changeOf(difference));
    }

  return [...amounts]
    .filter(([, amount]) => amount !== 0n)
    .map(([account, amount]) => {
      const command = `\`edso books adjust ${account}\``;
      return msg`no bill will include ${shortCoins(amount)} for late energy that was settled after the street had become a community; add it with ${command}`;
    });
}
