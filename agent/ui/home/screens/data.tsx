/** The My data screen. It shows the privacy settings first, and then the data that is always shared. */

import type { ComponentChildren } from "preact";
import { isolateName } from "../../shared/format.ts";
import { button, faultText, form, quiet } from "../../shared/formControls.tsx";
import { columns, head, lead, row, section, submitButton, table, typedField } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import type { LastEvent } from "../live.ts";
import { age, t } from "../messages.ts";
import { switchRow } from "../switchRow.tsx";
import { change, perform, rights, view } from "../view.ts";
import { recordSections } from "./records.tsx";
import { surplusConsent } from "./surplusConsent.tsx";

export function data(status: LastEvent | null): ComponentChildren {
  const isOwner = rights.right === "change";
  const signInButton = isOwner ? (
    button(laterTexts.data.signOut, () => void perform("sign-out"))
  ) : (
    <a class="button main" href="#/sign-in">
      {rights.hasPassword ? laterTexts.data.signIn : t.door.choose}
    </a>
  );
  const shared = laterTexts.data.shared.map(([who = "", what = ""]) => (
    <li>
      <div>
        <b>{who}</b>
        {quiet(what)}
      </div>
    </li>
  ));
  return [
    head("data"),
    lead(laterTexts.data.lead),
    <div>{view.fault !== null && faultText(view.fault)}</div>,
    columns(
      [
        section(
          laterTexts.data.yours,
          <ul class="rows">
            {toggle("isOpen")}
            {toggle("keepsProfile")}
          </ul>,
          signInButton,
        ),
        status?.home?.surplus !== undefined && surplusConsent(status.home.surplus),
        isOwner && status?.home?.keepsRecords === true && recordSections(status),
        isOwner && programs(),
      ],
      [
        section(laterTexts.data.must, <ul class="rows">{shared}</ul>, quiet(laterTexts.data.mustText)),
        isOwner && status !== null && recentAccess(status),
      ],
    ),
  ];
}

function toggle(choice: "isOpen" | "keepsProfile"): ComponentChildren {
  const isOn = rights.choices?.[choice] === true;
  const open = rights.isSite ? "isOpenOnSite" : "isOpen";
  const texts =
    choice === "isOpen" ? { name: t.door[open], text: laterTexts.data[open] } : laterTexts.data[choice];
  return switchRow({
    id: choice,
    ...texts,
    isOn,
    toggle: () => void perform("choices", { [choice]: !isOn }),
  });
}

function programs(): ComponentChildren {
  const name = (view.typed.program ?? "").trim();
  const keys = rights.keys.map((key) => (
    <li>
      <div>
        {isolateName(key.name)}
        <small>{laterTexts.data.rights[key.right]}</small>
      </div>
      {button(laterTexts.data.remove, () => void perform("keys/remove", { name: key.name }))}
    </li>
  ));
  return section(
    laterTexts.data.programs,
    quiet(laterTexts.data.programsText),
    <ul class="rows">{keys}</ul>,
    <div role="status">
      {view.newKey !== null && [<code>{view.newKey}</code>, quiet(laterTexts.data.once)]}
    </div>,
    form(
      () => (name === "" ? change({ fault: laterTexts.data.nameless }) : void perform("keys", { name })),
      typedField({ id: "program", label: laterTexts.data.program, maxlength: 60 }),
      submitButton(laterTexts.data.make),
    ),
  );
}

function recentAccess({ nowMs, seconds }: LastEvent): ComponentChildren {
  const rows = rights.visits.map(({ as, name, address, atMs }) =>
    row(
      [as === "key" ? isolateName(name ?? "") : laterTexts.data.visitors[as], <small>{address}</small>],
      age((nowMs - atMs) / 1_000 + seconds),
    ),
  );
  return section(laterTexts.data.looked, table([], rows));
}
