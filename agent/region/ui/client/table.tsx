/** Tables whose columns say both how a cell looks and what it is in a CSV file. */

import type { ComponentChildren } from "preact";
import type { CsvCell } from "../../../core/ledger/reports/csv.ts";
import { amount, currency } from "../../../ui/shared/format.ts";
import type { CsvRows } from "./download.tsx";
import { count, type Measure, UNKNOWN } from "./measures.ts";
import { isoText, time } from "./times.ts";

export type TableColumn<Row> = {
  readonly heading: string;
  cell(row: Row): ComponentChildren;
  /** Set for text, which is aligned to the left. */
  readonly isText?: boolean;
  /** The column in a CSV file that the browser writes. */
  readonly csv?: { readonly heading: string; cell(row: Row): CsvCell };
};

/** Renders a table whose first column names the rows. It scrolls sideways if the screen is too narrow. */
export function table<Row>(
  title: string,
  columns: readonly TableColumn<Row>[],
  rows: readonly Row[],
): ComponentChildren {
  const headings = columns.map(({ heading, isText }) => (
    <th scope="col" class={isText === true ? "text" : undefined}>
      {heading}
    </th>
  ));
  const cells = (row: Row) =>
    columns.map(({ cell, isText }, at) =>
      at === 0 ? (
        <th scope="row">{cell(row)}</th>
      ) : (
        <td class={isText === true ? "text" : undefined}>{cell(row)}</td>
      ),
    );
  return (
    <div class="scroll" role="group" tabindex={0} aria-label={title}>
      <table>
        <thead>
          <tr>{headings}</tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr>{cells(row)}</tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

export function csvRowsOf<Row>(columns: readonly TableColumn<Row>[], rows: readonly Row[]): CsvRows {
  const written = columns.flatMap(({ csv }) => csv ?? []);
  return [written.map(({ heading }) => heading), ...rows.map((row) => written.map(({ cell }) => cell(row)))];
}

/** Returns a column of text. `cell` replaces the plain text on the screen. */
export function textColumn<Row>(
  heading: string,
  text: (row: Row) => string,
  cell: (row: Row) => ComponentChildren = text,
): TableColumn<Row> {
  return { heading, cell, isText: true, csv: { heading, cell: text } };
}

export function timeColumn<Row>(heading: string, at: (row: Row) => string | null): TableColumn<Row> {
  const formatted = (format: (at: string) => string, otherwise: string) => (row: Row) => {
    const value = at(row);
    return value === null ? otherwise : format(value);
  };
  const cell = formatted((value) => time("fullMoment", value), UNKNOWN);
  return { heading, cell, csv: { heading, cell: formatted(isoText, "") } };
}

export function countColumn<Row>(heading: string, value: (row: Row) => number | null): TableColumn<Row> {
  return { heading, cell: (row) => count(value(row)), csv: { heading, cell: (row) => value(row) ?? "" } };
}

export function measureColumn<Row>(
  heading: string,
  measure: Measure,
  value: (row: Row) => number | null,
): TableColumn<Row> {
  const cell = (row: Row) => {
    const known = value(row);
    return known === null ? "" : measure.csvCell(known);
  };
  return {
    heading,
    cell: (row) => measure.text(value(row)),
    csv: { heading: `${heading} (${measure.csvUnit()})`, cell },
  };
}

/** Returns a column of amounts that are given in millionths of the currency. */
export function moneyColumn<Row>(heading: string, micro: (row: Row) => string): TableColumn<Row> {
  const csv = { heading: `${heading} (${currency.value})`, cell: (row: Row) => ({ coins: micro(row) }) };
  return { heading, cell: (row) => amount(micro(row)), csv };
}
