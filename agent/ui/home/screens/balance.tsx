/** The part of the Money screen that shows the household's balance, and what it means. */

import type { VNode } from "preact";
import type { CommunityTradesView } from "../../../api/household/accounts.ts";
import { isCommunity } from "../../../core/membership/sharing.ts";
import { amount, minorUnit, signedAmount } from "../../shared/format.ts";
import { beginOf, intervalFrom } from "../calendar.ts";
import { Figure, Section, waitingText } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import type { LiveProps } from "../live.ts";
import { t } from "../messages.ts";
import { useLedger } from "../queries.ts";
import { AmountDue } from "./amountDue.tsx";

/** `isLead` is true if the balance is the screen's one large amount. */
type Props = LiveProps & { readonly isLead: boolean };
type Account = NonNullable<LiveProps["live"]["home"]["account"]>;

export function Balance({ live, isLead }: Props): VNode {
  const { account, sharing } = live.home;
  const texts = laterTexts.money;
  if (account === null)
    return (
      <Section title={texts.balance}>
        <p class="quiet">{t.unknown}</p>
      </Section>
    );
  if (!isCommunity(sharing)) return <OwedBalance live={live} isLead={isLead} {...account} />;
  return (
    <Section title={texts.balances[sharing].title}>
      <Amount value={signedAmount(account.balance)} isLead={isLead} />
      <p class="quiet">{texts.balances[sharing].text}</p>
    </Section>
  );
}

/** Shows an amount in large type only if it is the one with which the screen opens. */
export function Amount({ value, isLead }: Readonly<{ value: string; isLead: boolean }>): VNode {
  return isLead ? <Figure value={value} /> : <p class="amount">{value}</p>;
}

/** The ledger's balance includes the trades of a time as a community. The bills leave them out, and so does this. */
function OwedBalance({ live, isLead, balance, creditLimit }: Props & Account): VNode {
  const { street, todayMs, home } = live;
  const texts = laterTexts.money;
  const month = intervalFrom(street, beginOf("month", todayMs));
  const edges = [0, month, Math.max(month, (home.lastInterval ?? 0) + 1)];
  const { value, code } = useLedger<CommunityTradesView>(live, `community-trades?edges=${edges}`, "not due");
  if (value === null)
    return (
      <Section title={texts.balance}>
        <p class="quiet">{waitingText(live, code)}</p>
      </Section>
    );

  const [beforeMonth = 0, inMonth = 0] = value.amounts.map(Number);
  const notDue = beforeMonth + inMonth;
  const owed = Number(balance) - notDue;

  // The amount due is derived by undoing this month's trades, including those that a posting has already undone.
  const [, takenOutInMonth = 0] = value.takenOut.map(Number);
  return (
    <>
      <Section title={texts.balance}>
        <Amount value={signedAmount(owed)} isLead={isLead} />
        <p class="quiet">{owed < 0 ? texts.owing : texts.owed}</p>
        {Math.abs(notDue) >= minorUnit() / 2 && <p class="quiet">{texts.notDue(signedAmount(notDue))}</p>}
        {home.supplierPaidBy === "homes" && <p class="quiet">{texts.withoutSupplier}</p>}
        {Number(balance) < 0 && creditLimit !== null && (
          <p class="quiet">{t.money.limit(amount(-Number(creditLimit) - notDue))}</p>
        )}
      </Section>
      <AmountDue live={live} notDue={beforeMonth - takenOutInMonth} />
    </>
  );
}
