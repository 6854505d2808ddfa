/** A page that needs the owner's password or the setup code. It signs in and polls the page's data. */

import type { VNode } from "preact";
import { useMemo, useRef } from "preact/hooks";
import type { OwnerState } from "../web/owner/ownerState.ts";
import { Frame } from "./frame/frame.tsx";
import { ownerPlace } from "./frame/ownerTabs.ts";
import { refreshOwner, right, owner as session } from "./frame/session.ts";
import { type Answer, act, askOwnerState, encryptForGateway } from "./gateway.ts";
import { isLost, lastEvent } from "./home/live.ts";
import { Title } from "./pageParts.tsx";
import { faultOf, type GatewayFault, throwUnreachable } from "./refusals.ts";
import { BUSY_TEXT, Notice } from "./shared/form.tsx";
import { usePolling } from "./shared/polling.ts";
import { createQuery } from "./shared/query.ts";
import { useTitle } from "./shared/route.ts";
import { isReadDue, type PageMoment } from "./shared/unattended.ts";
import { SignIn } from "./signIn/signIn.tsx";

/** The events that show that somebody is using the page. */
const INPUTS = ["pointermove", "pointerdown", "keydown", "wheel", "hashchange", "visibilitychange"];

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
  readonly texts: { readonly title: string; readonly unavailable?: string };
  readonly pauseMs: number;
  /** Names the screen of a page that has several. The data is read anew when it changes. */
  readonly screen?: string;
  /** True if the setup code does not open the page. */
  readonly needsPassword?: boolean;
  read(): Promise<Answer<Value>>;
  children(page: PageData<Value>): VNode;
};

let lastInputAtMs = performance.now();
for (const name of INPUTS)
  globalThis.addEventListener?.(name, () => (lastInputAtMs = performance.now()), {
    capture: true,
    passive: true,
  });

/** The content is removed when the session ends, and with it any secret that was typed into it. */
export function OwnerPage<Value>(props: Props<Value>): VNode {
  const acceptsCode = !props.needsPassword;
  const isSignedIn = right.value === "change" || (acceptsCode && session.value.isInstaller);
  useTitle(props.texts.title);
  return (
    <Frame {...ownerPlace()} class="setup">
      {isSignedIn ? <Content key={props.screen} {...props} /> : <SignIn acceptsCode={acceptsCode} />}
    </Frame>
  );
}

/** Encrypts a secret for the web server's current key, which changes at every restart. */
export async function encryptForCurrentKey(secret: string): Promise<string> {
  const answer = await askOwnerState();
  if (answer.kind !== "done") throw new Error(faultOf(answer)?.text);
  return encryptForGateway(secret, answer.value.wordKey).catch(throwUnreachable);
}

function Content<Value>({ texts, pauseMs, read, children }: Props<Value>): VNode {
  const owner = session.value;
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
  const lastRead = useRef<PageMoment | null>(null);
  usePolling(async () => {
    const event = isLost.value ? undefined : lastEvent.value;
    const now = { atMs: performance.now(), reported: event ? [event.home, event.health] : null };
    if (sending.current > 0 || !isReadDue(now, lastRead.current, lastInputAtMs)) return;
    await reload();
    lastRead.current = query.failure ? null : now;
  }, pauseMs);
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
