/** The sentences with which the Bills screen describes a bill and the total of a run. */

import type { BillsPreview } from "../../../app/accounts/accountingViews.ts";
import { kwh } from "../../shared/format.ts";
import { billNumber, money, t } from "../messages.ts";
import { latestAccounts } from "../session.ts";

type Bill = BillsPreview["bills"][number];

export function allocationText(allocation: NonNullable<BillsPreview["allocation"]>): string {
  const text = (name: keyof typeof allocation) => kwh(allocation[name], 3);
  return `${t.community.allocation(text("boughtWh"), text("soldWh"))} ${t.community.billed(text("billedBoughtWh"), text("billedSoldWh"))}`;
}

export function checkText({
  bills,
  check: { billedCents, ledgerCents, billRoundingCents },
}: BillsPreview): string {
  const total = (sign: number) =>
    bills.reduce((sum, { totalCents }) => sum + Math.max(0, sign * totalCents), 0);
  const charged = total(1);
  const credited = total(-1);
  const missing = ledgerCents + billRoundingCents - billedCents;
  const texts = [
    credited > 0 && latestAccounts.value?.kind === "street"
      ? t.bills.checkNet(money(charged), money(credited))
      : t.bills.check(money(ledgerCents)),
    missing === 0 && billRoundingCents === 0 && t.bills.equal,
    billRoundingCents !== 0 && t.bills.rounding(money(billRoundingCents)),
    missing !== 0 && t.bills.missing(money(missing)),
  ];
  return texts.filter(Boolean).join(" ");
}

export function standingText({ standing, corrects, isCancelled, number, account }: Bill): string {
  const stays = latestAccounts.value?.accounts.find((one) => one.account === account)?.stays ?? [];
  const missing = stays.some(({ to }) => to === null) ? t.bills.undelivered : t.bills.movedOut;
  const undelivered = standing === "new" ? null : latestAccounts.value?.undelivered;
  const parts = [
    standing !== "new" && t.bills.standings[standing],
    isCancelled && t.bills.isCancelled,
    corrects !== null && t.bills.corrects(billNumber(corrects)),
    undelivered && (undelivered.includes(number) ? missing : t.bills.delivered),
  ];
  return parts.filter(Boolean).join(", ");
}
