/** The sign-in screen of the accounts. On a site, it first shows tenants the way to their own page. */

import type { VNode } from "preact";
import type { AccountsState } from "../../../web/accounts/accountsViews.ts";
import { owner } from "../../frame/session.ts";
import type { Fault } from "../../shared/action.ts";
import { useTitle } from "../../shared/route.ts";
import { SignInForm } from "../../shared/signInForm.tsx";
import { inTurn, LOST, refusalOf } from "../jobs.ts";
import { t } from "../messages.ts";
import { refusalText } from "../refusalNotice.tsx";
import { signIn, signInByCode } from "../session.ts";

export function SignIn({ kind }: Pick<AccountsState, "kind">): VNode {
  const Heading = kind === "site" ? "h2" : "h1";
  useTitle(t.signIn.title[kind]);
  return (
    <main class="sign-in accounts">
      {kind === "site" && <ForTenants />}
      <Heading>{t.signIn.title[kind]}</Heading>
      {kind === "community" ? (
        <SignInForm
          id="code"
          label={t.community.signIn.label}
          hint={t.community.signIn.hint}
          autocomplete="off"
          submitText={t.signIn.enter}
          onSignIn={enterCode}
        />
      ) : owner.value.hasPassword ? (
        <SignInForm id="password" label={t.signIn.password} submitText={t.signIn.enter} onSignIn={enter}>
          <p class="ways-out">
            <a href="#/start">{t.signIn.forgotten}</a>
          </p>
        </SignInForm>
      ) : (
        <p class="buttons">
          <a class="button main" href="#/start">
            {t.signIn.first}
          </a>
        </p>
      )}
    </main>
  );
}

function ForTenants(): VNode {
  return (
    <>
      <h1 tabindex={-1}>{t.signIn.site}</h1>
      <p class="buttons">
        <a class="button" href="/site">
          {t.signIn.tenant}
        </a>
      </p>
      {owner.value.right === "look" && (
        <p>
          <a class="aside" href="/site#/totals">
            {t.signIn.totals}
          </a>
        </p>
      )}
    </>
  );
}

function enter(password: string): Promise<Fault | null> {
  return inTurn(() => signIn(password)).then(
    () => null,
    (error) => ({ text: refusalText(refusalOf(error).code) }),
  );
}

function enterCode(code: string): Promise<Fault | null> {
  return inTurn(() => signInByCode(code)).then(
    () => null,
    (error) => ({ text: refusalOf(error).code === LOST ? refusalText(LOST) : t.community.signIn.wrong }),
  );
}
