/**
 * The dashboard's client-side state: the user's permissions, and the input and selections on the current
 * screen.
 */
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { act, askOwnerState, encryptForGateway, type Refusal } from "../gateway.ts";
import type { Checked } from "./check.ts";
import { t } from "./messages.ts";

const UNTOUCHED = {
  typed: {} as Readonly<Record<string, string>>,
  fault: null as string | null,
  isBusy: false,
  /** Whether the screen's checkbox is ticked, or its long list is expanded. */
  isOn: false,
  /** The index of the selected bar, or -1 for none. */
  chosen: -1,
  /** The index of the selected hour of "Best time today". */
  hour: 0,
  /** Only statement lines before this interval are listed. Null shows the newest lines. */
  before: null as number | null,
  checked: null as Checked | null,
  newKey: null as string | null,
};

export let view = UNTOUCHED;
export let rights: OwnerState;
export let redraw = () => {};

export function startView(first: OwnerState, show: () => void): void {
  [rights, redraw] = [first, show];
}

/** Updates the screen's state and redraws. Without an argument, it resets the state. */
export function change(part: Partial<typeof view> = UNTOUCHED): void {
  view = { ...view, ...part };
  redraw();
}

export async function refreshRights(): Promise<void> {
  const answer = await askOwnerState();
  if (answer.kind === "done") rights = answer.value;
  redraw();
}

/**
 * Sends an owner action to the gateway. Returns true if it succeeded, and shows the error otherwise.
 *
 * @param password is encrypted for the web server's current key, which changes at every restart
 */
export async function perform(action: string, facts: object = {}, password?: string): Promise<boolean> {
  if (view.isBusy) return false;
  change({ isBusy: true, fault: null });
  await refreshRights();
  const encryptedPassword =
    password === undefined ? undefined : await encryptForGateway(password, rights.wordKey).catch(() => null);
  const answer =
    encryptedPassword === null
      ? null
      : await act<OwnerState>(`owner/${action}`, { ...facts, password: encryptedPassword });
  if (answer?.kind !== "done") {
    change({
      isBusy: false,
      fault: answer?.kind === "refused" ? refusalText(answer.refusal) : t.notices.lost,
    });
    return false;
  }
  rights = answer.value;
  change({ ...UNTOUCHED, newKey: rights.newKey ?? null });
  return true;
}

function refusalText({ code, detail }: Refusal): string {
  if (code === "PAGE_CODE_WRONG") return t.door.wrongCode(Number(detail.triesLeft));
  if (code === "PAGE_PASSWORD_WRONG") return t.door.wrongPassword(Number(detail.triesLeft));
  if (code === "PAGE_DOOR_CLOSED") return t.door.closed(Math.ceil(Number(detail.seconds) / 60));
  return t.refusals[code] ?? t.refused(code);
}
