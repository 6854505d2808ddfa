/** Shows how the columns of a bank's table were understood, and lets the user change that. */

import type { ComponentChildren } from "preact";
import type { StatementColumn } from "../../../app/billing/bank/statement.ts";
import type { ColumnMapping } from "../../../config/stored/bankImportsFile.ts";
import { choice, quiet } from "../../shared/formControls.tsx";
import { fields, note, section, table, written } from "../components.tsx";
import { t } from "../messages.ts";

type OnMapping = (mapping: ColumnMapping) => void;

/** The meanings that several columns can have. */
const REPEATABLE: readonly string[] = ["ignore", "reference", "details"];

/**
 * Renders the columns with their meanings, and the form that changes them.
 *
 * @param isNeeded opens the form, because the file cannot be read as it is
 */
export function columnForm(
  columns: readonly StatementColumn[],
  mapping: ColumnMapping,
  isNeeded: boolean,
  onMapping: OnMapping,
): ComponentChildren {
  const read = columns.flatMap(({ key, heading, field }) =>
    field === null ? (
      []
    ) : (
      <li>
        {written(heading || key)}
        {note(t.bank.fields[field])}
      </li>
    ),
  );
  const ignored = columns.filter(({ field }) => field === null).map(({ key, heading }) => heading || key);
  const rows = columns.map((column) => [
    <label for={`column-${column.key}`}>{written(column.heading || column.key)}</label>,
    written(column.example),
    meaningList(column, mapping, isNeeded, onMapping),
  ]);
  const has = (wanted: string) => columns.some(({ field }) => field === wanted);
  const onOrder = (order: string) =>
    onMapping({ ...mapping, dateOrder: order === "dmy" || order === "mdy" ? order : undefined });
  return section(
    t.columns.title,
    <ul class="meanings">{read}</ul>,
    <div>
      {!isNeeded && ignored.length > 0 && (
        <p class="quiet">
          {t.columns.ignoredOnes} {written(ignored.join(", "))}
        </p>
      )}
    </div>,
    <details open={isNeeded || Object.keys(mapping.columns).length > 0}>
      <summary>{t.bank.changeColumns}</summary>
      {quiet(t.bank.mappingKept)}
      <div>{rows.length > 0 && table([t.bank.column, t.bank.example, t.bank.meaning], rows)}</div>
      {fields(
        choice("dateOrder", t.dates.label, Object.entries(t.dates.orders), mapping.dateOrder ?? "", onOrder),
        has("direction") && valueList("debitValues", mapping, onMapping),
        has("status") && valueList("finalValues", mapping, onMapping),
      )}
    </details>,
  );
}

/** While the file cannot be read, an unknown column has no meaning, so that "ignored" can be chosen for it. */
function meaningList(
  { key, field, by }: StatementColumn,
  mapping: ColumnMapping,
  isNeeded: boolean,
  onMapping: OnMapping,
): ComponentChildren {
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
      {options.map(([one, text]) => (
        <option value={one}>{text}</option>
      ))}
    </select>
  );
}

function valueList(
  id: "debitValues" | "finalValues",
  mapping: ColumnMapping,
  onMapping: OnMapping,
): ComponentChildren {
  const onChange = (event: Event) => {
    const values = (event.target as HTMLInputElement).value.split(",").map((value) => value.trim());
    onMapping({ ...mapping, [id]: values.filter(Boolean) });
  };
  return (
    <div class="field" key={id}>
      <label for={id}>{t.bank[id]}</label>
      <input id={id} onChange={onChange} placeholder={mapping[id]?.join(", ")} autocomplete="off" />
      {quiet(t.bank.commas)}
    </div>
  );
}
