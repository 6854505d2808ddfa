/**
 * The site's sign-in screen. Tenants use their account number and tenant code, and the manager uses the
 * owner's password.
 */

import type { ComponentChildren } from "preact";
import { type Answer, act, askOwnerState, encryptForGateway } from "../gateway.ts";
import { errorText, siteMessages } from "./siteMessages.ts";

/** The state and callbacks that the sign-in screen needs. */
export type SignInOptions = {
  readonly hasPassword: boolean;
  /** True if visitors may see the building's totals. */
  readonly isOpen: boolean;
  redraw(screen: ComponentChildren): void;
  enter(): void;
};

export function siteSignIn(options: SignInOptions, isManager = false, trouble = ""): ComponentChildren {
  const { hasPassword, redraw, enter } = options;
  const field = (label: string, name: string, autocomplete: string, type = "text") => (
    <label>
      {label}
      <input name={name} type={type as "text"} autocomplete={autocomplete} required spellcheck={false} />
    </label>
  );
  const submit = async (event: Event) => {
    event.preventDefault();
    const answer = await signIn(new FormData(event.target as HTMLFormElement));
    if (answer.kind === "done") enter();
    else redraw(siteSignIn(options, isManager, errorText(answer)));
  };
  const ofManager = hasPassword
    ? field(siteMessages.password, "password", "current-password", "password")
    : [
        field(siteMessages.ownerCode, "code", "off"),
        field(siteMessages.newPassword, "password", "new-password", "password"),
      ];
  return (
    <form key={String(isManager)} onSubmit={submit}>
      <h1>{isManager ? siteMessages.managerDoor : siteMessages.tenantDoor}</h1>
      {isManager
        ? ofManager
        : [field(siteMessages.account, "account", "username"), field(siteMessages.code, "password", "off")]}
      <button type="submit">{siteMessages.signIn}</button>
      <button type="button" class="plain" onClick={() => redraw(siteSignIn(options, !isManager))}>
        {isManager ? siteMessages.asTenant : siteMessages.asManager}
      </button>
      {options.isOpen && <a href="#/totals">{siteMessages.totals}</a>}
      {trouble !== "" && (
        <p class="notice" role="alert">
          {trouble}
        </p>
      )}
    </form>
  );
}

/**
 * Submits the form. It fetches the encryption key first, because the web server may have restarted since the
 * form was rendered.
 */
async function signIn(form: FormData): Promise<Answer<unknown>> {
  const state = await askOwnerState();
  if (state.kind !== "done") return state;
  const password = await encryptForGateway(String(form.get("password")), state.value.wordKey);
  if (form.has("account")) return act("site/sign-in", { account: form.get("account"), password });
  return form.has("code")
    ? act("owner/claim", { code: form.get("code"), password, isOpen: false })
    : act("owner/sign-in", { password });
}
