/** The sign-in form. It also appears when a session has expired, and keeps the URL of the view. */

import type { ComponentChildren } from "preact";
import { field, form, quiet } from "../../../../ui/shared/formControls.tsx";
import { t } from "../messages.ts";
import { signIn } from "../session.ts";
import { faultOf, state, type } from "../state.ts";

const MAX_TOKEN_CHARACTERS = 200;

export function signInScreen(hasExpired: boolean): ComponentChildren {
  const token = state.typed.token ?? "";
  const isBusy = state.busy !== null;
  return [
    <p class="quiet">
      <b>edso</b>
      {` ${t.title}`}
    </p>,
    <h1 tabindex={-1}>{t.signIn.title}</h1>,
    hasExpired && (
      <p class="notice" role="alert">
        {t.signIn.expired}
      </p>
    ),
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
      <button class="main" aria-disabled={isBusy ? "true" : undefined}>
        {isBusy ? t.busy : t.signIn.title}
      </button>,
    ),
  ];
}
