/** Shows how the columns of a bank's table were understood, and lets the user change that. */

import type { VNode } from "preact";
import type { StatementColumn } from "../../../app/accounts/bank/statement.ts";
import type { ColumnMapping } from "../../../config/stored/bankImportsFile.ts";
import { Options, Select } from "../../shared/fields.tsx";
import { type Column, Table } from "../../shared/table.tsx";
import { t } from "../messages.ts";

type Props = {
  readonly columns: readonly StatementColumn[];
  readonly mapping: ColumnMapping;
  /** Opens the form, because the file cannot be read as it is. */
  readonly isNeeded: boolean;
  onMapping(mapping: ColumnMapping): void;
};

/** The meanings that several columns can have. */
const REPEATABLE: readonly string[] = ["ignore", "reference", "details"];

/** Renders the columns with their meanings, and the form that changes them. */
export function BankColumns(props: Props): VNode {
  const { columns, isNeeded } = props;
  const ignored = columns.filter(({ field }) => field === null).map(({ key, heading }) => heading || key);
  const read = columns.map(
    ({ key, heading, field }) =>
      field && (
        <li>
          <bdi>{heading || key}</bdi>
          <small>{t.bank.fields[field]}</small>
        </li>
      ),
  );
  return (
    <section>
      <h2>{t.columns.title}</h2>
      <ul class="meanings">{read}</ul>
      <div>
        {!isNeeded && ignored.length > 0 && (
          <p class="quiet">
            {t.columns.ignoredOnes} <bdi>{ignored.join(", ")}</bdi>
          </p>
        )}
      </div>
      <MappingForm {...props} />
    </section>
  );
}

/** The form stays open once the user has changed something in it. */
function MappingForm(props: Props): VNode {
  const { columns: rows, mapping, isNeeded, onMapping } = props;
  const label = ({ key, heading }: StatementColumn) => (
    <label for={`column-${key}`}>
      <bdi>{heading || key}</bdi>
    </label>
  );
  const columns: readonly Column<StatementColumn>[] = [
    { heading: t.bank.column, cell: label },
    { heading: t.bank.example, cell: ({ example }) => example && <bdi>{example}</bdi> },
    { heading: t.bank.meaning, cell: (column) => <MeaningList {...props} column={column} /> },
  ];
  const has = (wanted: string) => rows.some(({ field }) => field === wanted);
  const orders = { id: "dateOrder", label: t.dates.label, options: Object.entries(t.dates.orders) };
  const onOrder = (order: string) =>
    onMapping({ ...mapping, dateOrder: order === "dmy" || order === "mdy" ? order : undefined });
  return (
    <details open={isNeeded || Object.keys(mapping.columns).length > 0}>
      <summary>{t.bank.changeColumns}</summary>
      <p class="quiet">{t.bank.mappingKept}</p>
      <div>{rows.length > 0 && <Table isList columns={columns} rows={rows} />}</div>
      <div class="fields">
        <Select {...orders} value={mapping.dateOrder ?? ""} onChange={onOrder} />
        {has("direction") && <ValueList {...props} id="debitValues" />}
        {has("status") && <ValueList {...props} id="finalValues" />}
      </div>
    </details>
  );
}

/** While the file cannot be read, an unknown column has no meaning, so that "ignored" can be chosen for it. */
function MeaningList({
  column,
  mapping,
  isNeeded,
  onMapping,
}: Props & { readonly column: StatementColumn }): VNode {
  const { key, field, by } = column;
  const options = Object.entries({ ignore: t.columns.ignored, ...t.bank.fields });
  const onChange = (event: Event) => {
    const meaning = (event.target as HTMLSelectElement).value as ColumnMapping["columns"][string];
    const others = Object.entries(mapping.columns).filter(
      ([one, old]) => one !== key && (old !== meaning || REPEATABLE.includes(meaning)),
    );
    onMapping({ ...mapping, columns: { ...Object.fromEntries(others), [key]: meaning } });
  };
  const value = mapping.columns[key] ?? field ?? (isNeeded && by !== "mapping" ? "" : "ignore");
  return (
    <select id={`column-${key}`} value={value} onChange={onChange}>
      <option value="" disabled>
        {t.choose}
      </option>
      <Options options={options} />
    </select>
  );
}

function ValueList({
  id,
  mapping,
  onMapping,
}: Props & { readonly id: "debitValues" | "finalValues" }): VNode {
  const onChange = (event: Event) => {
    const values = (event.target as HTMLInputElement).value.split(",").map((value) => value.trim());
    onMapping({ ...mapping, [id]: values.filter(Boolean) });
  };
  return (
    <div class="field">
      <label for={id}>{t.bank[id]}</label>
      <input id={id} onChange={onChange} placeholder={mapping[id]?.join(", ")} autocomplete="off" />
      <p class="quiet">{t.bank.commas}</p>
    </div>
  );
}
