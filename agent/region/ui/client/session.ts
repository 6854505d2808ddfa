/** Keeps the signed-in login and the region's settings. The current time comes from the service. */

import { currency } from "../../../ui/shared/format.ts";
import type { SessionView, SignIn } from "../../logins/sessionApi.ts";
import { type Answer, ask, type Failure } from "./api.ts";
import { change, perform, redraw } from "./state.ts";
import { setTimeZone } from "./times.ts";

export type Session =
  | { readonly kind: "opening" }
  | { readonly kind: "signed-out"; readonly hasExpired: boolean }
  | { readonly kind: "signed-in"; readonly view: SessionView }
  | Failure;

export let session: Session = { kind: "opening" };

/** Returns the service's time at the last refresh, in Unix milliseconds. */
export function nowMs(): number {
  return session.kind === "signed-in" ? Date.parse(session.view.now) : 0;
}

/** Asks the service who is signed in. A user who is signed in stays so while the service does not answer. */
export async function refreshSession(): Promise<void> {
  const before = session;
  const answer = await ask<SessionView>("session");
  if (session !== before) return;
  if (answer.kind === "done") begin(answer.value);
  else if (session.kind !== "signed-in") session = answer;
  redraw();
}

/** Shows the sign-in form. The URL stays, so that the user returns to the same view. */
export function endSession(hasExpired = session.kind === "signed-in"): void {
  if (session.kind === "signed-out") return;
  session = { kind: "signed-out", hasExpired };
  change();
}

export function signIn(token: string): Promise<void> {
  return perform("sign-in", async () => {
    const answer: Answer<SessionView> = await ask("session", "POST", { token } satisfies SignIn);
    if (answer.kind === "failed") return answer.text;
    begin(answer.value);
    change();
    return null;
  });
}

export function signOut(): Promise<void> {
  return perform("sign-out", async () => {
    const answer = await ask("session", "DELETE");
    if (answer.kind === "failed") return answer.text;
    history.replaceState(null, "", location.pathname);
    endSession(false);
    return null;
  });
}

function begin(view: SessionView): void {
  setTimeZone(view.region.timeZone);
  currency.value = view.region.currency;
  session = { kind: "signed-in", view };
}
