/** The state of the page about this gateway, and its requests. */
import { displayNameOf } from "../../core/membership/displayName.ts";
import type { GatewayView } from "../../web/gateway/gatewayView.ts";
import { type Answer, act, askGateway, askOwnerState, encryptForGateway } from "../gateway.ts";
import { t } from "../messages.ts";
import { faultFor } from "../refusals.ts";

/** The forms of the page. */
export type Form = "password" | "code" | "details" | "clock";

export type GatewayState = {
  /** `opening` until the gateway has answered, and `closed` while this browser is not signed in. */
  readonly view: GatewayView | "opening" | "closed";
  /** Why the view could not be read, or null if it could. */
  readonly problem: string | null;
  readonly typed: { readonly [Name in "password" | "code" | "displayName" | "contact"]?: string };
  readonly busy: Form | null;
  /** The result of the last form that was sent. */
  readonly result: { readonly form: Form; readonly fault: string | null } | null;
};

const POLL_MS = 5_000;

export let state: GatewayState = { view: "opening", problem: null, typed: {}, busy: null, result: null };
let onChange = () => {};
/** Counts requests for the view, so that an answer that a later one has overtaken is discarded. */
let asked = 0;

/** Loads the view, and keeps it current. `show` is called after every change of the state. */
export function start(show: () => void): void {
  onChange = show;
  const poll = async () => {
    if (!document.hidden && state.busy === null) await refresh();
    setTimeout(poll, POLL_MS);
  };
  void poll();
}

export function type(name: keyof GatewayState["typed"], text: string): void {
  change({ typed: { ...state.typed, [name]: text }, result: null });
}

/** Signs in with the dashboard's password or with the setup code. */
export function signIn(by: "password" | "code"): Promise<boolean> {
  const secret = state.typed[by] ?? "";
  return send(by, async () => {
    if (by === "code") return act("session", { code: secret });
    const rights = await askOwnerState();
    if (rights.kind !== "done") return rights;
    return act("owner/sign-in", { password: await encryptForGateway(secret, rights.value.wordKey) });
  });
}

export function sendTime(): Promise<boolean> {
  return send("clock", () => act("gateway/clock", { nowMs: Date.now() }));
}

/** Saves the display name and the installer's contact details, if either was edited. Returns false on failure. */
export async function saveDetails(view: GatewayView): Promise<boolean> {
  const { displayName: name, contact } = state.typed;
  if (name === undefined && contact === undefined) return true;
  const displayName = displayNameOf(name ?? view.displayName);
  if (displayName === null) return false;
  return send("details", () => act("gateway", { displayName, contact: (contact ?? view.contact).trim() }));
}

async function send(form: Form, request: () => Promise<Answer<unknown>>): Promise<boolean> {
  if (state.busy !== null) return false;
  change({ busy: form, result: null });
  // The code that encrypts is loaded on demand, which fails while the gateway is unreachable.
  const answer = await request().catch(() => ({ kind: "lost" }) as const);
  await refresh();
  const isDone = answer.kind === "done";
  const typed = isDone && form !== "clock" ? {} : state.typed;
  change({ busy: null, typed, result: { form, fault: isDone ? null : faultOf(answer) } });
  return isDone;
}

async function refresh(): Promise<void> {
  asked += 1;
  const own = asked;
  const answer = await askGateway();
  if (own !== asked) return;
  if (answer.kind === "done") change({ view: answer.value, problem: null });
  else if (answer.kind === "refused" && answer.refusal.code === "PAGE_NO_SESSION")
    change({ view: "closed", problem: null });
  else change({ problem: faultOf(answer) });
}

function change(part: Partial<GatewayState>): void {
  state = { ...state, ...part };
  onChange();
}

function faultOf(answer: Exclude<Answer<unknown>, { kind: "done" }>): string {
  return answer.kind === "lost" ? t.lost : faultFor(answer.refusal).text;
}
