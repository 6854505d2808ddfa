/** The setup wizard's client-side state: the gateway's latest state and the installer's input. */

import { suggestedHome } from "../core/membership/label.ts";
import type { PageState } from "../web/pageState.ts";
import { type PowerObservation, watched } from "./directionCheck.ts";
import { type Answer, act, askState, type Refusal } from "./gateway.ts";
import type { ShownInvitation } from "./openInvitation.ts";
import type { PriceTexts } from "./prices/priceInput.ts";
import { type Fault, faultFor } from "./refusals.ts";

/** The installer's settings for one meter. The wizard's suggestion applies where a field is absent. */
export type MeterDraft = {
  readonly role?: string;
  readonly fuel?: string;
  readonly kind?: string;
  readonly serial?: string;
  readonly invert?: boolean;
  readonly feedIn?: string;
};

/** The installer's choices. They are kept in session storage, so they survive a reload on this device. */
export type Draft = {
  readonly home: string;
  /** The member name as it was typed, or null if it follows from `home`. */
  readonly shortName: string | null;
  /** True once the installer has chosen to continue although the clock is not set. */
  readonly isClockPutOff: boolean;
  readonly connectionW: number;
  readonly openPort: boolean;
  readonly meters: Readonly<Record<string, MeterDraft>>;
  readonly address: string;
  /** True while the installer edits a household that was already saved. */
  readonly isChanging: boolean;
  readonly street: "join" | "invited" | "begin" | null;
  readonly streetName: string;
  readonly mode: "grid-tied" | "islanded" | null;
  /** The required majority, such as `2/3`. Empty if the holder of the admin key decides. */
  readonly share: string;
  /** The length of an interval in seconds. Empty for the usual length. */
  readonly interval: string;
  /** Empty for no records, `0` for records alone, or the days of the Regulator's right of inquiry. */
  readonly records: string;
  readonly regulatorKey: string;
  /** True once the installer has finished adding homes. */
  readonly isEverybodyIn: boolean;
  /** The price fields that were edited, or null if none has been edited on this device. */
  readonly prices: PriceTexts | null;
  /** True once the gateway has accepted the prices, or the installer has put them off. */
  readonly arePricesChosen: boolean;
};

export type Ui = {
  readonly phase: "opening" | "code" | "open";
  readonly isLost: boolean;
  readonly state: PageState | null;
  /** The action in progress. */
  readonly busy: string | null;
  /** The last action that failed, and its error message. */
  readonly fault: (Fault & { readonly action: string; readonly refusal?: Refusal }) | null;
  readonly draft: Draft;
  /** Input that is never stored, such as codes and passphrases, by field name. */
  readonly typed: Readonly<Record<string, string>>;
  readonly isShown: boolean;
  readonly watched: Readonly<Record<string, PowerObservation>>;
  readonly keyFile: File | null;
  /** The invitation that was just created on this device. It is never stored. */
  readonly invitation: ShownInvitation | null;
};

const DRAFT = "edso-draft";
const NOTHING_DECIDED: Draft = {
  home: "",
  shortName: null,
  isClockPutOff: false,
  connectionW: 17_250,
  openPort: false,
  meters: {},
  address: "",
  isChanging: false,
  street: null,
  streetName: "",
  mode: null,
  share: "",
  interval: "",
  records: "",
  regulatorKey: "",
  isEverybodyIn: false,
  prices: null,
  arePricesChosen: false,
};
const POLL_MS = 1_000;
/** The polling interval after setup is complete, when the state rarely changes. */
const SETTLED_POLL_MS = 5_000;

let ui: Ui = {
  phase: "opening",
  isLost: false,
  state: null,
  busy: null,
  fault: null,
  draft: { ...NOTHING_DECIDED, ...storedDraft() },
  typed: {},
  isShown: false,
  watched: {},
  keyFile: null,
  invitation: null,
};
/** Counts requests, so that a response to a poll from before the last action can be discarded as stale. */
let asked = 0;
let onChange: (ui: Ui) => void = () => {};

/**
 * Starts polling the gateway.
 *
 * @param show called after every state change
 */
export function start(show: (ui: Ui) => void): void {
  onChange = show;
  void poll();
  document.addEventListener("visibilitychange", () => void refresh());
}

/** Returns the latest state, for a handler that continues after an action. */
export function currentUi(): Ui {
  return ui;
}

export function change(part: Partial<Ui>): void {
  ui = { ...ui, ...part };
  onChange(ui);
}

/** Updates the installer's choices and saves them in session storage. */
export function updateDraft(part: Partial<Draft>): void {
  const draft = { ...ui.draft, ...part };
  try {
    sessionStorage.setItem(DRAFT, JSON.stringify(draft));
  } catch {
    // Without session storage, the draft is lost on reload.
  }
  change({ draft, fault: null });
}

/** Updates the value of an input that is never stored. */
export function type(name: string, text: string): void {
  change({ typed: { ...ui.typed, [name]: text }, fault: null });
}

/**
 * Sends an action to the gateway. Returns true if it succeeded, and records the error under `subject`
 * otherwise.
 */
export async function perform(
  action: string,
  facts: unknown = {},
  subject = action,
  onDone?: (state: PageState) => void,
): Promise<boolean> {
  if (ui.busy !== null) return false;
  change({ busy: subject, fault: null });
  const answer = await act(action, facts);
  asked += 1;
  const fault =
    answer.kind === "refused"
      ? { action: subject, refusal: answer.refusal, ...faultFor(answer.refusal) }
      : null;
  change({ busy: null, fault });
  take(answer);
  if (answer.kind === "done") onDone?.(answer.value);
  return answer.kind === "done";
}

async function poll(): Promise<void> {
  await refresh();
  setTimeout(poll, ui.state?.place.kind === "member" ? SETTLED_POLL_MS : POLL_MS);
}

/** Fetches the gateway's state, unless the page is hidden. */
async function refresh(): Promise<void> {
  if (document.hidden || ui.phase === "code" || ui.busy !== null) return;
  asked += 1;
  const own = asked;
  const answer = await askState();
  if (own === asked && ui.busy === null) take(answer);
}

function take(answer: Answer<PageState | null>): void {
  switch (answer.kind) {
    case "lost":
      return change({ isLost: true });
    case "refused":
      if (answer.refusal.code !== "PAGE_NO_SESSION") return change({ isLost: false });
      return signOut();
    case "done": {
      const state = answer.value;
      if (state === null) return signOut();
      if (ui.state === null && ui.draft.home === "") updateDraft({ home: suggestedHome(state.hostname) });
      change({ phase: "open", isLost: false, state, watched: seenIn(state) });
      // Every new gateway needs a scan first, so start it automatically.
      const isNew = state.place.kind === "new" && state.scan.kind === "idle" && state.ports.length > 0;
      if (isNew) void perform("scan", { sweep: "short" });
      return;
    }
    default:
      answer satisfies never;
  }
}

function signOut(): void {
  change({ phase: "code", isLost: false, state: null });
}

/** Adds each meter's latest power, after any reversal, to the observations for the direction check. */
function seenIn({ meters }: PageState): Ui["watched"] {
  const shown = meters.flatMap(({ id, powerW }) => {
    if (powerW === null) return [];
    const nowW = ui.draft.meters[id]?.invert === true ? -powerW : powerW;
    return [[id, watched(ui.watched[id] ?? null, nowW)] as const];
  });
  return Object.fromEntries(shown);
}

function storedDraft(): Partial<Draft> {
  try {
    return JSON.parse(sessionStorage.getItem(DRAFT) ?? "{}");
  } catch {
    return {};
  }
}
