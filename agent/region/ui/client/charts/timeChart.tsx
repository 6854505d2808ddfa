/** A chart over time with its legend, its table and its CSV file. The legend shows the values of the selected column. */

import type { ComponentChildren } from "preact";
import type { CsvCell } from "../../../../core/ledger/reports/csv.ts";
import { sliderProps } from "../../../../ui/shared/slider.ts";
import { csvButton } from "../download.tsx";
import { share } from "../measures.ts";
import { t } from "../messages.ts";
import { nowMs } from "../session.ts";
import { change, state } from "../state.ts";
import { type TableColumn, table } from "../table.tsx";
import { dateAt, isoText, spanText } from "../times.ts";
import { isPartial, plot } from "./plot.tsx";
import type { Column, Series, TimeChart } from "./series.ts";

/** Renders a chart as a section. `notes` appear between its title and its plot. */
export function timeChart(chart: TimeChart, ...notes: readonly ComponentChildren[]): ComponentChildren {
  const { id, title, columns } = chart;
  const chosen = Math.min(state.chosen[id] ?? -1, columns.length - 1);
  const choose = (at: number) => at !== chosen && change({ chosen: { ...state.chosen, [id]: at } });
  const point = (event: Event) => {
    const { left, width } = (event.currentTarget as Element).getBoundingClientRect();
    const at = Math.floor((columns.length * ((event as PointerEvent).clientX - left)) / width);
    choose(Math.max(0, Math.min(columns.length - 1, at)));
  };
  const controls = {
    ...sliderProps(title, spokenText(chart, chosen), { chosen, first: -1, last: columns.length - 1, choose }),
    onPointerDown: point,
    onPointerMove: point,
    // A finger leaves the chart whenever it is lifted, and its selection must stay.
    onPointerLeave: (event: Event) => (event as PointerEvent).pointerType === "mouse" && choose(-1),
  };
  return (
    <section class="chart" key={id} id={id}>
      <div class="section-head">
        <h2>{title}</h2>
        {csvButton(`${id}-${datesOf(columns)}`, title, chart.download ?? (async () => csvRows(chart)))}
      </div>
      {notes}
      {plot(chart, nowMs(), chosen, controls)}
      {legend(chart, chosen)}
      {valuesTable(chart)}
    </section>
  );
}

/** Names the period in a file's name as the service does, by the dates of its start and its end. */
export function datesOf(columns: readonly Column[]): string {
  return `${dateAt(columns[0]?.fromMs ?? 0)}-${dateAt(columns.at(-1)?.toMs ?? 0)}`;
}

function legend(chart: TimeChart, chosen: number): ComponentChildren {
  const { series, columns } = chart;
  const column = columns[chosen];
  const entry = (key: string, name: string, value = "") => (
    <li>
      <span class={`key ${key}`}>{name}</span>
      <b>{value}</b>
    </li>
  );
  return (
    <div class="legend">
      <ul>
        {series.map((one) =>
          entry(
            `${one.colour}${one.shape === "bars" ? "" : " thin"}${one.isDashed ? " dashed" : ""}`,
            one.name,
            column === undefined ? one.summary : valueText(chart, one, chosen),
          ),
        )}
      </ul>
      <p class="quiet">
        {column === undefined
          ? [
              columns.some(isPartial) && <span class="key partial">{t.chart.partial}</span>,
              columns.some(({ coverage }) => coverage === 0) && <span class="key gap">{t.chart.gap}</span>,
            ]
          : columnText(column)}
      </p>
    </div>
  );
}

/** Renders the chart's text alternative. Its rows are built only while it is open. */
function valuesTable(chart: TimeChart): ComponentChildren {
  const { id, title, columns, series } = chart;
  const onToggle = (event: Event) =>
    change({ opened: { ...state.opened, [id]: (event.target as HTMLDetailsElement).open } });
  const cells: readonly TableColumn<readonly [number, Column]>[] = [
    { heading: t.chart.time, cell: ([, column]) => spanText(column) },
    ...series.map((one) => ({
      heading: one.name,
      cell: ([at]: readonly [number, Column]) => valueText(chart, one, at),
    })),
    { heading: t.coverage, cell: ([, { coverage }]) => share(coverage) },
  ];
  return (
    <details open={state.opened[id] === true} onToggle={onToggle}>
      <summary>{t.chart.asTable}</summary>
      {state.opened[id] === true && table(title, cells, [...columns.entries()])}
    </details>
  );
}

function valueText({ measure }: TimeChart, { values, range }: Series, at: number): string {
  const [low, high] = range?.[at] ?? [null, null];
  const text = measure.text(values[at] ?? null);
  return low === high ? text : `${text} (${measure.text(low)} – ${measure.text(high)})`;
}

function columnText(column: Column): string {
  return column.coverage === null
    ? spanText(column)
    : `${spanText(column)} · ${t.coverage} ${share(column.coverage)}`;
}

function spokenText(chart: TimeChart, chosen: number): string {
  const column = chart.columns[chosen];
  if (column === undefined) return t.chart.arrows;
  const values = chart.series.map((one) => `${one.name} ${valueText(chart, one, chosen)}`);
  return `${columnText(column)}: ${values.join(", ")}`;
}

function csvRows({ columns, series, measure }: TimeChart): readonly (readonly CsvCell[])[] {
  const headings = series.flatMap(({ name, range }) =>
    range === undefined ? [name] : [name, `${name}, ${t.chart.low}`, `${name}, ${t.chart.high}`],
  );
  const rows = columns.map(({ fromMs, toMs, coverage }, at) => [
    isoText(fromMs),
    isoText(toMs),
    ...series
      .flatMap(({ values, range }) => [
        values[at] ?? null,
        ...(range === undefined ? [] : (range[at] ?? [null, null])),
      ])
      .map((value) => (value === null ? "" : measure.csvCell(value))),
    coverage === null ? "" : { figure: coverage.toFixed(6) },
  ]);
  return [
    [t.chart.from, t.chart.to, ...headings.map((name) => `${name} (${measure.csvUnit()})`), t.coverage],
    ...rows,
  ];
}
