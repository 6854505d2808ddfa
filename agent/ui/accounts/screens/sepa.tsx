/** The screen that creates SEPA files for direct debits and payouts, and lists the earlier files. */

import type { VNode } from "preact";
import { useContext, useState } from "preact/hooks";
import type { AccountsState, Previews } from "../../../web/accounts/accountsViews.ts";
import { Button } from "../../shared/form.tsx";
import { type Column, Table } from "../../shared/table.tsx";
import { Actions, type OpenReview } from "../actions.ts";
import { type AccountsProps, accountColumn, Noted, numberColumn } from "../components.tsx";
import { Confirmation } from "../forms.tsx";
import { accountText, dayText, money, t } from "../messages.ts";
import { Warnings } from "../warnings.tsx";
import { PayeeNote } from "./payee.tsx";

type Batch = AccountsState["batches"][number];
type Item = Previews["sepa"]["items"][number];

const ORDERS = ["debit", "payout"] as const;

export function Sepa({ accounts }: AccountsProps): VNode {
  const actions = useContext(Actions);
  const open = actions.reviewOf("sepa");
  const headings = t.sepa.columns;
  const columns: readonly Column<Batch>[] = [
    { heading: headings.file, cell: ({ id, order }) => <Noted note={id}>{t.sepa.orders[order]}</Noted> },
    { heading: headings.date, cell: ({ date }) => dayText(date) },
    numberColumn(headings.count, ({ count }) => String(count)),
    numberColumn(headings.amount, ({ cents }) => money(cents)),
    numberColumn(headings.actions, (one) => (one.isCancelled ? t.sepa.cancelled : <BatchButtons {...one} />)),
  ];
  return (
    <>
      <p class="quiet">{t.sepa.text}</p>
      <p class="buttons">
        {ORDERS.map((order) => (
          <Button onClick={() => actions.review({ kind: "sepa", order })}>{t.sepa.prepare[order]}</Button>
        ))}
      </p>
      <div>
        {open && <Preview accounts={accounts} open={open} />}
        {open && open.preview.skipped.length > 0 && <LeftOut {...open.preview} />}
        {open?.preview.hasReturns && (
          <p class="buttons">
            <Button onClick={() => actions.review({ ...open.change, retry: true })}>{t.sepa.retry}</Button>
          </p>
        )}
      </div>
      {accounts.batches.length > 0 && (
        <section>
          <h2>{t.sepa.files}</h2>
          <Table isList columns={columns} rows={accounts.batches} rowKey={({ id }) => id} />
        </section>
      )}
    </>
  );
}

function Preview({ accounts, open }: AccountsProps & { readonly open: OpenReview<"sepa"> }): VNode {
  const { items, warnings, changedIbans, payee } = open.preview;
  const total = money(items.reduce((sum, { cents }) => sum + cents, 0));
  const holder = (item: Item) => (
    <Noted note={open.change.order === "payout" && debtText(accounts, item)} isBad>
      <bdi>{accountText(item.account)}</bdi>
    </Noted>
  );
  const ibanOf = ({ account, holder: name, iban }: Item) => {
    const changed = changedIbans.find((one) => one.account === account);
    return (
      <Noted note={changed !== undefined && t.sepa.newIban(dayText(changed.day))} isBad>
        {iban}
        <br />
        <bdi>{name}</bdi>
      </Noted>
    );
  };
  const columns: readonly Column<Item>[] = [
    { heading: t.sepa.columns.account, cell: holder, foot: t.total },
    { heading: "IBAN", cell: ibanOf },
    { heading: t.sepa.columns.date, cell: ({ date }) => dayText(date) },
    numberColumn(t.sepa.columns.amount, ({ cents }) => money(cents), total),
  ];
  return (
    <section>
      <h2>{t.sepa.orders[open.change.order]}</h2>
      {items.length === 0 ? (
        <p class="quiet">{t.sepa.nothing}</p>
      ) : (
        <>
          <Table isList columns={columns} rows={items} />
          {payee && <PayeeNote {...payee} />}
          <Warnings texts={warnings} />
          <Confirmation open={open} text={t.sepa.create} done={t.sepa.created} />
        </>
      )}
    </section>
  );
}

function LeftOut({ skipped }: Previews["sepa"]): VNode {
  const columns: readonly Column<(typeof skipped)[number]>[] = [
    accountColumn(t.sepa.columns.account),
    {
      heading: t.sepa.columns.reason,
      cell: ({ reason, why }) => t.sepa.reasons[reason] ?? why,
    },
  ];
  return (
    <section>
      <h2>{t.sepa.leftOut}</h2>
      <Table isList columns={columns} rows={skipped} />
    </section>
  );
}

/** A credit from an advance may be used up by now, and paying it out then creates a debt. */
function debtText({ accounts }: AccountsState, payout: Item): string {
  const cents = (accounts.find(({ account }) => account === payout.account)?.dueCents ?? 0) + payout.cents;
  return cents > 0 ? t.sepa.owesAfter(money(cents)) : "";
}

function BatchButtons({ id }: Batch): VNode {
  const actions = useContext(Actions);
  const [isAsking, setAsking] = useState(false);
  const cancel = () => {
    actions.clear();
    if (isAsking) actions.save("sepa-cancel", { id }, t.sepa.wasCancelled);
    else setAsking(true);
  };
  return (
    <>
      <Button kind="link" onClick={() => actions.download({ kind: "sepa", id })}>
        {t.sepa.download}
      </Button>
      {isAsking && <small class="bad">{t.sepa.cancelText}</small>}
      <Button key={isAsking} kind="link" onClick={cancel}>
        {isAsking ? t.sepa.reallyCancel : t.sepa.cancel}
      </Button>
    </>
  );
}
