/** Sends the owner's actions to the gateway. */

import { signal } from "@preact/signals";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { changeOwner, endSignIn, refreshOwner } from "../frame/session.ts";
import { type Answer, act } from "../gateway.ts";
import type { Fault } from "../shared/action.ts";
import { t } from "./messages.ts";

export type NewCode = { readonly kind: "recovery" | "backup"; readonly code: string };

/** It takes the place of every screen until the owner has kept it, whatever happens to the session meanwhile. */
export const newCode = signal<NewCode | null>(null);

/** Sends an action. A new API key is returned, but not kept in `owner`. */
export async function actAsOwner(action: string, facts: object = {}): Promise<Answer<OwnerState>> {
  const answer = await act<OwnerState>(`owner/${action}`, facts);
  if (answer.kind === "refused") await refreshOwner();
  if (answer.kind === "done") {
    const { newKey: _, ...state } = answer.value;
    changeOwner(state);
  }
  return answer;
}

/** Ends the owner's session and the setup session of this browser. */
export async function signOut(): Promise<Fault | null> {
  const fault = faultOf(await actAsOwner("sign-out"));
  if (fault === null) endSignIn();
  return fault;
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
