/** The My data screen. It shows the privacy settings first, and then the data that is always shared. */
import { type Child, h } from "../../dom.ts";
import { button, faultText, form, quiet } from "../../formControls.ts";
import { columns, head, lead, row, section, submitButton, table, typedField } from "../components.ts";
import type { LastEvent } from "../live.ts";
import { age, isolateName, t } from "../messages.ts";
import { change, perform, rights, view } from "../view.ts";
import { recordSections } from "./records.ts";

export function data(status: LastEvent | null): Child {
  const isOwner = rights.right === "change";
  const signInButton = isOwner
    ? button(t.data.signOut, () => void perform("sign-out"))
    : h("a", { class: "button main", href: "#/sign-in" }, rights.hasPassword ? t.data.signIn : t.door.choose);
  const shared = t.data.shared.map(([who = "", what = ""]) =>
    h("li", {}, h("div", {}, h("b", {}, who), quiet(what))),
  );
  return [
    head("data"),
    lead(t.data.lead),
    h("div", {}, view.fault !== null && faultText(view.fault)),
    columns(
      [
        section(
          t.data.yours,
          h("ul", { class: "rows" }, toggle("isOpen"), toggle("keepsProfile")),
          signInButton,
        ),
        isOwner && status?.home?.keepsRecords === true && recordSections(status),
        isOwner && programs(),
      ],
      [
        section(t.data.must, h("ul", { class: "rows" }, shared), quiet(t.data.mustText)),
        isOwner && status !== null && recentAccess(status),
      ],
    ),
  ];
}

function toggle(choice: "isOpen" | "keepsProfile"): Child {
  const isOn = rights.choices?.[choice] === true;
  const onclick = () =>
    rights.right === "change" ? void perform("choices", { [choice]: !isOn }) : location.assign("#/sign-in");
  const { name, text } = t.data[choice === "isOpen" && rights.isSite ? "isOpenOnSite" : choice];
  return h(
    "li",
    {},
    h("div", {}, h("label", { for: choice }, h("b", {}, name)), quiet(text)),
    h("button", { id: choice, class: "switch", role: "switch", "aria-checked": String(isOn), onclick }),
  );
}

function programs(): Child {
  const name = (view.typed.program ?? "").trim();
  const keys = rights.keys.map((key) =>
    h(
      "li",
      {},
      h("div", {}, isolateName(key.name), h("small", {}, t.data.rights[key.right])),
      button(t.data.remove, () => void perform("keys/remove", { name: key.name })),
    ),
  );
  return section(
    t.data.programs,
    quiet(t.data.programsText),
    h("ul", { class: "rows" }, keys),
    h("div", { role: "status" }, view.newKey !== null && [h("code", {}, view.newKey), quiet(t.data.once)]),
    form(
      () => (name === "" ? change({ fault: t.data.nameless }) : void perform("keys", { name })),
      typedField({ id: "program", label: t.data.program, maxlength: 60 }),
      submitButton(t.data.make),
    ),
  );
}

function recentAccess({ nowMs, seconds }: LastEvent): Child {
  const rows = rights.visits.map(({ as, name, address, atMs }) =>
    row(
      [as === "key" ? isolateName(name ?? "") : t.data.visitors[as], h("small", {}, address)],
      age((nowMs - atMs) / 1_000 + seconds),
    ),
  );
  return section(t.data.looked, table([], rows));
}
