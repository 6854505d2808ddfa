/**
 * The screens for a year or a month: one for a single account, and the manager's overview of all accounts.
 */

import type { ComponentChildren } from "preact";
import type { BillMessages } from "../../app/billing/bills/billMessages.ts";
import { costTable, meterTable, paymentList, sourceChart } from "../../app/billing/bills/billParts.ts";
import { laterDate } from "../../input/calendar.ts";
import type { AccountPageView, HousePageView, PeriodFrame, TotalsView } from "../../web/site/siteViews.ts";
import { SITE_API } from "../gateway.ts";
import { Markup } from "../shared/markup.ts";
import { tableOf, tableRow, titledSection, withNote } from "./parts.tsx";
import { localBillMessages, siteMessages } from "./siteMessages.ts";

type Own = AccountPageView["own"];

const YEAR_LENGTH = "2027".length;

export function accountScreen(view: AccountPageView, bestTime: ComponentChildren): ComponentChildren {
  const { own, figures, parts, bills } = view;
  const w = localBillMessages(view.style);
  return [
    <h1>{titleOf(own, w)}</h1>,
    <p>{staysText(own, w)}</p>,
    disconnectionNotices(view, w),
    tiles([
      own.dueCents < 0 ? w.credit : siteMessages.owed,
      w.money(Math.abs(own.dueCents)),
      siteMessages.asOf(w.instant(view.settledMs, true)),
    ]),
    <div>{bestTime}</div>,
    bills.length > 0 &&
      titledSection(
        siteMessages.bills,
        tableOf(
          "bills",
          [],
          bills.map((bill) => billRow(own, bill, w)),
        ),
      ),
    periodLinks(view, own.account, w),
    tiles(
      [w.used, w.kwh(figures.meteredWh + figures.gapWh, 0)],
      [siteMessages.solar, solarShare(view, w)],
      [w.cost, w.money(figures.totalCents)],
    ),
    <section>
      {parts.length === 0
        ? siteMessages.nothing
        : [
            <Markup content={sourceChart(parts, w, (date) => `#/${own.account}/${date}`)} />,
            <small>{siteMessages.deeper}</small>,
          ]}
    </section>,
    figures.meters.length > 0 && titledSection(w.used, <Markup content={meterTable(figures, w)} />),
    figures.lines.length > 0 && titledSection(w.costs, <Markup content={costTable(figures, w)} />),
    <Markup content={paymentList(figures, w)} />,
  ];
}

export function houseScreen(view: HousePageView): ComponentChildren {
  const { accounts, check, vacant, silent, period, parts } = view;
  const w = localBillMessages(view.style);
  const owed = (sign: number) =>
    w.money(
      accounts.reduce(
        (sum, one) => sum + (one.account === "house" ? 0 : Math.max(0, sign * one.dueCents)),
        0,
      ),
    );
  return [
    <h1>{view.site}</h1>,
    <p>
      {siteMessages.asOf(w.instant(view.settledMs, true))}
      {vacant.length > 0 && ` · ${siteMessages.vacant} ${vacant.join(", ")}`}
    </p>,
    silentNotice(silent),
    disconnectionNotices(view, w),
    periodLinks(view, "all", w),
    tiles(
      [siteMessages.taken, w.kwh(check.importedWh, 0)],
      [siteMessages.solar, solarShare(view, w)],
      [w.kinds["fed-in"], w.kwh(check.exportedWh, 0)],
      [siteMessages.gap, w.kwh(view.gapWh, 0)],
      [siteMessages.owedByAll, owed(1), siteMessages.creditOfAll(owed(-1))],
    ),
    <section>
      {
        <Markup
          content={sourceChart(
            parts,
            w,
            period.length === YEAR_LENGTH ? (date) => `#/all/${date}` : undefined,
          )}
        />
      }
    </section>,
    titledSection(
      siteMessages.all,
      <p>{unbilledText(check.unbilledWh, w)}</p>,
      tableOf("accounts", siteMessages.columns, accountRows(view, w)),
    ),
  ];
}

/** Renders the building's totals, which the owner can open to visitors without a password. */
export function totalsScreen(view: TotalsView): ComponentChildren {
  const w = localBillMessages(view.style);
  const linkOf = view.period.length === YEAR_LENGTH ? (date: string) => `#/totals/${date}` : undefined;
  return [
    <h1>{view.site}</h1>,
    <p>{siteMessages.asOf(w.instant(view.settledMs, true))}</p>,
    periodLinks(view, "totals", w),
    tiles(
      [siteMessages.taken, w.kwh(view.importedWh, 0)],
      [siteMessages.solar, solarShare(view, w)],
      [w.kinds["fed-in"], w.kwh(view.exportedWh, 0)],
    ),
    <section>{<Markup content={sourceChart(view.parts, w, linkOf)} />}</section>,
  ];
}

function billRow(own: Own, bill: AccountPageView["bills"][number], w: BillMessages): ComponentChildren {
  return tableRow([
    withNote(
      <a
        href={`${SITE_API}/accounts/${own.account}/bill?number=${bill.number}`}
      >{`${siteMessages.bill} ${bill.number}`}</a>,
      bill.isReplaced && siteMessages.replaced,
    ),
    w.span(bill),
    <a
      href={`${SITE_API}/accounts/${own.account}/bill.pdf?number=${bill.number}`}
      aria-label={`PDF, ${siteMessages.bill} ${bill.number}`}
    >
      PDF
    </a>,
  ]);
}

function unbilledText(unbilledWh: number, w: BillMessages): string {
  return unbilledWh === 0 ? siteMessages.equal : siteMessages.unequal(w.kwh(Math.abs(unbilledWh), 3));
}

function accountRows({ accounts, period }: HousePageView, w: BillMessages): ComponentChildren {
  return accounts
    .filter((one) => one.dueCents !== 0 || one.totalCents !== 0 || one.stays.some(({ to }) => to === null))
    .map((one) =>
      tableRow([
        withNote(<a href={`#/${one.account}/${period}`}>{titleOf(one, w)}</a>, staysText(one, w)),
        w.kwh(one.wh, 0),
        w.money(one.totalCents),
        one.dueCents < 0 ? (
          withNote(w.money(one.dueCents), siteMessages.credit)
        ) : (
          <b>{w.money(one.dueCents)}</b>
        ),
        one.billedTo === null ? "–" : dayText(one.billedTo, w, true),
      ]),
    );
}

function silentNotice(silent: readonly string[]): ComponentChildren {
  return (
    silent.length > 0 && (
      <details class="notice">
        <summary>{`${siteMessages.silent} ${silent.length}`}</summary>
        {silent.join(", ")}
      </details>
    )
  );
}

function disconnectionNotices(
  { cuts: disconnections, style }: PeriodFrame,
  w: BillMessages,
): ComponentChildren {
  return disconnections.map(({ point, stage, earliest, creditMicroCoins }) => {
    const lackingCents = Math.ceil((-Number(creditMicroCoins) * 10 ** style.digits) / 1e6);
    const what =
      stage === "cut"
        ? siteMessages.cut
        : earliest === null
          ? siteMessages.low
          : siteMessages.warned(w.instant(Date.parse(earliest)));
    return (
      <p class="notice" role="alert">
        <b>{`${point}: ${what} `}</b>
        {lackingCents > 0 && siteMessages.lacking(w.money(lackingCents))}
      </p>
    );
  });
}

function periodLinks(
  { period, months }: Omit<PeriodFrame, "cuts">,
  whose: string,
  w: BillMessages,
): ComponentChildren {
  const link = (date: string, text: string) => (
    <a href={`#/${whose}/${date}`} aria-current={date === period ? "page" : undefined}>
      {text}
    </a>
  );
  const years = new Set(months.map((month) => month.slice(0, YEAR_LENGTH)));
  const ofYear = months.filter((month) => month.startsWith(period.slice(0, YEAR_LENGTH)));
  return (
    <nav class="periods" aria-label={w.period}>
      {[...years].map((year) => link(year, year))}
      {ofYear.map((month) => link(month, w.calendar(month, { month: "short" })))}
    </nav>
  );
}

function tiles(
  ...all: readonly (readonly [name: string, figure: string, note?: string])[]
): ComponentChildren {
  return (
    <section class="tiles">
      {all.map(([name, figure, note]) => (
        <p class="box">
          <small>{name}</small>
          {withNote(<b>{figure}</b>, note)}
        </p>
      ))}
    </section>
  );
}

function solarShare({ parts }: Pick<PeriodFrame, "parts">, w: BillMessages): string {
  const local = parts.reduce((sum, { localWh }) => sum + localWh, 0);
  return w.figure(
    local / parts.reduce((sum, { supplierWh, lateWh }) => sum + supplierWh + lateWh, local),
    0,
    { style: "percent" },
  );
}

function titleOf({ account, name }: Own, w: BillMessages): string {
  return account === "house"
    ? siteMessages.house
    : name === ""
      ? `${w.account} ${account}`
      : `${account} · ${name}`;
}

function staysText({ stays }: Own, w: BillMessages): string {
  return stays
    .map(
      ({ point, from, to }) =>
        `${point} ${to === null ? `${siteMessages.since} ${dayText(from, w)}` : `${siteMessages.until} ${dayText(to, w, true)}`}`,
    )
    .join(", ");
}

/**
 * Formats the date of a local time. A period that ends at midnight is shown with the date of its last day.
 *
 * @param local a date, optionally followed by a time
 */
function dayText(local: string, w: BillMessages, isEnd = false): string {
  const [day = "", time] = local.split(" ");
  return w.calendar(isEnd && time === undefined ? laterDate(day, -1) : day, { dateStyle: "medium" });
}
