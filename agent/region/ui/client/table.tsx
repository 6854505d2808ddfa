/** Tables whose columns say both how a cell looks and what it is in a CSV file. */

import type { ComponentChildren, VNode } from "preact";
import type { CsvCell } from "../../../core/ledger/reports/csv.ts";
import { amount, currency } from "../../../ui/shared/format.ts";
import { type Column, Table } from "../../../ui/shared/table.tsx";
import { Section, type SectionProps } from "./components.tsx";
import type { CsvRows } from "./download.tsx";
import { Pager, type Paging } from "./lists.tsx";
import { count, type Measure, UNKNOWN } from "./measures.ts";
import { isoText, time } from "./times.ts";

export type TableColumn<Row> = Column<Row> & {
  /** The column in a CSV file that the browser writes. */
  readonly csv?: { readonly heading: string; cell(row: Row): CsvCell };
};

/** The rows of a table, or one page of them. */
type Props<Row> = {
  readonly title: string;
  readonly columns: readonly TableColumn<NoInfer<Row>>[];
  readonly rows: readonly Row[];
  readonly paging?: Paging;
  /** Replaces a table that has no rows on any page. */
  readonly emptyText?: string;
};

/** Renders a table that scrolls sideways if the screen is too narrow. */
export function WideTable<Row>({ title, columns, rows, paging, emptyText }: Props<Row>): VNode {
  const isEmpty = emptyText !== undefined && (paging?.total ?? rows.length) === 0;
  return (
    <>
      {isEmpty ? (
        <p class="empty">{emptyText}</p>
      ) : (
        // biome-ignore lint/a11y/useSemanticElements: This is a scrolling area, not a group of form fields.
        <div class="scroll" role="group" tabindex={0} aria-label={title}>
          <Table columns={columns} rows={rows} />
        </div>
      )}
      {paging && <Pager title={title} {...paging} />}
    </>
  );
}

/** Renders a table below its children. Without `download`, the CSV file has the rows that are shown. */
export function TableSection<Row>({ id, download, children, ...table }: SectionProps & Props<Row>): VNode {
  const shownRows = async () => csvRowsOf(table.columns, table.rows);
  return (
    <Section id={id} title={table.title} download={download ?? shownRows}>
      {children}
      <WideTable {...table} />
    </Section>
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
  return { heading, cell, class: "text", csv: { heading, cell: text } };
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
