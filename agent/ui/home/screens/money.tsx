/** The Money screen. It shows what was earned, paid and saved, the breakdown and the individual statement lines. */

import { type ComponentChildren, h } from "preact";
import type { LinesView, LineView, PeriodSums } from "../../../api/household/accounts.ts";
import type { IntervalRange } from "../../../api/household/endpoints.ts";
import { amount, dateText, energy, isolateName, minorUnit, signedAmount } from "../../shared/format.ts";
import { button, faultText, quiet } from "../../shared/formControls.tsx";
import { beginOf, type Unit } from "../calendar.ts";
import {
  columns,
  facts,
  figure,
  head,
  icon,
  intervalText,
  lead,
  periodIn,
  row,
  section,
  stepper,
  table,
  whenLoaded,
  withColourKey,
} from "../components.tsx";
import { downloadCsv } from "../downloadCsv.ts";
import { laterTexts } from "../laterTexts.ts";
import { homeName, type Live } from "../live.ts";
import { shortDay, t, unitWord } from "../messages.ts";
import { ask, askBuckets, type Bucket, rangeOf } from "../queries.ts";
import {
  isKnown,
  isPartlyCompared,
  isUnpriced,
  type Money,
  mergeSums,
  moneyOf,
  type Row,
  roundPreservingTotal,
  total,
} from "../sums.ts";
import { change, view } from "../view.ts";
import { amountDue } from "./amountDue.ts";
import { noPricesText } from "./prices.tsx";

const UNITS = ["day", "month", "year"] as const;
/** The average length of a day and of a month. */
const USUAL_MS = { day: 86_400_000, month: 2_629_746_000 };
const monthName = dateText({ month: "short" });
/** The colour and the energy field of each kind of line that involves energy. */
const KINDS: Readonly<Record<string, readonly [source: string, field: string]>> = {
  sold: ["neighbours", "toNeighbours"],
  bought: ["neighbours", "fromNeighbours"],
  "supplier-fed-in": ["grid", "toSupplier"],
  "supplier-bought": ["grid", "fromSupplier"],
  imbalance: ["street", "fromImbalance"],
};

export function money(live: Live, route: readonly string[]): ComponentChildren {
  const { unit, back } = periodIn(route, UNITS);
  const range = rangeOf(live, unit, back);
  return [
    head("money", UNITS, unit),
    stepper(live, "money", unit, back),
    whenLoaded(live, askBuckets(live, unit, back), (buckets, settled) => {
      const sums = mergeSums(buckets.map((bucket) => bucket.sums));
      if (sums.intervals === 0) return [lead(t.nothing), columns([balance(live), amountDue(live)])];
      if (isUnpriced(live.home, sums)) return [lead(noPricesText(live)), columns(balance(live))];
      const rounded = moneyOf(sums, minorUnit());
      // A year has too many lines to fetch page by page.
      const save = unit !== "year" && [
        button(view.isBusy ? t.busy : laterTexts.money.csv, () => void downloadCsv(live.street, range)),
        view.fault !== null && faultText(view.fault),
      ];
      return columns(
        [
          result(rounded, isPartlyCompared(sums), settled),
          breakdown(rounded, sums, save),
          balance(live),
          amountDue(live),
        ],
        unit === "day" ? lines(live, range) : parts(live, unit, buckets),
      );
    }),
  ];
}

/** Formats a line's amount. An interval's energy needs four decimal places, but a payment of whole cents does not. */
export function lineAmount({ kind, direct, change }: LineView): string {
  const isWholePayment = (kind === "payment" || kind === "issued") && Number(change) % minorUnit() === 0;
  return signedAmount(direct ?? change, isWholePayment ? undefined : 4);
}

export function lineTitle({ kind, counterparty, reason, isReversal, isRestOfCondition }: LineView): string {
  if (isRestOfCondition) return laterTexts.money.rest;
  if (reason !== null)
    return `${isReversal ? laterTexts.money.reversal : laterTexts.money.kinds.payment}: ${isolateName(reason)}`;
  if (kind === "sold") return laterTexts.money.soldTo(homeName(counterparty ?? ""));
  return kind === "bought"
    ? laterTexts.money.boughtFrom(homeName(counterparty ?? ""))
    : (laterTexts.money.kinds[kind] ?? kind);
}

function result(
  { earned, paid, saved, supplier }: Money,
  isPartial: boolean,
  settled: string,
): ComponentChildren {
  const net = earned - paid;
  const netName = net >= 0 ? laterTexts.money.netEarned : laterTexts.money.netCost;
  const alone = net - (saved ?? 0);
  return section(
    saved === null ? netName : laterTexts.money.savedTitle,
    figure(amount(saved ?? Math.abs(net)), unitWord()),
    saved !== null &&
      quiet(
        isPartial
          ? laterTexts.money.partial
          : (alone >= 0 ? laterTexts.money.aloneEarned : laterTexts.money.aloneCost)(amount(Math.abs(alone))),
      ),
    facts(
      [t.money.earned, amount(earned)],
      [t.money.paid, amount(paid)],
      saved !== null && [netName, amount(Math.abs(net))],
    ),
    supplier.length > 0 && quiet(t.money.withEstimate),
    quiet(settled),
  );
}

function breakdown(
  { street, supplier }: Money,
  sums: PeriodSums,
  save: ComponentChildren,
): ComponentChildren {
  if (supplier.length === 0)
    return section(laterTexts.money.sources, kinds(street, sums, laterTexts.money.total), save);
  // Where the street paid the supplier for part of the period, neither list covers all of that energy.
  const isShared = (kind: string) => [street, supplier].every((rows) => rows.some(([one]) => one === kind));
  return [
    section(laterTexts.money.inStreet, kinds(street, sums, laterTexts.money.change, isShared)),
    section(
      laterTexts.money.withSupplier,
      kinds(supplier, sums, laterTexts.money.estimate, isShared),
      quiet(laterTexts.money.estimateText),
      <div class="buttons">{save}</div>,
    ),
  ];
}

function kinds(
  found: readonly Row[],
  sums: PeriodSums,
  totalName: string,
  isShared = (_kind: string) => false,
): ComponentChildren {
  const order = Object.keys(laterTexts.money.kinds);
  const rows = [...found]
    .sort(([one], [other]) => order.indexOf(one) - order.indexOf(other))
    .map(([kind, micro]) => {
      const [source = "", field] = KINDS[kind] ?? [];
      return row(
        withColourKey(source, laterTexts.money.kinds[kind] ?? kind),
        field !== undefined && !isShared(kind) && energy(sums.energyWh[field] ?? 0),
        signedAmount(micro),
      );
    });
  return table([], rows, row(totalName, "", signedAmount(total(found.map(([, micro]) => micro)))));
}

function balance({ home: { account, supplierPaidBy } }: Live): ComponentChildren {
  if (account === null) return section(laterTexts.money.balance, quiet(t.unknown));
  const isOwing = Number(account.balance) < 0;
  return section(
    laterTexts.money.balance,
    figure(signedAmount(account.balance), unitWord()),
    quiet(isOwing ? laterTexts.money.owing : laterTexts.money.owed),
    supplierPaidBy === "homes" && quiet(laterTexts.money.withoutSupplier),
    isOwing && account.creditLimit !== null && quiet(t.money.limit(amount(-Number(account.creditLimit)))),
  );
}

function lines(live: Live, { from, to }: IntervalRange): ComponentChildren {
  const item = (line: LineView) => (
    <li key={line.reference}>
      <a href={`#/why/${line.reference}`}>
        <span>
          {lineTitle(line)}
          <small>
            {intervalText(live, line.interval)}
            {line.direct !== undefined && ` · ${laterTexts.money.direct}`}
          </small>
        </span>
        <span>
          {h(line.direct === undefined ? "b" : "span", {}, lineAmount(line))}
          <small>{line.kind in KINDS && energy(line.receivedWh + line.givenWh)}</small>
        </span>
        {icon("next")}
      </a>
    </li>
  );
  const list = ({ lines, before }: LinesView) => [
    <ul class="links">{lines.map(item)}</ul>,
    <div class="buttons">
      {before !== null && button(laterTexts.money.earlier, () => change({ before }))}
      {view.before !== null && button(laterTexts.money.newest, () => change({ before: null }))}
    </div>,
  ];
  const asked = ask<LinesView>(live, `lines?from=${from}&to=${Math.max(from, view.before ?? to)}`);
  return section(laterTexts.money.lines, quiet(laterTexts.money.linesText), whenLoaded(live, asked, list));
}

/** Lists the days of a month or the months of a year, newest first, each with a link to its own screen. */
function parts({ todayMs }: Live, unit: Unit, buckets: readonly Bucket[]): ComponentChildren {
  const settled = buckets.filter(({ sums }) => sums.intervals > 0).reverse();
  const exact = settled.map(({ sums }) => moneyOf(sums));
  const names = (["earned", "paid", "saved"] as const).filter((name) =>
    exact.some((one) => one[name] !== null),
  );
  const cells = names.map((name) =>
    roundPreservingTotal(
      exact.map((one) => one[name] ?? 0),
      minorUnit(),
    ).map((micro, at) => (exact[at]?.[name] === null ? "–" : amount(micro))),
  );
  const part = unit === "year" ? "month" : "day";
  const rows = settled.map(({ fromMs, sums }, at) => {
    const href = `#/money/${part}/${Math.round((beginOf(part, todayMs) - fromMs) / USUAL_MS[part])}`;
    const link = <a href={href}>{(part === "day" ? shortDay : monthName)(fromMs)}</a>;
    return isKnown(sums) ? (
      row(link, ...cells.map((column) => column[at] ?? ""))
    ) : (
      <tr>
        <th scope="row">{link}</th>
        <td colspan={names.length}>{t.unknown}</td>
      </tr>
    );
  });
  return section(
    part === "day" ? laterTexts.money.days : laterTexts.money.months,
    table([t.periods[part], ...names.map((name) => t.money[name])], rows),
  );
}
