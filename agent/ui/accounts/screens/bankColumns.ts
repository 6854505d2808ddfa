/** Shows how the columns of a bank's table were understood, and lets the user change that. */
import type { StatementColumn } from "../../../app/billing/bank/statement.ts";
import type { ColumnMapping } from "../../../config/stored/bankImportsFile.ts";
import { type Child, h } from "../../shared/dom.ts";
import { choice, quiet } from "../../shared/formControls.ts";
import { fields, note, section, table, written } from "../components.ts";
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
): Child {
  const read = columns.flatMap(({ key, heading, field }) =>
    field === null ? [] : h("li", {}, written(heading || key), note(t.bank.fields[field])),
  );
  const ignored = columns.filter(({ field }) => field === null).map(({ key, heading }) => heading || key);
  const rows = columns.map((column) => [
    h("label", { for: `column-${column.key}` }, written(column.heading || column.key)),
    written(column.example),
    meaningList(column, mapping, isNeeded, onMapping),
  ]);
  const has = (wanted: string) => columns.some(({ field }) => field === wanted);
  const onOrder = (order: string) =>
    onMapping({ ...mapping, dateOrder: order === "dmy" || order === "mdy" ? order : undefined });
  return section(
    t.columns.title,
    h("ul", { class: "meanings" }, read),
    h(
      "div",
      {},
      !isNeeded &&
        ignored.length > 0 &&
        h("p", { class: "quiet" }, t.columns.ignoredOnes, " ", written(ignored.join(", "))),
    ),
    h(
      "details",
      // The form stays open once the user has changed something in it.
      { open: isNeeded || Object.keys(mapping.columns).length > 0 },
      h("summary", {}, t.bank.changeColumns),
      quiet(t.bank.mappingKept),
      h("div", {}, rows.length > 0 && table([t.bank.column, t.bank.example, t.bank.meaning], rows)),
      fields(
        choice("dateOrder", t.dates.label, Object.entries(t.dates.orders), mapping.dateOrder ?? "", onOrder),
        has("direction") && valueList("debitValues", mapping, onMapping),
        has("status") && valueList("finalValues", mapping, onMapping),
      ),
    ),
  );
}

/** While the file cannot be read, an unknown column has no meaning, so that "ignored" can be chosen for it. */
function meaningList(
  { key, field, by }: StatementColumn,
  mapping: ColumnMapping,
  isNeeded: boolean,
  onMapping: OnMapping,
): Child {
  const options = Object.entries({ ignore: t.columns.ignored, ...t.bank.fields });
  const onchange = (event: Event) => {
    const meaning = (event.target as HTMLSelectElement).value as ColumnMapping["columns"][string];
    const others = Object.entries(mapping.columns).filter(
      ([one, old]) => one !== key && (old !== meaning || REPEATABLE.includes(meaning)),
    );
    onMapping({ ...mapping, columns: { ...Object.fromEntries(others), [key]: meaning } });
  };
  const value = mapping.columns[key] ?? field ?? (isNeeded && by !== "mapping" ? "" : "ignore");
  return h(
    "select",
    { id: `column-${key}`, value, onchange },
    h("option", { value: "", disabled: true }, t.choose),
    options.map(([one, text]) => h("option", { value: one }, text)),
  );
}

function valueList(id: "debitValues" | "finalValues", mapping: ColumnMapping, onMapping: OnMapping): Child {
  const onchange = (event: Event) => {
    const values = (event.target as HTMLInputElement).value.split(",").map((value) => value.trim());
    onMapping({ ...mapping, [id]: values.filter(Boolean) });
  };
  return h(
    "div",
    { class: "field", key: id },
    h("label", { for: id }, t.bank[id]),
    h("input", { id, onchange, placeholder: mapping[id]?.join(", "), autocomplete: "off" }),
    quiet(t.bank.commas),
  );
}
