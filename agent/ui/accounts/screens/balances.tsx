/** The Balances screen: what each account owes, and what there is to do. */

import type { ComponentChildren } from "preact";
import type { AccountState, AccountsState } from "../../../web/accounts/accountsViews.ts";
import { quiet } from "../../shared/formControls.tsx";
import { figures, head, link, note, table, written } from "../components.tsx";
import { accountText, dayText, lastDayText, money, monthText, staysText, t } from "../messages.ts";
import { wholeMonths } from "./billPeriods.ts";

export function balances(state: AccountsState): ComponentChildren {
  const { kind, accounts, today } = state;
  const shown = accounts.filter(
    ({ dueCents, bill, stays }) => dueCents !== 0 || bill?.openCents || stays.some(({ to }) => to === null),
  );
  const open = accounts.map(({ bill }) => bill?.openCents ?? 0);
  const overdue = accounts.filter((one) => isOverdue(one, today)).map(({ bill }) => bill?.openCents ?? 0);
  const { columns } = t.balances;
  const rows = shown.map((one) => [
    [link(`people/${one.account}`, written(accountText(one.account))), note(staysText(one))],
    one.billedTo === null ? "–" : lastDayText(one.billedTo),
    billState(one, today),
    money(one.bill?.openCents ?? 0),
    money(one.dueCents),
  ]);
  const total = [t.total, "", "", money(sum(open)), money(sum(accounts.map(({ dueCents }) => dueCents)))];
  return [
    head(
      t.tabs.balances,
      kind === "site" ? (
        <a class="button" href="/site">
          {t.balances.energy}
        </a>
      ) : (
        <a class="button" href="#/now">
          {t.balances.dashboard}
        </a>
      ),
    ),
    nextStep(state),
    figures(
      [t.balances.toReceive, money(sum(open.filter((cents) => cents > 0)))],
      [t.balances.overdue, money(sum(overdue))],
      [t.balances.toPayOut, money(-sum(open.filter((cents) => cents < 0)))],
    ),
    rows.length > 0 && [
      table(
        [columns.account, columns.billedTo, columns.bill, [columns.open], [columns.balance]],
        rows,
        total,
      ),
      quiet(t.balances.explanation),
    ],
    <a class="aside" href="#/changes">
      {t.changes}
    </a>,
  ];
}

function nextStep(state: AccountsState): ComponentChildren {
  const { accounts, canIssue, kind } = state;
  const step = (text: string, route: string, action: string) => (
    <div class="notice ask">
      <p>{text}</p>
      {link(route, action)}
    </div>
  );
  if (!canIssue) return step(t.next.details, "settings", t.next.toDetails);
  if (kind === "site" && accounts.length === 0) return step(t.next.tenants, "people/move", t.people.move);
  const [month] = wholeMonths(state);
  const isBilled = accounts.some(({ billedTo }) => month === undefined || (billedTo ?? "") >= month.to);
  if (month !== undefined && !isBilled)
    return step(t.next.bills(monthText(month.from)), "bills", t.next.toBills);
  const isSettled =
    accounts.some(({ bill }) => bill !== null) && accounts.every(({ bill }) => !bill?.openCents);
  return (
    isSettled && (
      <p class="notice">
        <b>{t.balances.allSettled}</b>
      </p>
    )
  );
}

function billState(account: AccountState, today: string): ComponentChildren {
  const { bill } = account;
  if (bill === null) return "–";
  const { states } = t.balances;
  const due = bill.dueDate === null ? states.open : states.due(dayText(bill.dueDate));
  const text = bill.openCents === 0 ? states.settled : bill.openCents < 0 ? states.credit : due;
  return [
    t.bills.numbered(bill.number),
    isOverdue(account, today) ? note(states.overdue(dayText(bill.dueDate ?? today)), "bad") : note(text),
  ];
}

function isOverdue({ bill }: AccountState, today: string): boolean {
  return bill !== null && bill.openCents > 0 && bill.dueDate !== null && bill.dueDate < today;
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((total, cents) => total + cents, 0);
}
