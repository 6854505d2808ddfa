/** The page at `#/gateway`, on which the owner or the installer sets the clock, renames the home and prints the handover sheet. */
import { displayNameOf, MAX_DISPLAY_NAME, shownName } from "../../core/membership/displayName.ts";
import type { GatewayView } from "../../web/gateway/gatewayView.ts";
import { bothTimes } from "../clockParts.ts";
import { t } from "../messages.ts";
import { type Child, h } from "../shared/dom.ts";
import { button, faultText, field, form, notice, quiet } from "../shared/formControls.ts";
import { drawScreen } from "../stepParts.ts";
import { type Form, saveDetails, sendTime, signIn, start, state, type } from "./gatewayState.ts";
import { handoverSheet } from "./handoverSheet.ts";

const MAX_CONTACT = 120;

/** Starts the page. */
export function openGateway(): void {
  document.title = `${t.own.title} · edso`;
  start(() => {
    const { view, problem } = state;
    drawScreen(
      h("a", { class: "button link", href: "/" }, t.change.leave),
      h("div", { role: "status" }, problem !== null && notice(problem)),
      h("h1", { tabindex: "-1" }, t.own.title),
      view === "closed" ? signInPart() : view !== "opening" && parts(view),
    );
  });
}

function parts(view: GatewayView): Child {
  const clock = form(
    () => void sendTime(),
    bothTimes(view.clock),
    quiet(t.clock.untilRestart),
    resultOf("clock", t.clock.done),
    submit("clock", t.clock.use),
  );
  return [
    h("div", {}, !view.clock.isSet && notice(t.clock.unset, clock)),
    detailsForm(view),
    handoverSheet(view),
    view.clock.isSet &&
      h("details", { open: state.result?.form === "clock" }, h("summary", {}, t.clock.check), clock),
  ];
}

function detailsForm(view: GatewayView): Child {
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
    h(
      "p",
      { class: "buttons" },
      button(t.own.print, () => void saveAndPrint(), "main"),
      submit("details", t.own.save, "plain"),
    ),
  );
}

function signInPart(): Child {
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
    h("details", {}, h("summary", {}, t.change.byCode), withSecret("code", t.code.label)),
  ];
}

function resultOf(name: Form, success: string): Child {
  const result = state.result?.form === name ? state.result : null;
  if (result?.fault) return h("div", {}, faultText(result.fault));
  return h(
    "div",
    { role: "status" },
    result !== null && success !== "" && h("p", { class: "right" }, success),
  );
}

function submit(name: Form, text: string, kind: "main" | "plain" = "main"): Child {
  const isBusy = state.busy === name;
  return h(
    "button",
    { type: "submit", class: kind, "aria-disabled": isBusy && "true" },
    isBusy ? t.busy : text,
  );
}
