/** The Payments screens: the import of a bank file, a single payment, and the SEPA files. */

import type { ComponentChildren } from "preact";
import type { AccountsState } from "../../../web/accounts/accountsViews.ts";
import { form, quiet } from "../../shared/formControls.tsx";
import { review } from "../actions.ts";
import { accountOptions, confirmation, fields, input, select, submit } from "../components.tsx";
import { accountText, dayText, money, t } from "../messages.ts";
import { reviewOf, state } from "../state.ts";
import { bankImport } from "./bankImport.tsx";
import { sepa } from "./sepa.tsx";

const WAYS = { import: bankImport, single, sepa };

export function payments(accounts: AccountsState, [name = ""]: readonly string[]): ComponentChildren {
  const way = Object.hasOwn(WAYS, name) ? (name as keyof typeof WAYS) : "import";
  const links = Object.entries(t.payments.ways).map(([one, text]) => (
    <a href={`#/accounts/payments/${one}`} aria-current={one === way ? "true" : undefined}>
      {text}
    </a>
  ));
  return [
    <div class="head">
      <h1 tabindex={-1}>{t.tabs.payments}</h1>
      <nav class="segments" aria-label={t.tabs.payments}>
        {links}
      </nav>
    </div>,
    WAYS[way](accounts),
  ];
}

function single(accounts: AccountsState): ComponentChildren {
  const { account = "", amount = "", direction = "in", date = accounts.today } = state.typed;
  const open = reviewOf("payment");
  const entry = form(
    () =>
      void review({ kind: "payment", account, amount, date, direction: direction === "in" ? "in" : "out" }),
    fields(
      select("account", t.payments.account, [["", t.choose], ...accountOptions(accounts)], ""),
      select("direction", t.payments.direction, Object.entries(t.payments.directions), direction),
    ),
    fields(
      input({ id: "amount", label: t.payments.amount, inputmode: "decimal" }),
      input({ id: "date", label: t.payments.date, hint: t.payments.dateHint, type: "date" }, date),
    ),
    open === null && submit(t.payments.review),
  );
  if (open === null) return [quiet(t.payments.singleText), entry];
  const { cents, repeats } = open.preview;
  const summary = cents > 0 ? t.payments.received : t.payments.paidOut;
  return [
    quiet(t.payments.singleText),
    entry,
    <div class={repeats > 0 ? "notice bad" : "notice"}>
      <b>{summary(money(Math.abs(cents)), accountText(open.preview.account), dayText(open.preview.date))}</b>
      {repeats > 0 && <p>{t.payments.repeated}</p>}
    </div>,
    confirmation(accounts, open, t.payments.book(1), async () => ({ done: [t.payments.booked(1)] })),
  ];
}
