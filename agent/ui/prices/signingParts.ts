/** Components that the form for changing prices and the list of changes share. */

import { t } from "../messages.ts";
import { type Child, h } from "../shared/dom.ts";
import { button, faultText, field, fileField, form, notice, quiet } from "../shared/formControls.ts";
import { drawScreen } from "../stepParts.ts";
import { change, signIn, state } from "./changeState.ts";

/** Draws a screen. `unavailable` is the title of the notice that appears while its data cannot be loaded. */
export function drawPage(unavailable: string, screen: Child): void {
  drawScreen(
    h("a", { class: "button link", href: "/" }, t.change.leave),
    h("div", { role: "status" }, state.problem !== null && notice(unavailable, h("p", {}, state.problem))),
    screen,
  );
}

export function signInScreen(heading: string, lead: string): Child {
  const withSecret = (by: "password" | "code", label: string) =>
    form(() => void signIn(by), secretField(by, label), submit(t.change.signIn));
  const byCode = withSecret("code", t.code.label);
  return [
    title(heading),
    h("p", { class: "lead" }, lead),
    state.rights?.hasPassword === true
      ? [
          withSecret("password", t.change.password),
          h("details", {}, h("summary", {}, t.change.byCode), byCode),
        ]
      : byCode,
  ];
}

/** Renders the end of a review: the fields for the key file and its passphrase, and the buttons. */
export function keyFields(isSite: boolean, onBack: () => void): Child {
  return [
    h("section", {}, h("h2", {}, t.change.signTitle), quiet(isSite ? t.change.siteKey : t.change.keyText)),
    fileField("key-file", t.settled.keyFile, (keyFile) => change({ keyFile, fault: null })),
    secretField("passphrase", t.key.first),
    generalFault(),
    h("p", { class: "buttons" }, submit(t.change.sign), button(t.back, onBack)),
  ];
}

export function title(text: string): Child {
  return h("h1", { tabindex: "-1", key: text }, text);
}

export function generalFault(): Child {
  const { fault } = state;
  return h("div", {}, fault !== null && fault.field === undefined && faultText(fault.text));
}

export function submit(text: string): Child {
  const { isBusy } = state;
  return h(
    "button",
    { type: "submit", class: "main", "aria-disabled": isBusy && "true" },
    isBusy ? t.busy : text,
  );
}

function secretField(id: "password" | "code" | "passphrase", label: string): Child {
  const { secrets, fault } = state;
  return field({
    ...{ id, label, value: secrets[id] ?? "", fault: fault?.field === id ? fault.text : null },
    ...(id === "code" ? { class: "code", maxlength: 32 } : { type: "password", maxlength: 256 }),
    autocomplete: id === "password" ? "current-password" : "off",
    onInput: (text) => change({ secrets: { ...secrets, [id]: text }, fault: null }),
  });
}
