/** The screens for a site's tenants or a street's households: their list, and each one's details. */

import type { ComponentChildren } from "preact";
import type { Recipient } from "../../../web/accounts/accountsRequests.ts";
import type { AccountState, AccountsState } from "../../../web/accounts/accountsViews.ts";
import { button, quiet } from "../../shared/formControls.tsx";
import { review, save } from "../actions.ts";
import {
  confirmation,
  detailsForm,
  fields,
  head,
  input,
  link,
  note,
  section,
  table,
  written,
} from "../components.tsx";
import { accountText, staysText, t } from "../messages.ts";
import { reviewOf, state } from "../state.ts";
import { moveForm, moveList } from "./moves.tsx";

/** The last characters of an IBAN tell accounts apart without showing it to everyone who sees the screen. */
const SHOWN_OF_IBAN = 4;

export function people(accounts: AccountsState, [name]: readonly string[]): ComponentChildren {
  const own = accounts.accounts.find(({ account }) => account === name);
  if (own !== undefined) return person(accounts, own);
  const isSite = accounts.kind === "site";
  if (isSite && name === "move") return moveForm(accounts);
  if (isSite && name === "list") return moveList(accounts);
  const vacant = accounts.flats.filter(({ account }) => account === null).map((flat) => flat.name);
  const { columns } = t.people;
  const rows = accounts.accounts.map((one) => [
    [link(`people/${one.account}`, written(accountText(one.account))), note(staysText(one))],
    written(one.recipient.address) || note(t.people.noAddress, "bad"),
    paymentText(one.recipient),
  ]);
  return [
    isSite
      ? head(
          t.people.title.site,
          link("people/move", t.people.move, "button main"),
          link("people/list", t.people.list, "button"),
        )
      : [head(t.people.title.street), quiet(t.people.joining)],
    vacant.length > 0 && quiet(t.people.vacant(vacant.join(", "))),
    rows.length > 0 && table([columns.account, columns.address, columns.payment], rows),
  ];
}

function paymentText({ iban, mandateId }: Recipient): ComponentChildren {
  return [
    mandateId === "" ? t.people.byTransfer : t.people.byDebit,
    iban !== "" && note(`IBAN …${iban.slice(-SHOWN_OF_IBAN)}`),
  ];
}

function person(accounts: AccountsState, own: AccountState): ComponentChildren {
  const { account, recipient } = own;
  const { labels, hints } = t.people;
  const entry = (id: keyof Recipient, type = "text") =>
    input({ id, type, label: labels[id], hint: hints[id] ?? "", maxlength: 254 }, recipient[id]);
  const asked = { kind: "recipient" as const, account, recipient: { ...recipient, ...state.typed } };
  return [
    head(accountText(account), link("people", t.back, "button")),
    quiet(staysText(own)),
    detailsForm(
      asked,
      fields(entry("name"), entry("email", "email")),
      fields(entry("address")),
      section(
        t.people.bank,
        quiet(t.people.bankText),
        fields(entry("iban"), entry("bic"), entry("holder")),
        fields(entry("mandateId"), entry("mandateDate", "date")),
      ),
    ),
    accounts.kind === "site"
      ? access(own)
      : own.stays.some(({ to }) => to === null) && moveOut(accounts, own),
  ];
}

function access({ account, code }: AccountState): ComponentChildren {
  return section(
    t.people.access,
    code !== null && (
      <p>
        {t.people.accessText(`${location.origin}/site`, account)} <b>{code}</b>
      </p>
    ),
    <p class="buttons">
      {button(t.people.newCode, () => void save("tenant-code", { account }, t.people.codeReplaced))}
      <a class="button" href={`/site#/${account}`}>
        {t.people.consumption}
      </a>
    </p>,
  );
}

function moveOut(accounts: AccountsState, { account }: AccountState): ComponentChildren {
  const open = reviewOf("move-out");
  return section(
    t.people.moveOut,
    quiet(t.people.moveOutText),
    open === null ? (
      <p class="buttons">
        {button(t.people.reviewMoveOut, () => void review({ kind: "move-out", account }))}
      </p>
    ) : (
      [
        <p class="notice bad">{t.people.moveOutWarning(accountText(account))}</p>,
        open.preview.hasOpenGaps && <p class="notice bad">{t.people.unsettledEnergy}</p>,
        open.preview.lowerTolerance && (
          <p class="notice">
            {t.people.lowerTolerance(open.preview.lowerTolerance.before, open.preview.lowerTolerance.after)}
          </p>
        ),
        confirmation(accounts, open, t.people.endMembership, async () => ({ done: [t.people.movedOut] })),
      ]
    ),
  );
}
