/** A chart over time with its legend, its table and its CSV file. The legend shows the values of the selected column. */

import { useSignal } from "@preact/signals";
import type { VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import type { CsvCell } from "../../../../core/ledger/reports/csv.ts";
import { hash } from "../../../../ui/shared/route.ts";
import { sliderProps } from "../../../../ui/shared/slider.ts";
import { Section } from "../components.tsx";
import { share } from "../measures.ts";
import { t } from "../messages.ts";
import { type TableColumn, WideTable } from "../table.tsx";
import { dateAt, isoText, spanText } from "../times.ts";
import { isPartial, Plot } from "./plot.tsx";
import type { Chart, Column, Series } from "./series.ts";

/** Renders a chart as a section. `note` appears between its title and its plot. */
export function TimeChart({ note, ...chart }: Chart & { readonly note?: string }): VNode {
  const { id, title, columns, download = async () => csvRows(chart) } = chart;
  const [selected, choose] = useState(-1);
  useLayoutEffect(() => choose(-1), [hash.value]);
  const last = columns.length - 1;
  const chosen = Math.min(selected, last);
  const point = (event: PointerEvent) => {
    const { left, width } = (event.currentTarget as Element).getBoundingClientRect();
    choose(Math.max(0, Math.min(last, Math.floor((columns.length * (event.clientX - left)) / width))));
  };
  return (
    <Section id={id} class="chart" title={title} download={download} fileName={`${id}-${datesOf(columns)}`}>
      {note !== undefined && <p class="quiet">{note}</p>}
      <Plot
        chart={chart}
        chosen={chosen}
        {...sliderProps(title, spokenText(chart, chosen), { chosen, first: -1, last, choose })}
        onPointerDown={point}
        onPointerMove={point}
        // A finger leaves the chart whenever it is lifted, and its selection must stay.
        onPointerLeave={(event) => event.pointerType === "mouse" && choose(-1)}
      />
      <Legend chart={chart} chosen={chosen} />
      <ValuesTable {...chart} />
    </Section>
  );
}

/** Names the period in a file's name as the service does, by the dates of its start and its end. */
export function datesOf(columns: readonly Column[]): string {
  return `${dateAt(columns[0]?.fromMs ?? 0)}-${dateAt(columns.at(-1)?.toMs ?? 0)}`;
}

function Legend({ chart, chosen }: { readonly chart: Chart; readonly chosen: number }): VNode {
  const { series, columns } = chart;
  const column = columns[chosen];
  const keyOf = ({ colour, shape, isDashed }: Series) =>
    `key ${colour}${shape === "bars" ? "" : " thin"}${isDashed ? " dashed" : ""}`;
  const hasGap = columns.some(({ coverage }) => coverage === 0);
  return (
    <div class="legend">
      <ul>
        {series.map((one) => (
          <li>
            <span class={keyOf(one)}>{one.name}</span>
            <b>{column ? valueText(chart, one, chosen) : one.summary}</b>
          </li>
        ))}
      </ul>
      <p class="quiet">
        {column && columnText(column)}
        {!column && columns.some(isPartial) && <span class="key partial">{t.chart.partial}</span>}
        {!column && hasGap && <span class="key gap">{t.chart.gap}</span>}
      </p>
    </div>
  );
}

/** Renders the chart's text alternative. Its rows are built only while it is open. */
function ValuesTable(chart: Chart): VNode {
  const isOpen = useSignal(false);
  const columns: readonly TableColumn<readonly [number, Column]>[] = [
    { heading: t.chart.time, cell: ([, column]) => spanText(column) },
    ...chart.series.map((one) => ({
      heading: one.name,
      cell: ([at]: readonly [number, Column]) => valueText(chart, one, at),
    })),
    { heading: t.coverage, cell: ([, { coverage }]) => share(coverage) },
  ];
  return (
    <details onToggle={(event) => (isOpen.value = event.currentTarget.open)}>
      <summary>{t.chart.asTable}</summary>
      {isOpen.value && (
        <WideTable title={chart.title} columns={columns} rows={[...chart.columns.entries()]} />
      )}
    </details>
  );
}

function valueText({ measure }: Chart, { values, range }: Series, at: number): string {
  const [low, high] = range?.[at] ?? [null, null];
  const text = measure.text(values[at] ?? null);
  return low === high ? text : `${text} (${measure.text(low)} – ${measure.text(high)})`;
}

function columnText(column: Column): string {
  return column.coverage === null
    ? spanText(column)
    : `${spanText(column)} · ${t.coverage} ${share(column.coverage)}`;
}

function spokenText(chart: Chart, chosen: number): string {
  const column = chart.columns[chosen];
  if (column === undefined) return t.chart.arrows;
  const values = chart.series.map((one) => `${one.name} ${valueText(chart, one, chosen)}`);
  return `${columnText(column)}: ${values.join(", ")}`;
}

function csvRows({ columns, series, measure }: Chart): readonly (readonly CsvCell[])[] {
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
