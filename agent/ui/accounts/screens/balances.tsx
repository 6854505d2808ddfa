/** The Balances screen: the one list of accounts, what each owes, and what there is to do. */

import type { VNode } from "preact";
import type { AccountState, AccountsState } from "../../../web/accounts/accountsViews.ts";
import { LinkButton, LinkRow } from "../../shared/form.tsx";
import { routeParts } from "../../shared/route.ts";
import { type Column, Table } from "../../shared/table.tsx";
import {
  type AccountsProps,
  Figure,
  Head,
  NextStep,
  Noted,
  numberColumn,
  type ScreenProps,
} from "../components.tsx";
import { isEarlierAccount } from "../earlier.ts";
import {
  accountText,
  billNumber,
  dayText,
  lastDayText,
  money,
  periodText,
  staysText,
  t,
} from "../messages.ts";
import { Audit } from "./audit.tsx";
import { billableMonths, lacksBill } from "./billPeriods.ts";
import { Erase } from "./erase.tsx";
import { History, Undo } from "./history.tsx";
import { Items } from "./items.tsx";
import { Mail } from "./mail.tsx";
import { MemberForm } from "./memberForm.tsx";
import { MemberList } from "./members.tsx";
import { MoveForm, MoveList } from "./moves.tsx";
import { Person } from "./person.tsx";
import { formerAccounts, StreetMove } from "./streetMove.tsx";
import { YearEnd } from "./yearEnd.tsx";

/** `balances/ACCOUNT` shows an account's bills and payments, and `people/ACCOUNT` its details. */
export function Balances({ accounts, item }: ScreenProps): VNode {
  const { kind } = accounts;
  if (routeParts()[1] === "history") return <History />;
  if (routeParts()[1] === "undo") return <Undo accounts={accounts} item={item} />;
  if (item === "year-end") return <YearEnd accounts={accounts} />;
  if (item === "reminders") return <Mail accounts={accounts} days={null} />;
  if (item === "move" && kind === "site") return <MoveForm accounts={accounts} />;
  if (item === "list" && kind !== "street") return kind === "site" ? <MoveList /> : <MemberList />;
  const own = accounts.accounts.find(({ account }) => account === item);
  if (routeParts()[1] === "member" && kind === "community") return <MemberForm own={own} />;
  if (own === undefined) return <AllBalances accounts={accounts} />;
  if (routeParts()[1] === "erase") return <Erase account={own.account} />;
  if (routeParts()[1] === "moved-in") return <StreetMove accounts={accounts} own={own} />;
  return routeParts()[1] === "people" ? (
    <Person {...own} kind={kind} hasPredecessor={formerAccounts({ accounts, own }).length > 0} />
  ) : (
    <Items accounts={accounts} item={item} />
  );
}

function AllBalances({ accounts: state }: AccountsProps): VNode {
  const { kind, accounts, flats } = state;
  const shown = accounts.filter((one) => !isEarlierAccount(one, state.today));
  const earlier = accounts.filter((one) => !shown.includes(one));
  const vacant = flats.filter(({ account }) => account === null).map(({ name }) => name);
  return (
    <>
      <Head title={t.tabs.balances}>
        {kind === "site" && <LinkButton href="#/accounts/people/move" text={t.people.move} />}
        {kind === "community" && <LinkButton href="#/accounts/member" text={t.community.form.add} />}
        {kind !== "street" && <LinkButton href="#/accounts/people/list" text={t.people.list} />}
        {kind === "site" && <LinkButton href="/site" text={t.balances.energy} />}
        <LinkButton href="#/accounts/history" text={t.history.title} />
      </Head>
      <ToDo {...state} />
      <Totals accounts={accounts} />
      {vacant.length > 0 && <p class="quiet">{t.people.vacant(vacant.join(", "))}</p>}
      {shown.length > 0 && <List accounts={shown} />}
      {shown.length > 0 && (
        <p class="quiet">{kind === "community" ? t.community.balances : t.balances.explanation}</p>
      )}
      {earlier.length > 0 && (
        <details>
          <summary>{t.people.earlier}</summary>
          <List accounts={earlier} />
        </details>
      )}
      {accounts.some(({ bill }) => bill !== null) && <Audit />}
    </>
  );
}

function Totals({ accounts }: Pick<AccountsState, "accounts">): VNode {
  const open = accounts.map(({ bill }) => bill?.openCents ?? 0);
  const overdue = accounts.flatMap(({ bill }) => bill?.overdueCents || []);
  return (
    <>
      <dl class="figures">
        <Figure name={t.balances.toReceive} value={money(sum(open.filter((cents) => cents > 0)))} />
        <Figure name={t.balances.overdue} value={money(sum(overdue))} />
        <Figure name={t.balances.toPayOut} value={money(-sum(open.filter((cents) => cents < 0)))} />
      </dl>
      {overdue.length > 0 && <LinkRow href="#/accounts/balances/reminders" text={t.mail.reminders.title} />}
    </>
  );
}

function List({ accounts }: Pick<AccountsState, "accounts">): VNode {
  const open = accounts.map(({ bill }) => bill?.openCents ?? 0);
  const due = accounts.map(({ dueCents }) => dueCents);
  const headings = t.balances.columns;
  const columns: readonly Column<AccountState>[] = [
    { heading: headings.account, cell: (one) => <AccountLink {...one} />, foot: t.total },
    { heading: headings.billedTo, cell: ({ billedTo }) => (billedTo === null ? "–" : lastDayText(billedTo)) },
    { heading: headings.bill, cell: (one) => <LastBill {...one} /> },
    numberColumn(headings.open, ({ bill }) => money(bill?.openCents ?? 0), money(sum(open))),
    numberColumn(headings.balance, ({ dueCents }) => money(dueCents), money(sum(due))),
  ];
  return <Table isList columns={columns} rows={accounts} />;
}

function ToDo(state: AccountsState): VNode | null {
  const { accounts, canIssue, kind, settled, details, currency, tariffs, verdict = "billable" } = state;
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
    if (tariffs.length === 0 && (details.buyerPrice === "" || details.sellerPrice === ""))
      return <NextStep text={next.prices} to="settings" action={t.next.toDetails} />;
    if (accounts.length === 0) return <NextStep text={next.members} to="operator" action={next.toFile} />;
    if (settled.from === settled.to) return <NextStep text={next.file} to="operator" action={next.toFile} />;
  }
  if (kind === "site" && accounts.length === 0)
    return <NextStep text={t.next.tenants} to="people/move" action={t.people.move} />;
  const [month] = billableMonths(state);
  if (month !== undefined && !accounts.some(({ billedTo }) => (billedTo ?? "") >= month.to)) {
    const textOf = verdict === "billable" ? t.next.bills : t.community.next[verdict];
    return <NextStep text={textOf(periodText(month))} to="bills" action={t.next.toBills} />;
  }
  // A bill that waits for a decision must not be forgotten once the others are issued.
  const unbilled = month ? accounts.filter((one) => lacksBill(one, month)).length : 0;
  if (month && unbilled > 0)
    return (
      <NextStep text={t.next.unbilled(unbilled, periodText(month))} to="bills" action={t.next.toBills} />
    );
  if (accounts.every(({ bill }) => bill === null) || accounts.some(({ bill }) => bill?.openCents))
    return null;
  return (
    <p class="notice">
      <b>{t.balances.allSettled}</b>
    </p>
  );
}

function AccountLink(own: AccountState): VNode {
  const { address, mandateId } = own.recipient;
  const notes = [staysText(own), address === "" && t.people.noAddress, mandateId !== "" && t.people.byDebit];
  return (
    <Noted note={notes.filter(Boolean).join(" · ")}>
      <a href={`#/accounts/people/${own.account}`}>
        <bdi>{accountText(own.account)}</bdi>
      </a>
    </Noted>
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
        {t.bills.numbered(billNumber(bill.number))}
      </a>
    </Noted>
  );
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((total, cents) => total + cents, 0);
}
