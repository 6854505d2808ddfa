/** The import of a bank file: how its columns were understood, what happens to each row, and the questions. */

import type { ComponentChildren } from "preact";
import { type ImportRow, ROWS_PER_PAGE, type RowGroup } from "../../../app/billing/accountingViews.ts";
import type { StatementColumn } from "../../../app/billing/bank/statement.ts";
import type { ColumnMapping } from "../../../config/stored/bankImportsFile.ts";
import type { ChangeRequest } from "../../../web/accounts/accountsRequests.ts";
import type { AccountsState } from "../../../web/accounts/accountsViews.ts";
import { button, fileField, quiet } from "../../shared/formControls.tsx";
import { review } from "../actions.ts";
import {
  accountOptions,
  confirmation,
  fields,
  figures,
  note,
  section,
  table,
  written,
} from "../components.tsx";
import { accountText, dayText, money, t } from "../messages.ts";
import { change, type OpenReview, reviewOf, state, UNTOUCHED } from "../state.ts";
import { columnForm } from "./bankColumns.tsx";

type Request = Extract<ChangeRequest, { kind: "import" }>;

const FIRST: Request = { kind: "import", upload: "", answers: {} };
const GROUPS: readonly RowGroup[] = ["questions", "book", "recorded", "skipped"];
const SKIP = "skip";

/** The user's latest choices about the selected file. The review lags behind them while it is being updated. */
let request = FIRST;
/** The columns of the last review, for a mapping that the gateway refuses without listing them. */
let knownColumns: readonly StatementColumn[] = [];

export function bankImport(accounts: AccountsState): ComponentChildren {
  const open = reviewOf("import");
  const { columns: refused } = state.refusal?.detail ?? {};
  knownColumns = open?.preview.columns ?? (Array.isArray(refused) ? refused : knownColumns);
  const onFile = (file: File | null) => {
    [request, knownColumns] = [FIRST, []];
    change({ ...UNTOUCHED, file });
    if (file !== null) void review(request);
  };
  const onMapping = (mapping: ColumnMapping) => choose({ mapping, answers: {}, pages: {} });
  const mapping = request.mapping ?? open?.preview.mapping ?? { columns: {} };
  return [
    quiet(t.bank.text),
    // The key empties the field after an import, so that the same file can be selected again.
    <div key={state.done.length}>{fields(fileField("statement", t.bank.file, onFile))}</div>,
    <div>
      {state.file !== null &&
        (knownColumns.length > 0 || state.refusal?.code === "TABLE_INVALID") &&
        columnForm(knownColumns, mapping, open === null, onMapping)}
    </div>,
    open !== null && preview(accounts, open),
  ];
}

function choose(part: Partial<Request>): void {
  request = { ...request, ...part };
  void review(() => request);
}

function preview(accounts: AccountsState, open: OpenReview<"import">): ComponentChildren {
  const { format, isBalanceChecked, bookings, inCents, outCents, unanswered, groups } = open.preview;
  const after = async () => ({ done: [t.payments.booked(bookings)] });
  return [
    quiet(`${t.bank.format(format.toUpperCase())}${isBalanceChecked ? ` ${t.bank.balanceChecked}` : ""}`),
    open.preview.guessedEncoding !== null && quiet(t.columns.encoding(open.preview.guessedEncoding)),
    figures(
      [t.bank.moneyIn, money(inCents)],
      [t.bank.moneyOut, money(outCents)],
      [t.bank.unanswered, String(unanswered)],
    ),
    GROUPS.map((name) => groups[name].count > 0 && group(accounts, open, name)),
    unanswered > 0 && <p class="notice">{t.bank.notBooked(unanswered)}</p>,
    bookings === 0 ? (
      <p class="notice">{t.bank.nothing}</p>
    ) : (
      confirmation(accounts, open, t.payments.book(bookings), after)
    ),
  ];
}

function group(accounts: AccountsState, open: OpenReview<"import">, name: RowGroup): ComponentChildren {
  const { count, page, rows } = open.preview.groups[name];
  const { columns } = t.bank;
  const cells = rows.map((row) => [
    [written(row.payer) || t.line(row.line), note(written(row.reference))],
    row.date === null ? "–" : dayText(row.date),
    row.cents === null ? "–" : money(row.cents),
    outcome(accounts, row, name),
  ]);
  const turn = (to: number) => () => choose({ pages: { ...request.pages, [name]: to } });
  const first = page * ROWS_PER_PAGE;
  return section(
    t.bank.groups[name](count),
    table([columns.payer, columns.date, [columns.amount], columns.account], cells),
    count > ROWS_PER_PAGE && (
      <p class="buttons">
        {t.bank.rows(first + 1, first + rows.length, count)}
        {page > 0 && button(t.bank.previous, turn(page - 1))}
        {first + rows.length < count && button(t.bank.next, turn(page + 1))}
      </p>
    ),
  );
}

function outcome(accounts: AccountsState, row: ImportRow, name: RowGroup): ComponentChildren {
  const { id, booking } = row;
  const isEdited = row.isAnswerable && (name === "questions" || state.typed[id] !== undefined);
  const edit = () => change({ typed: { ...state.typed, [id]: "" } });
  const texts = [
    row.reason !== null && t.bank.reasons[row.reason],
    booking !== null &&
      booking.kind !== "payment" &&
      t.bank.kinds[booking.kind](money(Math.abs(booking.cents))),
    booking !== null && booking.feeCents > 0 && t.bank.fee(money(booking.feeCents)),
  ];
  return [
    isEdited ? answerList(accounts, row) : row.account !== null && written(accountText(row.account)),
    note([
      texts.filter(Boolean).join(" "),
      row.note !== "" && [" (", written(row.note), ")"],
      " ",
      row.isAnswerable && !isEdited && button(t.bank.change, edit, "link"),
    ]),
  ];
}

function answerList(accounts: AccountsState, row: ImportRow): ComponentChildren {
  const option = ([value, text]: readonly [string, string]) => <option value={value}>{text}</option>;
  const all = accountOptions(accounts);
  const suggested = all.filter(([account]) => row.candidates.includes(account));
  const value = request.answers[row.id] ?? (row.kind === "question" ? "" : (row.account ?? SKIP));
  const onChange = (event: Event) =>
    choose({ answers: { ...request.answers, [row.id]: (event.target as HTMLSelectElement).value } });
  const id = `answer-${row.id}`;
  return [
    <label class="unseen" for={id}>
      {t.bank.answer(row.payer || t.line(row.line))}
    </label>,
    <select id={id} key={id} value={value} onChange={onChange}>
      <option value="" disabled>
        {t.choose}
      </option>
      {suggested.map(option)}
      {option([SKIP, t.bank.skip])}
      <optgroup label={t.bank.others}>{all.filter((one) => !suggested.includes(one)).map(option)}</optgroup>
    </select>,
  ];
}
