/** Keeps the signed-in login and the region's settings. The current time comes from the service. */

import { signal } from "@preact/signals";
import { currency } from "../../../ui/shared/format.ts";
import { replaceHash } from "../../../ui/shared/route.ts";
import type { SessionView, SignIn } from "../../logins/sessionApi.ts";
import { ask, type Failure, valueOrThrow } from "./api.ts";
import { setTimeZone } from "./times.ts";

export type Session =
  | { readonly kind: "opening" }
  | { readonly kind: "signed-out"; readonly hasExpired: boolean }
  | { readonly kind: "signed-in"; readonly view: SessionView }
  | Failure;

/** Streets upload once an interval, so a minute is recent enough. */
export const REFRESH_MS = 60_000;

export const session = signal<Session>({ kind: "opening" });

/** Returns the service's time at the last refresh, in Unix milliseconds. */
export function nowMs(): number {
  return session.value.kind === "signed-in" ? Date.parse(session.value.view.now) : 0;
}

/** Asks the service who is signed in. A user who is signed in stays so while the service does not answer. */
export async function refreshSession(): Promise<void> {
  const before = session.value;
  if (before.kind === "signed-out") return;
  const answer = await ask<SessionView>("session");
  if (session.value !== before) return;
  if (answer.kind === "done") begin(answer.value);
  else if (before.kind !== "signed-in") session.value = answer;
}

/** Shows the sign-in form. The URL stays, so that the user returns to the same view. */
export function endSession(hasExpired = session.value.kind === "signed-in"): void {
  if (session.value.kind === "signed-out") return;
  session.value = { kind: "signed-out", hasExpired };
}

export async function signIn(token: string): Promise<undefined> {
  begin(valueOrThrow(await ask<SessionView>("session", "POST", { token } satisfies SignIn)));
}

export async function signOut(): Promise<void> {
  valueOrThrow(await ask("session", "DELETE"));
  replaceHash("");
  endSession(false);
}

function begin(view: SessionView): void {
  setTimeZone(view.region.timeZone);
  currency.value = view.region.currency;
  session.value = { kind: "signed-in", view };
}
