/** Follows the gateway's setup state, which it returns for every poll and every action. */

import { signal } from "@preact/signals";
import type { PageState } from "../../web/pageState.ts";
import { forgetSecrets } from "../adminKey/heldKey.ts";
import { type Answer, act, askState } from "../gateway.ts";
import { faultOf, type GatewayFault } from "../refusals.ts";

/** The props of a part of the wizard. */
export type StepProps = { readonly state: PageState };

export type Place<Kind> = Extract<PageState["place"], { kind: Kind }>;

/** Undefined until the gateway has answered, and null while it needs the setup code. */
export const setupState = signal<PageState | null | undefined>(undefined);
export const isUnreachable = signal(false);

/** These counts show whether an action is running, or has overtaken a poll. */
const actions = { started: 0, ended: 0 };

export async function refreshState(): Promise<void> {
  const { started, ended } = actions;
  if (setupState.value === null || started > ended) return;
  const answer = await askState();
  if (actions.started === started) receive(answer);
}

/** Sends an action to the gateway. Returns its fault, or calls `onDone` and returns null. */
export async function perform(
  action: string,
  body: object | null = {},
  onDone?: (state: PageState) => void,
): Promise<GatewayFault | null> {
  actions.started += 1;
  const answer = await act(action, body);
  actions.ended += 1;
  receive(answer);
  if (answer.kind === "done") onDone?.(answer.value);
  return faultOf(answer);
}

function receive(answer: Answer<PageState | null>): void {
  isUnreachable.value = answer.kind === "lost";
  if (answer.kind === "done") setupState.value = answer.value;
  else if (answer.kind === "refused" && answer.refusal.code === "PAGE_NO_SESSION") setupState.value = null;
  if (setupState.value === null) forgetSecrets();
}
