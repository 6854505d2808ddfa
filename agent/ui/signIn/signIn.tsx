/** The sign-in screen of every page. It asks for the password, the setup code or a community's access code. */

import { effect } from "@preact/signals";
import type { VNode } from "preact";
import { secretsHolder } from "../adminKey/heldKey.ts";
import { mustChooseLogins, owner, refreshOwner, right } from "../frame/session.ts";
import { act, Secret } from "../gateway.ts";
import { Title } from "../home/components.tsx";
import { t } from "../home/messages.ts";
import { actAsOwner, faultOf } from "../home/owner.ts";
import type { Fault } from "../shared/action.ts";
import { LinkRow } from "../shared/form.tsx";
import { HelpLink } from "../shared/manualLinks.tsx";
import { useTitle } from "../shared/route.ts";
import { CODE_FIELD, SignInForm } from "../shared/signInForm.tsx";
import { translated } from "../shared/translated.ts";
import { showBackupCode } from "./recoveryCode.tsx";
import { de, en } from "./texts.ts";

const texts = translated({ en, de });

export function SignInPage({ guide }: { readonly guide: string }): VNode {
  useTitle(texts.enter);
  return (
    <main class="sign-in">
      <SignIn />
      <HelpLink guide={guide} />
    </main>
  );
}

/** `acceptsCode` is true on a page that the installer can open with the setup code. */
export function SignIn({ acceptsCode = false }: { readonly acceptsCode?: boolean }): VNode {
  const { isCommunity, isSite } = owner.value;
  return (
    <>
      <Title>{isSite ? texts.manager : texts.enter}</Title>
      {isSite && <LinkRow href="/site" text={texts.tenant} />}
      {isCommunity ? (
        <SignInForm
          {...texts.accessCode}
          id="code"
          autocomplete="off"
          submitText={texts.enter}
          onSignIn={byAccessCode}
        />
      ) : (
        <GatewayForms acceptsCode={acceptsCode} />
      )}
      {!isCommunity && <OtherLinks hasReset={owner.value.hasPassword} />}
    </>
  );
}

export function OtherLinks({ hasReset = false }: { readonly hasReset?: boolean }): VNode {
  const { isSite } = owner.value;
  const view = isSite ? <a href="/site#/totals">{texts.totals}</a> : <a href="#/now">{texts.look}</a>;
  return (
    <p class="ways-out">
      {hasReset && <a href="#/start">{texts.forgotten}</a>}
      {right.value !== null && view}
      {!isSite && <a href="#code=">{t.door.installer}</a>}
    </p>
  );
}

function GatewayForms({ acceptsCode }: { readonly acceptsCode: boolean }): VNode {
  const codeForm = acceptsCode && (
    <SignInForm
      {...CODE_FIELD}
      id="code"
      label={texts.setupCode}
      submitText={texts.enter}
      onSignIn={bySetupCode}
    />
  );
  if (!owner.value.hasPassword) return codeForm || <LinkRow kind="main" href="#/start" text={texts.start} />;
  return (
    <>
      <SignInForm id="password" label={texts.password} submitText={texts.enter} onSignIn={byPassword} />
      {codeForm && (
        <details>
          <summary>{texts.byCode}</summary>
          {codeForm}
        </details>
      )}
    </>
  );
}

async function byPassword(password: string): Promise<Fault | null> {
  const fault = faultOf(await actAsOwner("sign-in", { password: new Secret(password) }));
  if (fault !== null) return fault;
  // The accounts ask for the password before some changes.
  if (owner.value.isSite || owner.value.keepsAccounts) secretsHolder()({ password });
  if (location.hash === "#/sign-in") location.replace("#/data");

  // The logins go first, because whoever has root could read the new code.
  await loginQuestionLeft();

  // If this fails, Health says that the code is missing, and the next sign-in tries again.
  if (owner.value.needsBackupCode) await showBackupCode(password);
  return null;
}

/** Resolves when the owner has chosen or is signed out, and at once if the gateway does not ask. */
function loginQuestionLeft(): Promise<void> {
  return new Promise((resolve) => {
    effect(function (this: { dispose(): void }) {
      if (mustChooseLogins.value) return;
      this.dispose();
      resolve();
    });
  });
}

async function bySetupCode(code: string): Promise<Fault | null> {
  return faultOf(await act("session", { code: new Secret(code) }).finally(refreshOwner));
}

export async function byAccessCode(code: string): Promise<Fault | null> {
  const answer = await actAsOwner("sign-in", { code });
  return answer.kind === "refused" ? { text: texts.wrongAccessCode } : faultOf(answer);
}
