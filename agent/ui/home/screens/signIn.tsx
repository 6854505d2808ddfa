/** The screen that sets the password with the owner code, and the sign-in screen. */

import type { ComponentChildren } from "preact";
import { faultText, form } from "../../shared/formControls.tsx";
import { lead, submitButton, title, typedField } from "../components.tsx";
import { t } from "../messages.ts";
import { change, perform, rights, view } from "../view.ts";

const PASSWORD = { id: "password", type: "password", maxlength: 256 } as const;

/**
 * Renders the form that sets the password with the owner code.
 *
 * @param linked the owner code from the link, if it had one
 */
export function firstRun(linked: string): ComponentChildren {
  const { code = linked, password = "", again = "" } = view.typed;
  const claim = async () => {
    if (password !== again) change({ fault: t.door.differs });
    else if (await perform("claim", { code, isOpen: view.isOn }, password))
      location.replace(rights.isSite ? "#/accounts" : "#/compare");
  };
  const tick = <input type="checkbox" checked={view.isOn} onChange={() => change({ isOn: !view.isOn })} />;
  return form(
    () => void claim(),
    title(t.door.hello),
    lead(t.door.helloText),
    typedField(
      { id: "code", label: t.door.code, hint: t.door.codeHint, class: "code", autocomplete: "one-time-code" },
      linked,
    ),
    typedField({
      ...PASSWORD,
      label: t.door.password,
      hint: t.door.passwordHint,
      autocomplete: "new-password",
    }),
    typedField({ ...PASSWORD, id: "again", label: t.door.again, autocomplete: "new-password" }),
    <label class="tick">
      {tick}
      {t.door[rights.isSite ? "isOpenOnSite" : "isOpen"]}
    </label>,
    ending(t.door.choose),
  );
}

export function signIn(): ComponentChildren {
  const enter = async () => {
    const { password = "" } = view.typed;
    if (password !== "" && (await perform("sign-in", {}, password)) && location.hash === "#/sign-in")
      location.replace("#/data");
  };
  return form(
    () => void enter(),
    title(t.door.signIn),
    typedField({ ...PASSWORD, label: t.door.password, autocomplete: "current-password" }),
    ending(t.door.enter, <a href="#/start">{t.door.forgotten}</a>),
  );
}

function ending(action: string, link: ComponentChildren = null): ComponentChildren {
  return [
    <div>{view.fault !== null && faultText(view.fault)}</div>,
    submitButton(action),
    <p class="ways-out">
      {link}
      {rights.right !== null && <a href="#/now">{t.door.look}</a>}
      <a href="#code=">{t.door.installer}</a>
    </p>,
  ];
}
