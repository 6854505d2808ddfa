/** A table whose first column names its rows. */

import { type ComponentChildren, Fragment, type VNode } from "preact";

export type Column<Row> = {
  readonly heading?: string;
  /** The class of the column's heading and data cells. */
  readonly class?: string;
  cell(row: Row): ComponentChildren;
  /** The column's cell in the table's foot. */
  readonly foot?: ComponentChildren;
};

export type TableProps<Row> = {
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  /** Identifies a row whose cells have state. */
  rowKey?(row: Row): string;
  /** On a phone, each row of a list becomes a block of labelled values. */
  readonly isList?: boolean;
  readonly class?: string;
  /** Returns further rows that follow a row. */
  after?(row: Row): ComponentChildren;
};

/** The table has a head if a column has a heading, and a foot if a column has one. */
export function Table<Row>({
  columns,
  rows,
  rowKey,
  isList = false,
  after,
  ...table
}: TableProps<Row>): VNode {
  const cells = (contentOf: (column: Column<Row>) => ComponentChildren) =>
    columns.map((column, at) => {
      const content = contentOf(column);
      if (at === 0) return <th scope="row">{content}</th>;
      return (
        <td class={column.class} data-label={isList ? column.heading : undefined}>
          {isList && content ? <div>{content}</div> : content}
        </td>
      );
    });
  return (
    <table class={isList ? "list" : table.class}>
      {columns.some(({ heading }) => heading !== undefined) && (
        <thead>
          <tr>
            {columns.map((column) => (
              <th scope="col" class={column.class}>
                {column.heading}
              </th>
            ))}
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map((row) => (
          <Fragment key={rowKey?.(row)}>
            <tr>{cells(({ cell }) => cell(row))}</tr>
            {after?.(row)}
          </Fragment>
        ))}
      </tbody>
      {columns.some(({ foot }) => foot !== undefined) && (
        <tfoot>
          <tr>{cells(({ foot }) => foot)}</tr>
        </tfoot>
      )}
    </table>
  );
}
