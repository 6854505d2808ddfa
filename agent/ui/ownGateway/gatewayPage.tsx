/** The page at `#/gateway`, on which the owner or the installer sets the clock, renames the home and prints the handover sheet. */

import type { ComponentChildren } from "preact";
import { displayNameOf, MAX_DISPLAY_NAME, shownName } from "../../core/membership/displayName.ts";
import type { GatewayView } from "../../web/gateway/gatewayView.ts";
import { bothTimes } from "../clockParts.ts";
import { t } from "../messages.ts";
import { button, faultText, field, form, notice, quiet } from "../shared/formControls.tsx";
import { drawScreen } from "../stepParts.tsx";
import { type Form, saveDetails, sendTime, signIn, start, state, type } from "./gatewayState.ts";
import { handoverSheet } from "./handoverSheet.tsx";

const MAX_CONTACT = 120;

/** Starts the page. */
export function openGateway(): void {
  document.title = `${t.own.title} · edso`;
  start(() => {
    const { view, problem } = state;
    drawScreen(
      <a class="button link" href="/">
        {t.change.leave}
      </a>,
      <div role="status">{problem !== null && notice(problem)}</div>,
      <h1 tabindex={-1}>{t.own.title}</h1>,
      view === "closed" ? signInPart() : view !== "opening" && parts(view),
    );
  });
}

function parts(view: GatewayView): ComponentChildren {
  const clock = form(
    () => void sendTime(),
    bothTimes(view.clock),
    quiet(t.clock.untilRestart),
    resultOf("clock", t.clock.done),
    submit("clock", t.clock.use),
  );
  return [
    <div>{!view.clock.isSet && notice(t.clock.unset, clock)}</div>,
    detailsForm(view),
    handoverSheet(view),
    view.clock.isSet && (
      <details open={state.result?.form === "clock"}>
        <summary>{t.clock.check}</summary>
        {clock}
      </details>
    ),
  ];
}

function detailsForm(view: GatewayView): ComponentChildren {
  const { displayName: name = view.displayName, contact = view.contact } = state.typed;
  const displayName = displayNameOf(name);
  const saveAndPrint = async () => (await saveDetails(view)) && print();
  return form(
    () => void saveDetails(view),
    field({
      ...{ id: "home", label: t.meters.name, value: name, maxlength: MAX_DISPLAY_NAME },
      hint: t.meters.nameSeen(shownName(view.name, { [view.name]: displayName ?? "" })),
      fault: displayName === null ? t.own.nameInvalid : null,
      onInput: (text) => type("displayName", text),
    }),
    field({
      ...{
        id: "contact",
        label: t.own.contact,
        hint: t.own.contactHint,
        value: contact,
        maxlength: MAX_CONTACT,
      },
      onInput: (text) => type("contact", text),
    }),
    resultOf("details", t.own.saved),
    <p class="buttons">
      {button(t.own.print, () => void saveAndPrint(), "main")}
      {submit("details", t.own.save, "plain")}
    </p>,
  );
}

function signInPart(): ComponentChildren {
  const withSecret = (by: "password" | "code", label: string) =>
    form(
      () => void (state.typed[by] && signIn(by)),
      field({
        ...{ id: by, label, value: state.typed[by] ?? "", onInput: (text) => type(by, text) },
        ...(by === "code" ? { class: "code", maxlength: 32 } : { type: "password", maxlength: 256 }),
        autocomplete: by === "code" ? "off" : "current-password",
      }),
      resultOf(by, ""),
      submit(by, t.change.signIn),
    );
  return [
    withSecret("password", t.change.password),
    <details>
      <summary>{t.change.byCode}</summary>
      {withSecret("code", t.code.label)}
    </details>,
  ];
}

function resultOf(name: Form, success: string): ComponentChildren {
  const result = state.result?.form === name ? state.result : null;
  if (result?.fault) return <div>{faultText(result.fault)}</div>;
  return <div role="status">{result !== null && success !== "" && <p class="right">{success}</p>}</div>;
}

function submit(name: Form, text: string, kind: "main" | "plain" = "main"): ComponentChildren {
  const isBusy = state.busy === name;
  return (
    <button type="submit" class={kind} aria-disabled={isBusy ? "true" : undefined}>
      {isBusy ? t.busy : text}
    </button>
  );
}
