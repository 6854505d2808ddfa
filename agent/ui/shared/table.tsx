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
  /** Returns a text that replaces all data cells of a row. */
  placeholder?(row: Row): string | undefined;
  /** Returns further rows that follow a row. */
  after?(row: Row): ComponentChildren;
};

/** The table has a head if a column has a heading, and a foot if a column has one. */
export function Table<Row>(props: TableProps<Row>): VNode {
  const { columns, rows, rowKey, isList, placeholder, after } = props;
  return (
    <table class={isList ? "list" : props.class}>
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
            <TableRow table={props} cells={columns.map(({ cell }) => cell(row))} text={placeholder?.(row)} />
            {after?.(row)}
          </Fragment>
        ))}
      </tbody>
      {columns.some(({ foot }) => foot !== undefined) && (
        <tfoot>
          <TableRow table={props} cells={columns.map(({ foot }) => foot)} />
        </tfoot>
      )}
    </table>
  );
}

function TableRow<Row>(props: {
  readonly table: TableProps<Row>;
  readonly cells: readonly ComponentChildren[];
  readonly text?: string | undefined;
}): VNode {
  const { columns, isList } = props.table;
  const [name, ...values] = props.cells;
  const cells = columns.slice(1).map((column, at) => (
    <td class={column.class} data-label={isList ? column.heading : undefined}>
      {isList && values[at] ? <div>{values[at]}</div> : values[at]}
    </td>
  ));
  return (
    <tr>
      <th scope="row">{name}</th>
      {props.text === undefined ? cells : <td colspan={cells.length}>{props.text}</td>}
    </tr>
  );
}
