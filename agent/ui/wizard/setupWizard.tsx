/** The setup wizard's entry point. The gateway's state determines which screen is shown. */

import type { VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { suggestedHome } from "../../core/membership/label.ts";
import { Secret } from "../gateway.ts";
import { t as homeTexts } from "../home/messages.ts";
import { signOut } from "../home/owner.ts";
import { t } from "../messages.ts";
import { Title } from "../pageParts.tsx";
import { type Fault, useAction } from "../shared/action.ts";
import { Button, FormFault, Notice } from "../shared/form.tsx";
import { HelpLink } from "../shared/manualLinks.tsx";
import { usePolling } from "../shared/polling.ts";
import { replaceHash } from "../shared/route.ts";
import { CODE_FIELD, SignInForm } from "../shared/signInForm.tsx";
import { SaveKey } from "./adminKey.tsx";
import { SetClock } from "./clock.tsx";
import { draft, updateDraft } from "./draft.ts";
import { Meters, startScan } from "./meters.tsx";
import { Restore, RestoreInstead } from "./restore.tsx";
import { SetupComplete } from "./setupComplete.tsx";
import { isUnreachable, perform, refreshState, type StepProps, setupState } from "./setupState.ts";
import { StartChoice } from "./startChoice.tsx";
import { Confirmed, StreetStep } from "./street.tsx";

const POLL_MS = 1_000;
/** The polling interval after setup is complete, when the state rarely changes. */
const SETTLED_POLL_MS = 5_000;

export function SetupWizard(): VNode {
  const state = setupState.value;
  const action = useAction();
  useLayoutEffect(() => {
    document.title = t.title;
    void action.run(signInByLink);
    // Another page may open or end the setup session.
    return () => {
      setupState.value = undefined;
    };
  }, []);
  usePolling(refreshState, () => (setupState.value?.place.kind === "member" ? SETTLED_POLL_MS : POLL_MS));
  return (
    <main class="setup">
      {isUnreachable.value && <Notice title={t.lost} text={t.lostText} />}
      {state === null && (
        <SignInForm
          {...CODE_FIELD}
          id="code"
          autocomplete="one-time-code"
          header={
            <>
              <Title text={t.code.title} />
              <p class="lead">{t.code.lead}</p>
            </>
          }
          label={t.code.label}
          hint={t.code.hint}
          emptyText={t.code.hint}
          submitText={t.next}
          action={action}
          onSignIn={signIn}
        />
      )}
      {state && <Step state={state} />}
      <HelpLink guide="create-a-street" />
      {state && <SignOut />}
    </main>
  );
}

function SignOut(): VNode {
  const action = useAction();
  return (
    <>
      <p class="buttons">
        <Button kind="link" onClick={() => action.run(() => signOut().finally(refreshState))}>
          {homeTexts.signOut}
        </Button>
      </p>
      <FormFault action={action} />
    </>
  );
}

function Step({ state }: StepProps): VNode {
  const { place, clock, scan, ports } = state;
  const isRestoring = draft.value.start === "restore";
  useLayoutEffect(() => updateDraft({ home: draft.value.home || suggestedHome(state.hostname) }), []);
  useLayoutEffect(() => {
    // Every new gateway needs a scan first, so start it automatically.
    if (place.kind === "new" && !isRestoring && scan.kind === "idle" && ports.length > 0) startScan();
  }, [state]);
  if (place.kind !== "member" && !clock.isSet && !draft.value.isClockPutOff)
    return (
      <SetClock state={state}>
        <Button onClick={() => updateDraft({ isClockPutOff: true })}>{t.clock.later}</Button>
      </SetClock>
    );
  switch (place.kind) {
    case "new":
      return (
        <>
          <StartChoice />
          {isRestoring ? <Restore /> : <Meters state={state} />}
        </>
      );
    case "waiting":
      if (isRestoring) return <RestoreInstead />;
      return <StreetStep state={state} place={place} />;
    case "confirmed":
      return <Confirmed {...place} />;
    case "member":
      return state.hasUnsavedKey ? <SaveKey /> : <SetupComplete state={state} place={place} />;
    default:
      return place satisfies never;
  }
}

async function signIn(code: string): Promise<Fault | null> {
  const fault =
    code.trim() === "" ? { text: t.code.hint } : await perform("session", { code: new Secret(code) });
  return fault && { ...fault, field: "code" };
}

/** A gateway's QR link has the setup code in the URL fragment, which browsers do not send to the server. */
async function signInByLink(): Promise<Fault | null> {
  const code = location.hash.replace(/^#(code=)?/, "").replaceAll("%20", " ");
  if (code === "" || code.startsWith("/")) return null;
  replaceHash("");
  return signIn(code);
}
