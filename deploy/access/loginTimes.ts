/**
 * Lets the logins work at all times, or only while the household has opened support. The choice is stored first, and
 * edso-support.timer applies it until nothing is left to do. It thus ends support, and finishes a change after a power cut.
 *
 * @source docs/reference/access.md, "Support"
 */

import { join } from "node:path";
import { DAY_MS } from "../../agent/core/units.ts";
import type { LoginTimes } from "../../agent/ports/remoteAccess.ts";
import { textIfAny, writeWhole } from "../bootPartition/smallFiles.ts";
import { blockLogins, unblockLogins } from "./logins.ts";
import { controlUnit, removePath, setEnabled } from "./system.ts";

export const SUPPORT_TIMER = "edso-support.timer";

/** Holds the time at which support was opened, or 0 while it is closed. Without it, the logins always work. */
const CHOICE = "etc/edso/support-opened";
const PUBLIC_MODE = 0o644;

/** Returns when the logins work. `root` is the folder that stands for `/`. */
export function loginTimes(root: string, nowMs: number): LoginTimes {
  const stored = textIfAny(join(root, CHOICE));
  if (stored === undefined) return { kind: "always" };

  // A clock that was ahead when support was opened must not prolong it without limit.
  const openedMs = Number(stored);
  const isOpen = openedMs > 0 && Math.abs(nowMs - openedMs) < DAY_MS;
  return isOpen ? { kind: "open", untilMs: openedMs + DAY_MS } : { kind: "closed" };
}

/** Stores a choice. It takes effect with {@link applyLoginTimes}, at the latest after the next boot. */
export async function storeLoginTimes(root: string, kind: LoginTimes["kind"], nowMs: number): Promise<void> {
  setEnabled(root, "enable", SUPPORT_TIMER);

  if (kind === "always") await removePath(join(root, CHOICE));
  else await writeWhole(join(root, CHOICE), `${kind === "open" ? nowMs : 0}\n`, PUBLIC_MODE);
}

/** Makes the logins follow the stored choice. It can be repeated. */
export async function applyLoginTimes(root: string, nowMs: number): Promise<void> {
  const { kind } = loginTimes(root, nowMs);

  if (kind === "closed") {
    // A clock that steps back must not open support again.
    await writeWhole(join(root, CHOICE), "0\n", PUBLIC_MODE);
    await blockLogins(root, nowMs);
  } else await unblockLogins(root, nowMs);

  if (kind !== "open") setEnabled(root, "disable", SUPPORT_TIMER);
  controlUnit(root, kind === "open" ? "start" : "stop", SUPPORT_TIMER);
}
