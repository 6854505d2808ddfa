/**
 * The screens for a year or a month: one for a single account, and the manager's overview of all accounts.
 */

import type { VNode } from "preact";
import type { UploadFactsView } from "../../api/uploadNotices.ts";
import type { BillMessages } from "../../app/accounts/bills/billMessages.ts";
import {
  costTable,
  meterTable,
  paymentList,
  sourceChart,
  titledSection,
} from "../../app/accounts/bills/billParts.ts";
import { laterDate } from "../../input/calendar.ts";
import type { AccountPageView, HousePageView, PeriodFrame, TotalsView } from "../../web/site/siteViews.ts";
import { askSite, SITE_API } from "../gateway.ts";
import type { Children } from "../shared/form.tsx";
import { Markup } from "../shared/markup.ts";
import { useQuery } from "../shared/query.ts";
import { type Column, Table } from "../shared/table.tsx";
import { UploadFacts, uploadTexts } from "../uploads/uploadFacts.tsx";
import { BestTimePanel } from "./bestTimePanel.tsx";
import { localBillMessages, siteMessages } from "./siteMessages.ts";

type Own = AccountPageView["own"];
type Props<View> = { readonly view: View; readonly w: BillMessages };

const YEAR_LENGTH = "2027".length;

export function AccountScreen({
  view,
  hasBestTime,
}: Readonly<{ view: AccountPageView; hasBestTime: boolean }>): VNode {
  const { own, figures, parts } = view;
  const w = localBillMessages(view.style);
  const isNew = own.account !== "house" && own.stays.length === 0 && view.bills.length === 0;
  return (
    <>
      <h1>{titleOf(own, w)}</h1>
      {isNew ? <p class="notice">{siteMessages.noFlat}</p> : <p>{staysText(own, w)}</p>}
      <Disconnections view={view} w={w} />
      <section class="tiles">
        <Tile
          name={own.dueCents < 0 ? w.credit : siteMessages.owed}
          value={w.money(Math.abs(own.dueCents))}
          note={siteMessages.asOf(w.instant(view.settledMs, true))}
        />
      </section>
      <div>{hasBestTime && <BestTimePanel account={own.account} />}</div>
      {view.bills.length > 0 && <Bills view={view} w={w} />}
      <PeriodLinks view={view} w={w} whose={own.account} />
      <section class="tiles">
        <Tile name={w.used} value={w.kwh(figures.meteredWh + figures.gapWh, 0)} />
        <Tile name={siteMessages.solar} value={solarShare(view, w)} />
        <Tile name={w.cost} value={w.money(figures.totalCents)} />
      </section>
      {parts.length === 0 ? (
        <section>{siteMessages.nothing}</section>
      ) : (
        <section>
          <Markup content={sourceChart(parts, w, (date) => `#/${own.account}/${date}`)} />
          <small>{siteMessages.deeper}</small>
        </section>
      )}
      {figures.meters.length > 0 && <Markup content={titledSection(w.used, meterTable(figures, w))} />}
      {figures.lines.length > 0 && <Markup content={titledSection(w.costs, costTable(figures, w))} />}
      <Markup content={paymentList(figures, w)} />
      <UploadsPanel account={own.account} />
    </>
  );
}

export function HouseScreen({ view }: { readonly view: HousePageView }): VNode {
  const { check, vacant, silent } = view;
  const w = localBillMessages(view.style);
  const tenants = view.accounts.filter(({ account }) => account !== "house");
  const owed = (sign: number) =>
    w.money(tenants.reduce((sum, one) => sum + Math.max(0, sign * one.dueCents), 0));
  return (
    <>
      <h1>{view.site}</h1>
      <p>
        {siteMessages.asOf(w.instant(view.settledMs, true))}
        {vacant.length > 0 && ` · ${siteMessages.vacant} ${vacant.join(", ")}`}
      </p>
      {silent.length > 0 && (
        <details class="notice">
          <summary>{`${siteMessages.silent} ${silent.length}`}</summary>
          {silent.join(", ")}
        </details>
      )}
      <Disconnections view={view} w={w} />
      <Totals
        view={{ ...view, importedWh: check.importedWh, exportedWh: check.exportedWh }}
        w={w}
        whose="all"
      >
        <Tile name={siteMessages.gap} value={w.kwh(view.gapWh, 0)} />
        <Tile name={siteMessages.owedByAll} value={owed(1)} note={siteMessages.creditOfAll(owed(-1))} />
      </Totals>
      <section>
        <h2>{siteMessages.all}</h2>
        <p>{unbilledText(check.unbilledWh, w)}</p>
        {check.ownSupplierWh !== undefined && (
          <p>{siteMessages.ownSupplier(w.kwh(check.ownSupplierWh, 0))}</p>
        )}
        <Accounts view={view} w={w} />
      </section>
    </>
  );
}

/** Shows the building's totals, which the owner can open to visitors without a password. */
export function TotalsScreen({ view }: { readonly view: TotalsView }): VNode {
  const w = localBillMessages(view.style);
  return (
    <>
      <h1>{view.site}</h1>
      <p>{siteMessages.asOf(w.instant(view.settledMs, true))}</p>
      <Totals view={view} w={w} whose="totals" />
    </>
  );
}

/** The children are further tiles. */
function Totals({
  view,
  w,
  whose,
  children,
}: Props<TotalsView> & Children & { readonly whose: string }): VNode {
  const linkOf = view.period.length === YEAR_LENGTH ? (date: string) => `#/${whose}/${date}` : undefined;
  return (
    <>
      <PeriodLinks view={view} w={w} whose={whose} />
      <section class="tiles">
        <Tile name={siteMessages.taken} value={w.kwh(view.importedWh, 0)} />
        <Tile name={siteMessages.solar} value={solarShare(view, w)} />
        <Tile name={w.kinds["fed-in"]} value={w.kwh(view.exportedWh, 0)} />
        {children}
      </section>
      <section>
        <Markup content={sourceChart(view.parts, w, linkOf)} />
      </section>
    </>
  );
}

function Bills({ view: { own, bills }, w }: Props<AccountPageView>): VNode {
  const path = `${SITE_API}/accounts/${own.account}/bill`;
  const columns: Column<(typeof bills)[number]>[] = [
    {
      cell: ({ number, isReplaced }) => (
        <>
          <a href={`${path}?number=${number}`}>{`${siteMessages.bill} ${number}`}</a>
          {isReplaced && <small>{siteMessages.replaced}</small>}
        </>
      ),
    },
    { cell: (bill) => w.span(bill) },
    {
      cell: ({ number }) => (
        <a href={`${path}.pdf?number=${number}`} download aria-label={`PDF, ${siteMessages.bill} ${number}`}>
          PDF
        </a>
      ),
    },
  ];
  return (
    <section>
      <h2>{siteMessages.bills}</h2>
      <Table class="bills" columns={columns} rows={bills} />
    </section>
  );
}

function Accounts({ view: { accounts, period }, w }: Props<HousePageView>): VNode {
  const rows = accounts.filter(
    (one) => one.dueCents !== 0 || one.totalCents !== 0 || one.stays.some(({ to }) => to === null),
  );
  const cells: Column<(typeof rows)[number]>["cell"][] = [
    (one) => (
      <>
        <a href={`#/${one.account}/${period}`}>{titleOf(one, w)}</a>
        {one.stays.length > 0 && <small>{staysText(one, w)}</small>}
      </>
    ),
    ({ wh }) => w.kwh(wh, 0),
    ({ totalCents }) => w.money(totalCents),
    ({ dueCents }) =>
      dueCents < 0 ? [w.money(dueCents), <small>{siteMessages.credit}</small>] : <b>{w.money(dueCents)}</b>,
    ({ billedTo }) => (billedTo === null ? "–" : dayText(billedTo, w, true)),
  ];
  const columns = cells.map((cell, at) => ({ heading: siteMessages.columns[at] ?? "", cell }));
  return <Table class="accounts" columns={columns} rows={rows} />;
}

function Disconnections({ view: { cuts, style }, w }: Props<PeriodFrame>): VNode[] {
  return cuts.map(({ point, stage, earliest, creditMicroCoins }) => {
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

function PeriodLinks({
  view,
  w,
  whose,
}: Props<Omit<PeriodFrame, "cuts">> & { readonly whose: string }): VNode {
  const { period, months } = view;
  const years = new Set(months.map((month) => month.slice(0, YEAR_LENGTH)));
  const ofYear = months.filter((month) => month.startsWith(period.slice(0, YEAR_LENGTH)));
  return (
    <nav class="periods" aria-label={w.period}>
      {[...years, ...ofYear].map((date) => (
        <a href={`#/${whose}/${date}`} aria-current={date === period ? "page" : undefined}>
          {years.has(date) ? date : w.calendar(date, { month: "short" })}
        </a>
      ))}
    </nav>
  );
}

function Tile({ name, value, note }: Readonly<{ name: string; value: string; note?: string }>): VNode {
  return (
    <p class="box">
      <small>{name}</small>
      <b>{value}</b>
      {note && <small>{note}</small>}
    </p>
  );
}

function unbilledText(unbilledWh: number, w: BillMessages): string {
  return unbilledWh === 0 ? siteMessages.equal : siteMessages.unequal(w.kwh(Math.abs(unbilledWh), 3));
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

/** Tells a tenant that the site uploads its totals. It stays empty if the site does not. */
function UploadsPanel({ account }: { readonly account: string }): VNode | null {
  const { value } = useQuery(`accounts/${account}/uploads`, askSite<UploadFactsView>);
  if (!value?.recipients?.length) return null;
  return (
    <section>
      <h2>{uploadTexts.title}</h2>
      <UploadFacts {...value} />
    </section>
  );
}
