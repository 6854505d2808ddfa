/** The import of a bank file: how its columns were understood, what happens to each row, and the questions. */

import { type Signal, useSignal } from "@preact/signals";
import type { VNode } from "preact";
import { useContext, useRef } from "preact/hooks";
import { type ImportRow, ROWS_PER_PAGE, type RowGroup } from "../../../app/accounts/accountingViews.ts";
import type { StatementColumn } from "../../../app/accounts/bank/statement.ts";
import type { ColumnMapping } from "../../../config/stored/bankImportsFile.ts";
import type { ChangeRequest } from "../../../web/accounts/accountsRequests.ts";
import { FileField, Options } from "../../shared/fields.tsx";
import { Button } from "../../shared/form.tsx";
import { type Column, Table } from "../../shared/table.tsx";
import { Actions, type OpenReview } from "../actions.ts";
import { type AccountsProps, accountOptions, Figure, Noted, numberColumn } from "../components.tsx";
import { Confirmation } from "../forms.tsx";
import { accountText, dayText, money, t } from "../messages.ts";
import { BankColumns } from "./bankColumns.tsx";
import { EncodingChoice } from "./encodingChoice.tsx";

type Request = Extract<ChangeRequest, { kind: "import" }>;

/** The user's latest choices about the selected file. The review lags behind them while it is being updated. */
type Choices = AccountsProps & {
  readonly request: Request;
  /** The rows whose account the user wants to change. */
  readonly edited: Signal<readonly string[]>;
  choose(part: Partial<Request>): void;
};
type PreviewProps = Choices & { readonly open: OpenReview<"import"> };
type RowProps = Choices & { readonly row: ImportRow };

const FIRST: Request = { kind: "import", upload: "", answers: {} };
const GROUPS: readonly RowGroup[] = ["questions", "book", "recorded", "skipped"];
const SKIP = "skip";

export function BankImport({ accounts }: AccountsProps): VNode {
  // A new key empties the form after an import, so that the same file can be selected again.
  const imports = useSignal(0);
  return <ImportForm key={imports.value} accounts={accounts} onDone={() => imports.value++} />;
}

function ImportForm({ accounts, onDone }: AccountsProps & { onDone(): void }): VNode {
  const actions = useContext(Actions);
  const open = actions.reviewOf("import");
  const refusal = actions.refusal.value;
  const file = useSignal<File | null>(null);
  const request = useSignal(FIRST);
  const edited = useSignal<readonly string[]>([]);
  // The gateway can refuse a mapping without listing the columns, so those of the last review are kept.
  const columns = useRef<readonly StatementColumn[]>([]);
  const listed = open?.preview.columns ?? refusal?.detail.columns;
  if (Array.isArray(listed)) columns.current = listed;
  const choose = (part: Partial<Request>) => {
    request.value = { ...request.value, ...part };
    actions.review(() => request.value, file.value);
  };
  const onFile = (chosen: File | null) => {
    [file.value, request.value, edited.value, columns.current] = [chosen, FIRST, [], []];
    actions.clear();
    if (chosen !== null) choose({});
  };
  const mapping = request.value.mapping ?? open?.preview.mapping ?? { columns: {} };
  const onMapping = (next: ColumnMapping) => choose({ mapping: next, answers: {}, pages: {} });
  const choices = { accounts, request: request.value, edited, choose };
  return (
    <>
      <p class="quiet">{t.bank.text}</p>
      <div>
        <div class="fields">
          <FileField id="statement" label={t.bank.file} onChange={onFile} />
        </div>
      </div>
      <EncodingChoice
        guess={open?.preview.guessedEncoding ?? null}
        chosen={request.value.encoding}
        onChoose={(encoding) => choose({ encoding, answers: {}, pages: {} })}
      />
      <div>
        {file.value && (columns.current.length > 0 || refusal?.code === "TABLE_INVALID") && (
          <BankColumns columns={columns.current} mapping={mapping} isNeeded={!open} onMapping={onMapping} />
        )}
      </div>
      {file.value && open && <Preview {...choices} open={open} onDone={onDone} />}
    </>
  );
}

function Preview({ onDone, ...props }: PreviewProps & { onDone(): void }): VNode {
  const { preview } = props.open;
  const { format, isBalanceChecked, bookings, unanswered, groups } = preview;
  const texts =
    bookings === 0
      ? { text: t.rows.keep, done: t.rows.kept }
      : { text: t.payments.book(bookings), done: t.payments.booked(bookings) };
  return (
    <>
      <p class="quiet">
        {t.bank.format(format.toUpperCase())}
        {isBalanceChecked && ` ${t.bank.balanceChecked}`}
      </p>
      {preview.warnings.map((warning) => (
        <p class="notice">{warning}</p>
      ))}
      <dl class="figures">
        <Figure name={t.bank.moneyIn} value={money(preview.inCents)} />
        <Figure name={t.bank.moneyOut} value={money(preview.outCents)} />
        <Figure name={t.bank.unanswered} value={String(unanswered)} />
      </dl>
      {GROUPS.map((name) => groups[name].count > 0 && <Group key={name} {...props} name={name} />)}
      {unanswered > 0 && <p class="notice">{t.bank.notBooked(unanswered)}</p>}
      {bookings === 0 && <p class="notice">{t.bank.nothing}</p>}
      {preview.isChange && <Confirmation open={props.open} {...texts} onDone={onDone} />}
    </>
  );
}

function Group({ open, name, ...choices }: PreviewProps & { readonly name: RowGroup }): VNode {
  const { count, page, rows } = open.preview.groups[name];
  const headings = t.bank.columns;
  const source = ({ payer, line, reference }: ImportRow) => (
    <Noted note={reference && <bdi>{reference}</bdi>}>{payer ? <bdi>{payer}</bdi> : t.line(line)}</Noted>
  );
  const columns: readonly Column<ImportRow>[] = [
    { heading: headings.payer, cell: source },
    { heading: headings.date, cell: ({ date }) => (date === null ? "–" : dayText(date)) },
    numberColumn(headings.amount, ({ cents }) => (cents === null ? "–" : money(cents))),
    { heading: headings.account, cell: (row) => <RowOutcome {...choices} row={row} group={name} /> },
  ];
  const turn = (to: number) => choices.choose({ pages: { ...choices.request.pages, [name]: to } });
  const first = page * ROWS_PER_PAGE;
  return (
    <section>
      <h2>{t.bank.groups[name](count)}</h2>
      <Table isList columns={columns} rows={rows} />
      {count > ROWS_PER_PAGE && (
        <p class="buttons">
          {t.bank.rows(first + 1, first + rows.length, count)}
          {page > 0 && <Button onClick={() => turn(page - 1)}>{t.bank.previous}</Button>}
          {first + rows.length < count && <Button onClick={() => turn(page + 1)}>{t.bank.next}</Button>}
        </p>
      )}
    </section>
  );
}

function RowOutcome({ group, ...props }: RowProps & { readonly group: RowGroup }): VNode {
  const { id, booking, reason, account, note, isAnswerable } = props.row;
  const { edited } = props;
  const isEdited = isAnswerable && (group === "questions" || edited.value.includes(id));
  const texts = [
    reason && t.bank.reasons[reason],
    booking && booking.kind !== "payment" && t.bank.kinds[booking.kind](money(Math.abs(booking.cents))),
    booking && booking.feeCents > 0 && t.bank.fee(money(booking.feeCents)),
  ];
  return (
    <>
      {isEdited ? <AnswerList key={id} {...props} /> : account !== null && <bdi>{accountText(account)}</bdi>}
      <small>
        {texts.filter(Boolean).join(" ")}
        {note !== "" && [" (", <bdi>{note}</bdi>, ")"]}{" "}
        {isAnswerable && !isEdited && (
          <Button kind="link" onClick={() => (edited.value = [...edited.value, id])}>
            {t.bank.change}
          </Button>
        )}
      </small>
    </>
  );
}

function AnswerList({ accounts, request: { answers }, choose, row }: RowProps): VNode {
  const all = accountOptions(accounts);
  const suggested = all.filter(([account]) => row.candidates.includes(account));
  const value = answers[row.id] ?? (row.kind === "question" ? "" : (row.account ?? SKIP));
  const answer = (account: string) => choose({ answers: { ...answers, [row.id]: account } });
  const id = `answer-${row.id}`;
  return (
    <>
      <label class="unseen" for={id}>
        {t.bank.answer(row.payer || t.line(row.line))}
      </label>
      <select id={id} value={value} onChange={(event) => answer(event.currentTarget.value)}>
        <option value="" disabled>
          {t.choose}
        </option>
        <Options options={[...suggested, [SKIP, t.bank.skip]]} />
        <optgroup label={t.bank.others}>
          <Options options={all.filter((one) => !suggested.includes(one))} />
        </optgroup>
      </select>
    </>
  );
}
