/** The screens that list the changes of the accounts, and that take back one of them or a payment. */

import type { VNode } from "preact";
import { useContext, useEffect, useState } from "preact/hooks";
import type { HistoryView } from "../../../api/printed/booksHistory.ts";
import { Select } from "../../shared/fields.tsx";
import { Button, LinkButton } from "../../shared/form.tsx";
import { type Column, Table } from "../../shared/table.tsx";
import { Actions, job, type OpenReview } from "../actions.ts";
import { accountOptions, Head, Noted, type ScreenProps } from "../components.tsx";
import { Confirmation, DetailsForm } from "../forms.tsx";
import { instantText, t } from "../messages.ts";
import { asSentence } from "../warnings.tsx";

type Entry = HistoryView["entries"][number];
type CorrectionProps = {
  readonly open: OpenReview<"undo" | "assign" | "cash" | "year-end" | "street-move">;
  readonly text: string;
  onDone(): unknown;
  onBack?(): void;
};

const PAGE_ENTRIES = 20;
/** Longer lists of details are folded away. */
const SHOWN_DETAILS = 4;
/** Precedes the number of an entry that has a single payment. */
const PAYMENT_ENTRY = "entry-";

export function History(): VNode {
  const actions = useContext(Actions);
  const [count, setCount] = useState(PAGE_ENTRIES);
  const [view, setView] = useState<HistoryView | null>(null);
  const load = async () => setView((await job<HistoryView>("history", { count })).result);
  useEffect(() => actions.run(load), [count]);
  return (
    <>
      <Head title={t.history.title} />
      <p class="quiet">{view?.entries.length === 0 ? t.history.none : t.history.text}</p>
      {view && view.entries.length > 0 && <Table isList columns={entryColumns()} rows={view.entries} />}
      {view?.hasMore && (
        <p class="buttons">
          <Button onClick={() => setCount(2 * count)}>{t.history.earlier}</Button>
        </p>
      )}
    </>
  );
}

/** The item is the number of an entry, or the id of a bill or a payment. A payment can also go to another account. */
export function Undo({ accounts, item }: ScreenProps): VNode {
  const target = item.replace(PAYMENT_ENTRY, "");
  const actions = useContext(Actions);
  const open = actions.reviewOf("undo");
  const [to, setTo] = useState("");
  useEffect(() => actions.review({ kind: "undo", target, ...(to !== "" && { to }) }), [to]);
  const onDone = () => location.replace("#/accounts/history");
  const options = [["", t.history.nobody] as const, ...accountOptions(accounts)];
  return (
    <>
      <Head title={t.history.undo}>
        <LinkButton href="#/accounts/history" text={t.history.title} />
      </Head>
      {!/^(bill-)?\d+$/.test(item) && (
        <Select id="to" label={t.history.moveTo} options={options} value={to} onChange={setTo} />
      )}
      {open && <CorrectionReview open={open} text={t.history.undo} onDone={onDone} />}
    </>
  );
}

/** Shows what a correction does, and asks for the signature or the password that it needs. */
export function CorrectionReview({ open, text, onDone, onBack }: CorrectionProps): VNode {
  return (
    <section>
      <Lines lines={open.preview} isWhole />
      {open.needsPassword ? (
        <DetailsForm asked={open.change} hint={t.history.password} onDone={onDone} />
      ) : (
        <Confirmation open={open} text={text} done={t.saved} onDone={onDone} />
      )}
      {onBack && (
        <p class="buttons">
          <Button onClick={onBack}>{t.rows.back}</Button>
        </p>
      )}
    </section>
  );
}

function entryColumns(): readonly Column<Entry>[] {
  const { columns, undoes, undoneBy } = t.history;
  const change = (entry: Entry) => (
    <>
      <Noted
        note={[entry.undoes && undoes(entry.undoes), entry.undoneBy && undoneBy(entry.undoneBy)]
          .filter(Boolean)
          .join(" · ")}
      >
        <bdi>{`${entry.number} · ${entry.what}`}</bdi>
      </Noted>
      <Lines lines={entry.details} />
    </>
  );
  const undo = ({ number, kind, details, canUndo }: Entry) =>
    canUndo && (
      <a
        href={`#/accounts/undo/${kind === "payments" && details.length === 1 ? PAYMENT_ENTRY : ""}${number}`}
        aria-label={`${t.history.undo} ${number}`}
      >
        {t.history.undo}
      </a>
    );
  return [
    { heading: columns.change, cell: change },
    { heading: columns.time, cell: ({ at }) => instantText(at) },
    { heading: t.history.undo, cell: undo },
  ];
}

function Lines({ lines, isWhole }: { readonly lines: readonly string[]; readonly isWhole?: true }): VNode {
  const shown = lines.map((line) => (
    <div class="point">
      <bdi>{asSentence(line)}</bdi>
    </div>
  ));
  return isWhole || lines.length <= SHOWN_DETAILS ? (
    <div>{shown}</div>
  ) : (
    <details>
      <summary>{t.history.details(lines.length)}</summary>
      {shown}
    </details>
  );
}
