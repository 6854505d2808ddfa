/** Holds what this browser may do, and sends the owner's actions to the gateway. */

import { computed, signal } from "@preact/signals";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { type Answer, act, askOwnerState, encryptForGateway } from "../gateway.ts";
import type { Fault } from "../shared/action.ts";
import { t } from "./messages.ts";

/** The browser's permissions and the owner's settings. `openDashboard` sets them before the first render. */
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

export async function refreshOwner(): Promise<void> {
  const answer = await askOwnerState();
  if (answer.kind === "done") owner.value = answer.value;
}

/**
 * Sends an action. A new API key is returned, but not kept in `owner`.
 *
 * @param password is encrypted for the web server's current key, which changes at every restart
 */
export async function actAsOwner(
  action: string,
  facts: object = {},
  password?: string,
): Promise<Answer<OwnerState>> {
  await refreshOwner();
  const encrypted =
    password === undefined
      ? undefined
      : await encryptForGateway(password, owner.value.wordKey).catch(() => null);
  if (encrypted === null) return { kind: "lost" };
  const answer = await act<OwnerState>(`owner/${action}`, { ...facts, password: encrypted });
  if (answer.kind === "done") {
    const { newKey: _, ...state } = answer.value;
    owner.value = state;
  }
  return answer;
}

/** Returns the message for a request that failed, or null. `refusals` holds the texts by error code. */
export function faultOf(answer: Answer<unknown>, refusals = t.refusals): Fault | null {
  if (answer.kind === "done") return null;
  if (answer.kind === "lost") return { text: t.notices.lost };
  const { code, detail } = answer.refusal;
  if (code === "PAGE_CODE_WRONG") return { text: t.door.wrongCode(Number(detail.triesLeft)) };
  if (code === "PAGE_PASSWORD_WRONG") return { text: t.door.wrongPassword(Number(detail.triesLeft)) };
  if (code === "PAGE_DOOR_CLOSED") return { text: t.door.closed(Math.ceil(Number(detail.seconds) / 60)) };
  return { text: refusals[code] ?? t.refused(code) };
}
