/**
 * Lets the logins work at all times, or only while the household has opened support. The choice is stored first, and
 * edso-support.timer applies it until nothing is left to do. It thus ends support, and finishes a change after a power cut.
 *
 * @source docs/reference/access.md, "Support"
 */

import { readFileSync } from "node:fs";
import { uptime } from "node:os";
import { join } from "node:path";
import { DAY_MS } from "../../agent/core/units.ts";
import type { LoginTimes } from "../../agent/ports/remoteAccess.ts";
import { textIfAny, writeWhole } from "../bootPartition/smallFiles.ts";
import { blockLogins, unblockLogins } from "./logins.ts";
import { controlUnit, removePath, setEnabled } from "./system.ts";

export const SUPPORT_TIMER = "edso-support.timer";

/**
 * Holds the time at which support was opened, the id of that boot and its uptime then, or 0 while support is closed.
 * Without it, the logins always work.
 */
const CHOICE = "etc/edso/support-opened";
const BOOT_ID = "/proc/sys/kernel/random/boot_id";
const PUBLIC_MODE = 0o644;
/** A smaller change of the clock is not worth a write to the SD card. */
const CLOCK_STEP_MS = 60_000;

/** Returns when the logins work. `root` is the folder that stands for `/`. */
export function loginTimes(root: string, nowMs: number): LoginTimes {
  const stored = textIfAny(join(root, CHOICE));
  if (stored === undefined) return { kind: "always" };

  // A clock that was ahead when support was opened must not prolong it without limit.
  const { openedMs } = openingIn(stored, nowMs);
  const isOpen = openedMs > 0 && Math.abs(nowMs - openedMs) < DAY_MS;
  return isOpen ? { kind: "open", untilMs: openedMs + DAY_MS } : { kind: "closed" };
}

/** Stores a choice. It takes effect with {@link applyLoginTimes}, at the latest after the next boot. */
export async function storeLoginTimes(root: string, kind: LoginTimes["kind"], nowMs: number): Promise<void> {
  setEnabled(root, "enable", SUPPORT_TIMER);

  if (kind === "always") await removePath(join(root, CHOICE));
  else await writeWhole(join(root, CHOICE), kind === "open" ? openingText(nowMs, nowMs) : "0\n", PUBLIC_MODE);
}

/** Makes the logins follow the stored choice. It can be repeated. */
export async function applyLoginTimes(root: string, nowMs: number): Promise<void> {
  const { kind } = loginTimes(root, nowMs);

  if (kind === "closed") {
    // A clock that steps back must not open support again.
    await writeWhole(join(root, CHOICE), "0\n", PUBLIC_MODE);
    await blockLogins(root, nowMs);
  } else await unblockLogins(root, nowMs);

  if (kind === "open") await followClock(root, nowMs);
  else setEnabled(root, "disable", SUPPORT_TIMER);
  controlUnit(root, kind === "open" ? "start" : "stop", SUPPORT_TIMER);
}

/** Corrects the stored time after the clock was set, because only that time counts after a restart. */
async function followClock(root: string, nowMs: number): Promise<void> {
  const { openedMs, storedMs } = openingIn(textIfAny(join(root, CHOICE)) ?? "", nowMs);
  if (Math.abs(openedMs - storedMs) > CLOCK_STEP_MS)
    await writeWhole(join(root, CHOICE), openingText(openedMs, nowMs), PUBLIC_MODE);
}

/** Until a restart, the uptime dates the opening, because a gateway can start with a clock that is days behind. */
function openingIn(stored: string, nowMs: number): { readonly openedMs: number; readonly storedMs: number } {
  const [time, bootId, uptimeMs] = stored.trim().split(" ");
  const boot = thisBoot();
  const storedMs = Number(time);
  return { storedMs, openedMs: bootId === boot.id ? nowMs - boot.uptimeMs + Number(uptimeMs) : storedMs };
}

function openingText(openedMs: number, nowMs: number): string {
  const { id, uptimeMs } = thisBoot();
  return `${openedMs} ${id} ${uptimeMs - (nowMs - openedMs)}\n`;
}

function thisBoot(): { readonly id: string; readonly uptimeMs: number } {
  return { id: readFileSync(BOOT_ID, "utf8").trim(), uptimeMs: Math.round(uptime() * 1_000) };
}
