/** Holds what this browser may do. Every page reads and updates this one state. */

import { computed, signal } from "@preact/signals";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { askOwnerState } from "../gateway.ts";

/** The browser's permissions and the owner's settings. The entry point reads them before the first render. */
export const owner = signal<OwnerState>({
  isInStreet: true,
  isInstaller: false,
  hasPassword: true,
  right: null,
  wordKey: "",
  choices: null,
  keys: [],
  visits: [],
});
export const right = computed(() => owner.value.right);
/** True while the owner is signed in, and must first choose when the installer's logins work. */
export const mustChooseLogins = computed(
  () => right.value === "change" && owner.value.asksLoginTimes === true,
);

/** Counts how often a sign-out or a new password, in any tab of this browser, has ended what was signed in. */
export const endedSignIns = signal(0);

let finishedActions = 0;

// The tabs share their cookies, so no answer of the gateway tells a tab that another has changed the password.
const tabs = globalThis.window?.BroadcastChannel && new BroadcastChannel("edso session");
tabs?.addEventListener("message", () => {
  endedSignIns.value += 1;
  void refreshOwner();
});

/** Makes every tab of this browser forget the secrets that it holds. */
export function endSignIn(): void {
  endedSignIns.value += 1;
  tabs?.postMessage(null);
}

/** Takes the state that an action has led to, such as a sign-in. */
export function changeOwner(state: OwnerState): void {
  finishedActions += 1;
  owner.value = state;
}

/** Returns false if the gateway did not answer. */
export async function refreshOwner(): Promise<boolean> {
  const before = finishedActions;
  const answer = await askOwnerState();
  // A slow answer must not undo a sign-in or a sign-out.
  if (answer.kind === "done" && finishedActions === before) owner.value = answer.value;
  return answer.kind === "done";
}
