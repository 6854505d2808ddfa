/** The My data screen. It shows the privacy settings first, and then the data that is always shared. */
import { type Child, h } from "../../shared/dom.ts";
import { button, faultText, form, quiet } from "../../shared/formControls.ts";
import { columns, head, lead, row, section, submitButton, table, typedField } from "../components.ts";
import { laterTexts } from "../laterTexts.ts";
import type { LastEvent } from "../live.ts";
import { age, isolateName, t } from "../messages.ts";
import { switchRow } from "../switchRow.ts";
import { change, perform, rights, view } from "../view.ts";
import { recordSections } from "./records.ts";
import { surplusConsent } from "./surplusConsent.ts";

export function data(status: LastEvent | null): Child {
  const isOwner = rights.right === "change";
  const signInButton = isOwner
    ? button(laterTexts.data.signOut, () => void perform("sign-out"))
    : h(
        "a",
        { class: "button main", href: "#/sign-in" },
        rights.hasPassword ? laterTexts.data.signIn : t.door.choose,
      );
  const shared = laterTexts.data.shared.map(([who = "", what = ""]) =>
    h("li", {}, h("div", {}, h("b", {}, who), quiet(what))),
  );
  return [
    head("data"),
    lead(laterTexts.data.lead),
    h("div", {}, view.fault !== null && faultText(view.fault)),
    columns(
      [
        section(
          laterTexts.data.yours,
          h("ul", { class: "rows" }, toggle("isOpen"), toggle("keepsProfile")),
          signInButton,
        ),
        status?.home?.surplus !== undefined && surplusConsent(status.home.surplus),
        isOwner && status?.home?.keepsRecords === true && recordSections(status),
        isOwner && programs(),
      ],
      [
        section(laterTexts.data.must, h("ul", { class: "rows" }, shared), quiet(laterTexts.data.mustText)),
        isOwner && status !== null && recentAccess(status),
      ],
    ),
  ];
}

function toggle(choice: "isOpen" | "keepsProfile"): Child {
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

function programs(): Child {
  const name = (view.typed.program ?? "").trim();
  const keys = rights.keys.map((key) =>
    h(
      "li",
      {},
      h("div", {}, isolateName(key.name), h("small", {}, laterTexts.data.rights[key.right])),
      button(laterTexts.data.remove, () => void perform("keys/remove", { name: key.name })),
    ),
  );
  return section(
    laterTexts.data.programs,
    quiet(laterTexts.data.programsText),
    h("ul", { class: "rows" }, keys),
    h(
      "div",
      { role: "status" },
      view.newKey !== null && [h("code", {}, view.newKey), quiet(laterTexts.data.once)],
    ),
    form(
      () => (name === "" ? change({ fault: laterTexts.data.nameless }) : void perform("keys", { name })),
      typedField({ id: "program", label: laterTexts.data.program, maxlength: 60 }),
      submitButton(laterTexts.data.make),
    ),
  );
}

function recentAccess({ nowMs, seconds }: LastEvent): Child {
  const rows = rights.visits.map(({ as, name, address, atMs }) =>
    row(
      [as === "key" ? isolateName(name ?? "") : laterTexts.data.visitors[as], h("small", {}, address)],
      age((nowMs - atMs) / 1_000 + seconds),
    ),
  );
  return section(laterTexts.data.looked, table([], rows));
}
