/** The screen of one account's bills and payments, with what is open and the form for an adjustment. */

import type { VNode } from "preact";
import { useContext, useEffect, useState } from "preact/hooks";
import type { AccountItemsView, OpenItem } from "../../../api/printed/books.ts";
import { Field, Select } from "../../shared/fields.tsx";
import { LinkButton } from "../../shared/form.tsx";
import { type Column, Table } from "../../shared/table.tsx";
import { Actions, job } from "../actions.ts";
import { Figure, Head, Noted, numberColumn, type ScreenProps } from "../components.tsx";
import { ChangeForm, DetailsForm, useChangeFields } from "../forms.tsx";
import { accountText, billNumber, dayText, money, t } from "../messages.ts";

type AdjustmentProps = { readonly account: string; onDone(): Promise<void> };

export function Items({ accounts, item: account }: ScreenProps): VNode {
  const actions = useContext(Actions);
  const [view, setView] = useState<AccountItemsView | null>(null);
  const load = async () => setView((await job<AccountItemsView>("items", { account })).result);
  useEffect(() => actions.run(load), [account]);
  return (
    <>
      <Head title={accountText(account)}>
        <LinkButton href={`#/accounts/people/${account}`} text={t.items.details} />
      </Head>
      {view && <Overview {...view} today={accounts.today} />}
      {view && <Adjustment account={account} onDone={load} />}
    </>
  );
}

function Overview({
  items,
  orders,
  adjustments,
  balanceCents,
  billedCents,
  today,
}: AccountItemsView & { readonly today: string }): VNode {
  const headings = t.items.columns;
  const isOverdue = ({ openCents, dueDate }: OpenItem) =>
    openCents > 0 && dueDate !== null && dueDate < today;
  const name = (item: OpenItem) => (
    <Noted note={noteOf(item, items, isOverdue(item))} isBad={isOverdue(item)}>
      {itemLabel(item)}{" "}
      {canUndo(item, items) && (
        <a href={`#/accounts/undo/${item.id}`}>
          {item.bill === null || item.isReversal ? t.history.undo : t.history.cancel}
        </a>
      )}
    </Noted>
  );
  const columns: readonly Column<OpenItem>[] = [
    { heading: headings.item, cell: name, foot: t.total },
    { heading: headings.date, cell: ({ date }) => dayText(date) },
    numberColumn(headings.amount, ({ cents }) => money(cents)),
    numberColumn(
      headings.open,
      ({ openCents }) => (openCents === 0 ? "–" : money(openCents)),
      money(balanceCents),
    ),
  ];
  const waiting = orders.filter(({ state }) => state === "waiting");
  return (
    <>
      <dl class="figures">
        <Figure
          name={billedCents < 0 ? t.balances.toPayOut : t.balances.toReceive}
          value={money(Math.abs(billedCents))}
        />
        <Figure name={t.items.notBilled} value={money(balanceCents - billedCents)} />
      </dl>
      {waiting.map(({ kind, cents, date }) => (
        <p class="notice">{t.items.waiting[kind](money(cents), dayText(date))}</p>
      ))}
      {adjustments.map(({ cents, text }) => (
        <p class="notice">
          {t.items.pending(money(cents))} <bdi>{text}</bdi>
        </p>
      ))}
      {items.length === 0 ? (
        <p class="quiet">{t.items.none}</p>
      ) : (
        <Table isList columns={columns} rows={items.toReversed()} />
      )}
    </>
  );
}

function Adjustment({ account, onDone }: AdjustmentProps): VNode {
  const actions = useContext(Actions);
  const open = actions.reviewOf("adjustment");
  const { values, bind, reset } = useChangeFields({
    way: "credit",
    supply: "purchase",
    amount: "",
    text: "",
    bill: "",
    firstDay: "",
    lastDay: "",
  });
  const { way, supply, ...typed } = values;
  const review = () =>
    actions.review({
      kind: "adjustment",
      account,
      ...typed,
      isCredit: way === "credit",
      isSale: supply === "sale",
    });
  const texts = t.items.adjust;
  const done = () => {
    reset();
    return onDone();
  };
  return (
    <section>
      <h2>{texts.title}</h2>
      <ChangeForm submitText={open === null && texts.review} onSubmit={review}>
        <div class="fields">
          <Select {...bind("way")} label={texts.way} options={Object.entries(texts.ways)} />
          <Field {...bind("amount")} label={texts.amount} inputmode="decimal" />
        </div>
        <div class="fields">
          <Select {...bind("supply")} label={texts.supply} options={Object.entries(texts.supplies)} />
          <Field {...bind("bill")} label={texts.bill} hint={texts.billHint} />
        </div>
        <div class="fields">
          <Field {...bind("firstDay")} label={texts.firstDay} hint={texts.daysHint} type="date" />
          <Field {...bind("lastDay")} label={texts.lastDay} type="date" />
        </div>
        <Field {...bind("text")} label={texts.text} />
      </ChangeForm>
      {open && <p class="notice">{texts.summary(money(open.preview.cents), open.preview.taxPercent)}</p>}
      {open && open.preview.repeats > 0 && <p class="notice bad">{texts.repeated}</p>}
      {open && <DetailsForm asked={open.change} hint={texts.password} onDone={done} />}
    </section>
  );
}

function canUndo({ id, kind, bill, cents, isReversal }: OpenItem, all: readonly OpenItem[]): boolean {
  if (bill !== null) return cents !== 0 || isReversal === true;
  const isInPair = (one: OpenItem) =>
    one.isReversal && one.bill === null && (one.id === id || one.clearedBy.some((other) => other.id === id));
  return ["payment", "bounced", "refund"].includes(kind) && !all.some(isInPair);
}

function itemLabel({ kind, bill, cents, isReversal }: OpenItem): string {
  const printed = bill === null ? "" : billNumber(bill);
  if (isReversal) return `${t.history.reversal} ${printed}`.trim();
  return `${t.items.kinds[kind === "refund" && cents < 0 ? "returned-payout" : kind]} ${printed}`.trim();
}

function noteOf(
  { bill, dueDate, openCents, isBilled, order, clearedBy }: OpenItem,
  all: readonly OpenItem[],
  isOverdue: boolean,
): string {
  if (bill !== null)
    return openCents > 0 && dueDate !== null
      ? t.balances.states[isOverdue ? "overdue" : "due"](dayText(dueDate))
      : "";
  const others = all.filter((other) => clearedBy.some(({ id }) => id === other.id));
  const notes = [
    order !== null && t.items.order(order.slice(order.indexOf("-") + 1)),
    others.length > 0 && t.items.against(others.map(itemLabel).join(", ")),
    openCents !== 0 && !isBilled && t.items.notBilled,
  ];
  return notes.filter(Boolean).join(" · ");
}
