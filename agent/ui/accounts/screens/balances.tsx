/** The Balances screen: what each account owes, and what there is to do. */

import type { VNode } from "preact";
import type { AccountState, AccountsState } from "../../../web/accounts/accountsViews.ts";
import { type Column, Table } from "../../shared/table.tsx";
import {
  AccountLink,
  type AccountsProps,
  Figure,
  Head,
  Link,
  NextStep,
  Noted,
  numberColumn,
  type ScreenProps,
} from "../components.tsx";
import { dayText, lastDayText, money, monthText, t } from "../messages.ts";
import { Audit } from "./audit.tsx";
import { wholeMonths } from "./billPeriods.ts";
import { Items } from "./items.tsx";
import { Mail } from "./mail.tsx";

export function Balances({ accounts, item }: ScreenProps): VNode {
  if (item === "reminders") return <Mail accounts={accounts} days={null} />;
  const isAccount = accounts.accounts.some(({ account }) => account === item.split("_")[0]);
  return isAccount ? <Items accounts={accounts} item={item} /> : <AllBalances accounts={accounts} />;
}

function AllBalances({ accounts: state }: AccountsProps): VNode {
  const { kind, accounts } = state;
  const shown = accounts.filter(
    ({ dueCents, bill, stays }) => dueCents !== 0 || bill?.openCents || stays.some(({ to }) => to === null),
  );
  const open = accounts.map(({ bill }) => bill?.openCents ?? 0);
  const overdue = accounts.flatMap(({ bill }) => bill?.overdueCents || []);
  const due = accounts.map(({ dueCents }) => dueCents);
  const headings = t.balances.columns;
  const columns: readonly Column<AccountState>[] = [
    { heading: headings.account, cell: (one) => <AccountLink {...one} />, foot: t.total },
    { heading: headings.billedTo, cell: ({ billedTo }) => (billedTo === null ? "–" : lastDayText(billedTo)) },
    { heading: headings.bill, cell: (one) => <LastBill {...one} /> },
    numberColumn(headings.open, ({ bill }) => money(bill?.openCents ?? 0), money(sum(open))),
    numberColumn(headings.balance, ({ dueCents }) => money(dueCents), money(sum(due))),
  ];
  return (
    <>
      <Head title={t.tabs.balances}>
        {kind === "site" && (
          <a class="button" href="/site">
            {t.balances.energy}
          </a>
        )}
      </Head>
      <ToDo {...state} />
      <dl class="figures">
        <Figure name={t.balances.toReceive} value={money(sum(open.filter((cents) => cents > 0)))} />
        <Figure name={t.balances.overdue} value={money(sum(overdue))} />
        <Figure name={t.balances.toPayOut} value={money(-sum(open.filter((cents) => cents < 0)))} />
      </dl>
      {overdue.length > 0 && (
        <p class="buttons">
          <Link to="balances/reminders" text={t.mail.reminders.title} class="button" />
        </p>
      )}
      {shown.length > 0 && <Table isList columns={columns} rows={shown} />}
      {shown.length > 0 && (
        <p class="quiet">{kind === "community" ? t.community.balances : t.balances.explanation}</p>
      )}
      {accounts.some(({ bill }) => bill !== null) && <Audit />}
    </>
  );
}

function ToDo({ accounts, canIssue, kind, settled, details, currency }: AccountsState): VNode | null {
  if (!canIssue)
    return (
      <NextStep
        text={t.next.details(details.issuer === "", currency === null)}
        to="settings"
        action={t.next.toDetails}
      />
    );
  if (kind === "community") {
    const { next } = t.community;
    if (details.buyerPrice === "" || details.sellerPrice === "")
      return <NextStep text={next.prices} to="settings" action={t.next.toDetails} />;
    if (accounts.length === 0)
      return <NextStep text={next.members} to="people/list" action={t.people.list} />;
    if (settled.from === settled.to) return <NextStep text={next.file} to="operator" action={next.toFile} />;
  }
  if (kind === "site" && accounts.length === 0)
    return <NextStep text={t.next.tenants} to="people/move" action={t.people.move} />;
  const [month] = wholeMonths({ settled });
  if (month !== undefined && !accounts.some(({ billedTo }) => (billedTo ?? "") >= month.to))
    return <NextStep text={t.next.bills(monthText(month.from))} to="bills" action={t.next.toBills} />;
  if (accounts.every(({ bill }) => bill === null) || accounts.some(({ bill }) => bill?.openCents))
    return null;
  return (
    <p class="notice">
      <b>{t.balances.allSettled}</b>
    </p>
  );
}

function LastBill({ account, bill }: AccountState): VNode | string {
  if (bill === null) return "–";
  const { states } = t.balances;
  const isBad = bill.overdueCents > 0;
  const part = isBad && bill.overdueCents < bill.openCents ? `${money(bill.overdueCents)} ` : "";
  const due =
    bill.dueDate === null ? states.open : part + states[isBad ? "overdue" : "due"](dayText(bill.dueDate));
  const note = bill.openCents === 0 ? states.settled : bill.openCents < 0 ? states.credit : due;
  return (
    <Noted note={note} isBad={isBad}>
      <a href={`#/accounts/balances/${account}`} title={t.items.of(account)}>
        {t.bills.numbered(bill.number)}
      </a>
    </Noted>
  );
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((total, cents) => total + cents, 0);
}
