/** The screens on which a site's manager records one move, or imports a list of moves. */

import type { ComponentChildren } from "preact";
import type { ColumnReport } from "../../../input/columnReport.ts";
import type { AccountsState } from "../../../web/accounts/accountsViews.ts";
import { choice, fileField, form, quiet } from "../../shared/formControls.tsx";
import { review } from "../actions.ts";
import {
  confirmation,
  fields,
  head,
  input,
  link,
  note,
  section,
  select,
  submit,
  table,
  type,
  written,
} from "../components.tsx";
import { accountText, dayText, kwh, money, t } from "../messages.ts";
import { change, type OpenReview, reviewOf, state } from "../state.ts";

const [NEW, VACANT] = ["new", "vacant"];
const ACCOUNT_DIGITS = 4;

export function moveForm(accounts: AccountsState): ComponentChildren {
  const {
    flat = "",
    who = NEW,
    day: on = accounts.today,
    name = "",
    address = "",
    register = "",
  } = state.typed;
  const { account = nextAccount(accounts) } = state.typed;
  const isNew = who === NEW;
  const move = {
    flat,
    on,
    register,
    to: isNew ? account : who,
    name: isNew ? name : "",
    address: isNew ? address : "",
  };
  const open = reviewOf("move");
  return [
    head(t.people.move, link("people", t.back, "button")),
    form(
      () => void review({ kind: "move", move }),
      tenancyFields(accounts, who, on),
      fields(
        isNew && [
          input({ id: "name", label: t.people.labels.name }),
          input({ id: "address", label: t.people.labels.address, hint: t.people.hints.address ?? "" }),
        ],
      ),
      fields(
        isNew && input({ id: "account", label: t.moves.account, hint: t.moves.accountHint }, account),
        input({ id: "register", label: t.moves.register, hint: t.moves.registerHint, inputmode: "decimal" }),
      ),
      open === null && submit(t.moves.review),
    ),
    open !== null && movesReview(accounts, open),
  ];
}

export function moveList(accounts: AccountsState): ComponentChildren {
  const open = reviewOf("moves");
  const plan = () => {
    const { dates } = state.typed;
    if (state.file !== null)
      void review({ kind: "moves", upload: "", ...((dates === "dmy" || dates === "mdy") && { dates }) });
  };
  const onFile = (file: File | null) => {
    change({ file, review: null });
    plan();
  };
  const onOrder = (order: string) => {
    type("dates", order);
    plan();
  };
  const { dates = "" } = state.typed;
  return [
    head(t.people.list, link("people", t.back, "button")),
    quiet(t.moves.listText),
    fields(
      fileField("list", t.moves.file, onFile),
      state.file !== null && choice("dates", t.dates.label, Object.entries(t.dates.orders), dates, onOrder),
    ),
    open !== null && movesReview(accounts, open),
  ];
}

function tenancyFields(accounts: AccountsState, who: string, on: string): ComponentChildren {
  const flats = accounts.flats.map(
    (one) =>
      [
        one.name,
        `${one.name} (${one.account === null ? t.moves.isVacant : accountText(one.account)})`,
      ] as const,
  );
  const known = accounts.accounts.map((one) => [one.account, accountText(one.account)] as const);
  return fields(
    select("flat", t.moves.flat, [["", t.choose], ...flats], ""),
    select("who", t.moves.who, [[NEW, t.moves.newTenant], [VACANT, t.moves.nobody], ...known], NEW),
    input({ id: "day", label: who === VACANT ? t.moves.firstVacantDay : t.moves.firstDay, type: "date" }, on),
  );
}

function nextAccount({ accounts }: AccountsState): string {
  const highest = Math.max(0, ...accounts.map(({ account }) => Number(account)));
  return String(highest + 1).padStart(ACCOUNT_DIGITS, "0");
}

function movesReview(accounts: AccountsState, open: OpenReview<"move" | "moves">): ComponentChildren {
  const { report, moves, details, backdated } = open.preview;
  const holder = (account: string, text: string) => (account === "house" ? t.moves.isVacant : written(text));
  const rows = moves.map(({ flat, from, before, account, name, address, registerWh }) => [
    flat,
    [dayText(from), registerWh !== null && note(kwh(registerWh, 3))],
    holder(before, accountText(before)),
    [holder(account, [account, name].filter(Boolean).join(" · ")), note(written(address))],
  ]);
  const { columns } = t.moves;
  const after = async () => ({ done: [moves.length > 0 ? t.moves.recorded(moves.length) : t.saved] });
  const toHouse = { account: "house", cents: backdated.reduce((left, { cents }) => left - cents, 0) };
  // Each amount is rounded, so a few cents may be left although the house's account does not change.
  const charges = Math.abs(toHouse.cents) > backdated.length / 2 ? [...backdated, toHouse] : backdated;
  return [
    report !== null && columnReport(report),
    section(
      t.moves.toRecord,
      moves.length > 0 && table([columns.flat, columns.from, columns.before, columns.after], rows),
      details.length > 0 && detailsTable(details),
      backdated.length > 0 && quiet(t.moves.backdated),
      charges.map(({ account, cents }) =>
        quiet((cents > 0 ? t.moves.charged : t.moves.credited)(accountText(account), money(Math.abs(cents)))),
      ),
      moves.length + details.length + backdated.length === 0
        ? quiet(t.moves.nothing)
        : confirmation(accounts, open, moves.length > 0 ? t.moves.record(moves.length) : t.save, after),
    ),
  ];
}

function detailsTable(details: OpenReview<"moves">["preview"]["details"]): ComponentChildren {
  return table(
    [t.people.columns.account, t.moves.newDetails],
    details.map(({ account, name, address }) => [
      written(accountText(account)),
      [written(name), note(written(address))],
    ]),
  );
}

function columnReport({ columns, guessedEncoding }: ColumnReport): ComponentChildren {
  const items = columns.map(({ heading, readAs }) => (
    <li>
      {written(heading)}
      {readAs === null ? note(t.columns.ignored, "bad") : note(t.moves.meanings[readAs] ?? readAs)}
    </li>
  ));
  return section(
    t.columns.title,
    <ul class="meanings">{items}</ul>,
    guessedEncoding !== null && quiet(t.columns.encoding(guessedEncoding)),
  );
}
