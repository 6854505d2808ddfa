/** The part of the Money screen that shows the household's balance, and what it means. */

import type { VNode } from "preact";
import type { BalanceView } from "../../../api/household/accounts.ts";
import { payableCoins } from "../../../core/market/coins.ts";
import { isCommunity } from "../../../core/membership/sharing.ts";
import { amount, minorDigits, signedAmount } from "../../shared/format.ts";
import { startOf } from "../calendar.ts";
import { type Fact, Facts, Figure, Section, waitingText } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import type { LiveProps } from "../live.ts";
import { shortDay, t } from "../messages.ts";
import { useLedger } from "../queries.ts";

type Props = LiveProps & {
  /** True if the balance is the screen's one large amount. */
  readonly isLead: boolean;
  /** Changes when a bill arrives, which happens between blocks. */
  readonly billsKey: string;
};
type SinceBillProps = LiveProps & Readonly<{ bill: NonNullable<BalanceView["bill"]>; balance: number }>;
type Account = NonNullable<LiveProps["live"]["home"]["account"]>;

export function Balance({ live, isLead, billsKey }: Props): VNode {
  const { account, sharing } = live.home;
  const texts = laterTexts.money;
  if (account === null)
    return (
      <Section title={texts.balance}>
        <p class="quiet">{t.unknown}</p>
      </Section>
    );
  if (!isCommunity(sharing))
    return <CurrentBalance live={live} isLead={isLead} billsKey={billsKey} {...account} />;
  return (
    <Section title={texts.balances[sharing].title}>
      <Amount value={signedAmount(payable(account.balance))} isLead={isLead} />
      <p class="quiet">{texts.balances[sharing].text}</p>
    </Section>
  );
}

/** Shows an amount in large type only if it is the one with which the screen opens. */
export function Amount({ value, isLead }: Readonly<{ value: string; isLead: boolean }>): VNode {
  return isLead ? <Figure value={value} /> : <p class="amount">{value}</p>;
}

/** Shows the amount that the gateway has computed, and how it follows from the newest bill. */
function CurrentBalance({ live, isLead, billsKey, ...account }: Props & Account): VNode {
  const texts = laterTexts.money;
  const { value, code } = useLedger<BalanceView>(live, "balance", `balance ${billsKey}`);
  if (value === null)
    return (
      <Section title={texts.balance}>
        <p class="quiet">{waitingText(live, code)}</p>
      </Section>
    );

  const balance = payable(value.balance);
  const notDue = payable(value.notDue);

  // The ledger applies the credit limit to its own balance.
  const limit = Number(value.balance) - Number(account.balance) - Number(account.creditLimit);
  return (
    <Section title={texts.balance}>
      <Amount value={signedAmount(balance)} isLead={isLead} />
      <p class="quiet">{balance < 0 ? texts.owing : texts.owed}</p>
      {value.bill && <SinceBill live={live} bill={value.bill} balance={balance} />}
      {value.awaitsReadings && <p class="quiet">{texts.awaitsReadings}</p>}
      {!value.receivesBills && <p class="quiet">{texts.withoutBills}</p>}
      {notDue !== 0 && <p class="quiet">{texts.notDue(signedAmount(notDue))}</p>}
      {live.home.supplierPaidBy === "homes" && <p class="quiet">{texts.withoutSupplier}</p>}
      {Number(account.balance) < 0 && account.creditLimit !== null && (
        <p class="quiet">{t.money.limit(amount(limit))}</p>
      )}
    </Section>
  );
}

function SinceBill({ live, bill, balance }: SinceBillProps): VNode {
  const texts = laterTexts.money.sinceBill;
  const billed = payable(bill.balance);
  const paid = payable(bill.paidSince);
  const facts: Fact[] = [
    [texts.billed(shortDay(startOf(live.street, bill.to) - 1)), signedAmount(billed)],
    [texts.paid, signedAmount(paid)],
    [texts.energy, signedAmount(balance - billed - paid)],
  ];
  return <Facts facts={facts} />;
}

/** Rounds a balance as a bill does. */
function payable(micro: string): number {
  return Number(payableCoins(BigInt(micro), minorDigits()));
}
