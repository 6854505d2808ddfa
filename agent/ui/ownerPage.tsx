/** A page that needs the owner's password or the setup code. It signs in and polls the page's data. */

import type { VNode } from "preact";
import { useMemo, useRef } from "preact/hooks";
import type { OwnerState } from "../web/owner/ownerState.ts";
import { Frame } from "./frame/frame.tsx";
import { ownerPlace } from "./frame/ownerTabs.ts";
import { refreshOwner, owner as session } from "./frame/session.ts";
import { type Answer, act, askOwnerState, encryptForGateway, Secret } from "./gateway.ts";
import { t } from "./messages.ts";
import { CODE_FIELD, LinkButton, Title } from "./pageParts.tsx";
import { faultOf, type GatewayFault, throwUnreachable } from "./refusals.ts";
import { BUSY_TEXT, Notice } from "./shared/form.tsx";
import { usePolling } from "./shared/polling.ts";
import { createQuery } from "./shared/query.ts";
import { useTitle } from "./shared/route.ts";
import { SignInForm } from "./shared/signInForm.tsx";

/** What the content of a page receives. */
export type PageData<Value> = {
  readonly value: Value;
  readonly owner: OwnerState;
  /** True if the last request for `value` failed. */
  readonly isStale: boolean;
  /** Posts an action, and returns its fault together with the data as it is afterwards. */
  send(action: string, body: object): Promise<{ fault: GatewayFault | null; value: Value | null }>;
};

type Props<Value> = {
  readonly texts: { readonly title: string; readonly signInLead?: string; readonly unavailable?: string };
  readonly pauseMs: number;
  /** Names the screen of a page that has several. The data is read anew when it changes. */
  readonly screen?: string;
  /** True if the setup code does not open the page. */
  readonly needsPassword?: boolean;
  read(): Promise<Answer<Value>>;
  children(page: PageData<Value>): VNode;
};

type Session = { readonly owner: OwnerState };

/** The content is removed when the session ends, and with it any secret that was typed into it. */
export function OwnerPage<Value>(props: Props<Value>): VNode {
  const owner = session.value;
  const Screen = (owner.isInstaller && !props.needsPassword) || owner.right === "change" ? Content : SignIn;
  useTitle(props.texts.title);
  return (
    <Frame {...ownerPlace()} class="setup">
      <Screen key={props.screen} {...props} owner={owner} />
    </Frame>
  );
}

/** Encrypts a secret for the web server's current key, which changes at every restart. */
export async function encryptForCurrentKey(secret: string): Promise<string> {
  const answer = await askOwnerState();
  if (answer.kind !== "done") throw new Error(faultOf(answer)?.text);
  return encryptForGateway(secret, answer.value.wordKey).catch(throwUnreachable);
}

function Content<Value>({ owner, texts, pauseMs, read, children }: Props<Value> & Session): VNode {
  const query = useMemo(createQuery<Answer<Value>>, []);
  const sending = useRef(0);
  const reload = async () => {
    await query.load(read);
    if (query.failure?.kind === "refused" && query.failure.refusal.code === "PAGE_NO_SESSION")
      await refreshOwner();
  };
  const send = async (action: string, body: object) => {
    sending.current += 1;
    const fault = faultOf(await act(action, body));
    await reload();
    sending.current -= 1;
    return { fault, value: query.value };
  };
  usePolling(() => sending.current === 0 && reload(), pauseMs);
  const { value, failure } = query;
  const problem = failure && faultOf(failure)?.text;
  return (
    <>
      <div role="status">
        {problem && <Notice title={texts.unavailable ?? problem} text={texts.unavailable && problem} />}
      </div>
      {value === null ? <Title text={texts.title} /> : children({ value, owner, isStale: !!failure, send })}
      {value === null && !failure && <p class="quiet">{BUSY_TEXT}</p>}
    </>
  );
}

function SignIn<Value>({ owner, texts, needsPassword }: Props<Value> & Session): VNode {
  const signIn = async (action: string, body: object) => {
    const fault = faultOf(await act(action, body));
    if (fault === null) await refreshOwner();
    return fault;
  };
  const byCode = (code: string) => signIn("session", { code: new Secret(code) });
  const byPassword = (text: string) => signIn("owner/sign-in", { password: new Secret(text) });
  const submitText = t.change.signIn;
  const codeForm = (
    <SignInForm {...CODE_FIELD} id="code" label={t.code.label} submitText={submitText} onSignIn={byCode} />
  );
  return (
    <>
      <Title text={texts.title} />
      {texts.signInLead && <p class="lead">{texts.signInLead}</p>}
      {owner.hasPassword ? (
        <>
          <SignInForm id="password" label={t.change.password} submitText={submitText} onSignIn={byPassword} />
          {!needsPassword && (
            <details>
              <summary>{t.change.byCode}</summary>
              {codeForm}
            </details>
          )}
        </>
      ) : needsPassword ? (
        <LinkButton kind="main" href="#/start" text={t.change.setPassword} />
      ) : (
        codeForm
      )}
    </>
  );
}
