/** Components that the form for changing prices and the list of changes share. */

import type { ComponentChildren } from "preact";
import { t } from "../messages.ts";
import { button, faultText, field, fileField, form, notice, quiet } from "../shared/formControls.tsx";
import { drawScreen } from "../stepParts.tsx";
import { change, signIn, state } from "./changeState.ts";

/** Draws a screen. `unavailable` is the title of the notice that appears while its data cannot be loaded. */
export function drawPage(unavailable: string, screen: ComponentChildren): void {
  drawScreen(
    <a class="button link" href="/">
      {t.change.leave}
    </a>,
    <div role="status">{state.problem !== null && notice(unavailable, <p>{state.problem}</p>)}</div>,
    screen,
  );
}

export function signInScreen(heading: string, lead: string): ComponentChildren {
  const withSecret = (by: "password" | "code", label: string) =>
    form(() => void signIn(by), secretField(by, label), submit(t.change.signIn));
  const byCode = withSecret("code", t.code.label);
  return [
    title(heading),
    <p class="lead">{lead}</p>,
    state.rights?.hasPassword === true
      ? [
          withSecret("password", t.change.password),
          <details>
            <summary>{t.change.byCode}</summary>
            {byCode}
          </details>,
        ]
      : byCode,
  ];
}

/** Renders the end of a review: the fields for the key file and its passphrase, and the buttons. */
export function keyFields(isSite: boolean, onBack: () => void): ComponentChildren {
  return [
    <section>
      <h2>{t.change.signTitle}</h2>
      {quiet(isSite ? t.change.siteKey : t.change.keyText)}
    </section>,
    fileField("key-file", t.settled.keyFile, (keyFile) => change({ keyFile, fault: null })),
    secretField("passphrase", t.key.first),
    generalFault(),
    <p class="buttons">
      {submit(t.change.sign)}
      {button(t.back, onBack)}
    </p>,
  ];
}

export function title(text: string): ComponentChildren {
  return (
    <h1 tabindex={-1} key={text}>
      {text}
    </h1>
  );
}

export function generalFault(): ComponentChildren {
  const { fault } = state;
  return <div>{fault !== null && fault.field === undefined && faultText(fault.text)}</div>;
}

export function submit(text: string): ComponentChildren {
  const { isBusy } = state;
  return (
    <button type="submit" class="main" aria-disabled={isBusy ? "true" : undefined}>
      {isBusy ? t.busy : text}
    </button>
  );
}

function secretField(id: "password" | "code" | "passphrase", label: string): ComponentChildren {
  const { secrets, fault } = state;
  return field({
    ...{ id, label, value: secrets[id] ?? "", fault: fault?.field === id ? fault.text : null },
    ...(id === "code" ? { class: "code", maxlength: 32 } : { type: "password", maxlength: 256 }),
    autocomplete: id === "password" ? "current-password" : "off",
    onInput: (text) => change({ secrets: { ...secrets, [id]: text }, fault: null }),
  });
}
