/** The sign-in form. It also appears when a session has expired, and keeps the URL of the view. */
import { type Child, h } from "../../../../ui/shared/dom.ts";
import { field, form, quiet } from "../../../../ui/shared/formControls.ts";
import { t } from "../messages.ts";
import { signIn } from "../session.ts";
import { faultOf, state, type } from "../state.ts";

const MAX_TOKEN_CHARACTERS = 200;

export function signInScreen(hasExpired: boolean): Child {
  const token = state.typed.token ?? "";
  const isBusy = state.busy !== null;
  return [
    h("p", { class: "quiet" }, h("b", {}, "edso"), ` ${t.title}`),
    h("h1", { tabindex: "-1" }, t.signIn.title),
    hasExpired && h("p", { class: "notice", role: "alert" }, t.signIn.expired),
    quiet(t.signIn.lead),
    form(
      () => void signIn(token),
      field({
        id: "token",
        label: t.signIn.token,
        hint: t.signIn.hint,
        type: "password",
        autocomplete: "current-password",
        maxlength: MAX_TOKEN_CHARACTERS,
        value: token,
        fault: faultOf("sign-in"),
        onInput: (text) => type("token", text),
      }),
      h("button", { class: "main", "aria-disabled": isBusy && "true" }, isBusy ? t.busy : t.signIn.title),
    ),
  ];
}
