/**
 * A member's opening balance, and how much of it the bills include.
 *
 * @source docs/reference/community.md, "Switching from other software"
 */

import type { Bill } from "../../api/printed/bills.ts";
import { totalOf } from "../../base/totalOf.ts";
import { converted } from "../../config/policy/datedSettings.ts";
import { microCoinsOf } from "../../core/market/coins.ts";
import { dateAt } from "../../input/calendar.ts";
import { centsOf, microCoinsPerCent } from "../accounts/bills/figures.ts";
import { dayOf, type Movement } from "../accounts/books/movement.ts";
import type { Community } from "./community.ts";

/** Returns what a member owed when the accounts started, and a day on which its currency applied. */
export function openingBalanceOf(
  { members, settings, time, nowMs }: Community,
  account: string,
): Pick<Movement, "amount" | "date"> {
  const amount = microCoinsOf(members[account]?.openingBalance ?? "0");
  return { amount, date: settings.firstDay ?? dateAt(time, nowMs()) };
}

/** Returns by how much the opening balance has changed since a bill, in the currency of another bill. */
export async function openingChange(community: Community, since: Bill, valued: Bill): Promise<bigint> {
  const { amount, date } = openingBalanceOf(community, since.account);
  const billed =
    since.openingBalance === undefined
      ? await openingOnFirstBill(community, since.account)
      : BigInt(since.openingBalance);
  return converted(community.settings, amount - billed, date, dayOf(valued, community));
}

/** Bills up to release 0.4.0 do not record the opening balance. Only the first one has it, together with any advance. */
async function openingOnFirstBill(community: Community, account: string): Promise<bigint> {
  const { issued, records, settings } = community;
  const today = openingBalanceOf(community, account);
  const [entry] = issued.current(account);
  const first = entry && (await issued.load(entry));
  // Without that bill, no difference is known.
  if (!first) return today.amount;
  if (!first.hasOpeningBalance) return 0n;

  const { figures, style } = first;
  const day = dayOf(first, community);
  const worthOf = (amounts: readonly Pick<Movement, "amount" | "date">[]) =>
    totalOf(amounts, ({ amount, date }) => converted(settings, amount, date, day));
  if (centsOf(worthOf([today]), style) === figures.openingCents) return today.amount;

  const movementsOf = await records.movementsOf((one) => (one === account ? 0 : Number.POSITIVE_INFINITY));
  const advances = movementsOf(account).filter(({ atMs }) => atMs < figures.fromMs);
  if (centsOf(worthOf([today, ...advances]), style) === figures.openingCents) return today.amount;
  const billed = BigInt(figures.openingCents) * microCoinsPerCent(style) - worthOf(advances);
  return converted(settings, billed, day, today.date);
}
