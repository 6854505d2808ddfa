/** The screen that creates SEPA files for direct debits and payouts, and lists the earlier files. */

import type { ComponentChildren } from "preact";
import type { AccountsState } from "../../../web/accounts/accountsViews.ts";
import { button, quiet } from "../../shared/formControls.tsx";
import { download, review, save } from "../actions.ts";
import { confirmation, note, section, table, type, written } from "../components.tsx";
import { accountText, dayText, money, t } from "../messages.ts";
import { type OpenReview, reviewOf, state } from "../state.ts";

type Batch = AccountsState["batches"][number];

const ORDERS = ["debit", "payout"] as const;

export function sepa(accounts: AccountsState): ComponentChildren {
  const open = reviewOf("sepa");
  const { columns } = t.sepa;
  const rows = accounts.batches.map((batch) => [
    [t.sepa.orders[batch.order], note(batch.id)],
    dayText(batch.date),
    String(batch.count),
    money(batch.cents),
    batch.isCancelled ? t.sepa.cancelled : batchButtons(batch),
  ]);
  return [
    quiet(t.sepa.text),
    <p class="buttons">
      {ORDERS.map((order) => button(t.sepa.prepare[order], () => void review({ kind: "sepa", order })))}
    </p>,
    <div>{open !== null && preview(accounts, open)}</div>,
    rows.length > 0 &&
      section(
        t.sepa.files,
        table([columns.file, columns.date, [columns.count], [columns.amount], [columns.actions]], rows),
      ),
  ];
}

function preview(accounts: AccountsState, open: OpenReview<"sepa">): ComponentChildren {
  const { items, skipped, warnings } = open.preview;
  const { columns } = t.sepa;
  const rows = items.map(({ account, iban, date, cents }) => [
    [written(accountText(account)), open.change.order === "payout" && debtNote(accounts, account, cents)],
    iban,
    dayText(date),
    money(cents),
  ]);
  const total = money(items.reduce((sum, { cents }) => sum + cents, 0));
  const left = skipped.map(({ account, reason, why }) => [
    written(accountText(account)),
    t.sepa.reasons[reason] ?? <span lang="en">{why}</span>,
  ]);
  return [
    section(
      t.sepa.orders[open.change.order],
      items.length === 0
        ? quiet(t.sepa.nothing)
        : [
            table([columns.account, "IBAN", columns.date, [columns.amount]], rows, [t.total, "", "", total]),
            warnings.map((text) => (
              <p class="notice" lang="en">
                {text}
              </p>
            )),
            confirmation(accounts, open, t.sepa.create, async () => ({ done: [t.sepa.created] })),
          ],
    ),
    left.length > 0 && section(t.sepa.leftOut, table([columns.account, columns.reason], left)),
  ];
}

/** A credit from an advance may be used up by now, and paying it out then creates a debt. */
function debtNote({ accounts }: AccountsState, account: string, payoutCents: number): ComponentChildren {
  const cents = (accounts.find((one) => one.account === account)?.dueCents ?? 0) + payoutCents;
  return cents > 0 && note(t.sepa.owesAfter(money(cents)), "bad");
}

function batchButtons({ id }: Batch): ComponentChildren {
  const { cancelling } = state.typed;
  return [
    button(t.sepa.download, () => void download({ kind: "sepa", id }, t.downloaded), "link"),
    cancelling === id
      ? [
          note(t.sepa.cancelText, "bad"),
          button(t.sepa.reallyCancel, () => void save("sepa-cancel", { id }, t.sepa.wasCancelled), "link"),
        ]
      : button(t.sepa.cancel, () => type("cancelling", id), "link"),
  ];
}
