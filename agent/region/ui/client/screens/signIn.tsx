/** The sign-in form. It also appears when a session has expired, and keeps the URL of the view. */

import type { VNode } from "preact";
import { useTitle } from "../../../../ui/shared/route.ts";
import { SignInForm } from "../../../../ui/shared/signInForm.tsx";
import { t } from "../messages.ts";
import { signIn } from "../session.ts";

const MAX_TOKEN_CHARACTERS = 200;

export function SignInScreen({ hasExpired }: { readonly hasExpired: boolean }): VNode {
  useTitle(t.signIn.title);
  return (
    <>
      <p class="quiet">
        <b>edso</b> {t.title}
      </p>
      <h1 tabindex={-1}>{t.signIn.title}</h1>
      {hasExpired && (
        <p class="notice" role="alert">
          {t.signIn.expired}
        </p>
      )}
      <p class="quiet">{t.signIn.lead}</p>
      <SignInForm
        id="token"
        label={t.signIn.token}
        hint={t.signIn.hint}
        maxlength={MAX_TOKEN_CHARACTERS}
        emptyText={t.signIn.hint}
        submitText={t.signIn.title}
        onSignIn={signIn}
      />
    </>
  );
}
