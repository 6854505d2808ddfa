/**
 * Lets the logins work at all times, or only while the household has opened support. The tunnel runs only during
 * support. The choice is stored first, and edso-support.timer applies it until nothing is left to do. It thus ends
 * support, and finishes a change after a power cut.
 *
 * @source docs/reference/access.md, "Support"
 */

import { uptime } from "node:os";
import { join } from "node:path";
import { DAY_MS } from "../../agent/core/units.ts";
import type { LoginTimes } from "../../agent/ports/remoteAccess.ts";
import { textIfAny, writeWhole } from "../bootPartition/smallFiles.ts";
import { blockLogins, unblockLogins } from "./logins.ts";
import { bootId, controlUnit, exists, removePath, setEnabled } from "./system.ts";
import { closeTunnel, openTunnel } from "./tunnel.ts";
import { UPDATE_HOME } from "./updateLock.ts";

export const SUPPORT_TIMER = "edso-support.timer";

/**
 * Holds the time at which support was opened, the id of that boot and its uptime then, or 0 while support is closed.
 * Without it, the logins always work.
 */
const CHOICE = "etc/edso/support-opened";
/** Holds the same while support is open on a gateway whose logins always work. */
const OPENING_ONLY = "etc/edso/tunnel-opened";
/**
 * These hold an opening that has ended although /etc may still have it. The one in memory is for a full or read-only
 * disk. The other is for a system update, whose undoing restores /etc.
 */
const ENDED = { inMemory: "run/edso-update/support-ended", onDisk: `${UPDATE_HOME}/support-ended` } as const;
const PUBLIC_MODE = 0o644;
/** A smaller change of the clock is not worth a write to the SD card. */
const CLOCK_STEP_MS = 60_000;

/** Returns when the logins work, and until when support is open. `root` is the folder that stands for `/`. */
export function loginTimes(root: string, nowMs: number): LoginTimes {
  const stored = textIfAny(openingPath(root)) ?? "";
  const hasEnded = Object.values(ENDED).some((path) => textIfAny(join(root, path)) === stored);
  const { openedMs } = openingIn(hasEnded ? "" : stored, nowMs);

  // A clock that was ahead when support was opened must not prolong it without limit.
  const isOpen = openedMs > 0 && Math.abs(nowMs - openedMs) < DAY_MS;
  const untilMs = openedMs + DAY_MS;

  if (!exists(join(root, CHOICE))) return isOpen ? { kind: "always", untilMs } : { kind: "always" };
  return isOpen ? { kind: "open", untilMs } : { kind: "closed" };
}

/**
 * Stores a choice. `open` does not change whether the logins work at all times, and the other two close support. The
 * choice takes effect with {@link applyLoginTimes}, at the latest after the next boot.
 */
export async function storeLoginTimes(root: string, kind: LoginTimes["kind"], nowMs: number): Promise<void> {
  if (kind !== "open") await noteEnded(root, ENDED.inMemory);
  setEnabled(root, "enable", SUPPORT_TIMER);

  if (kind === "open") await writeWhole(openingPath(root), openingText(nowMs, nowMs), PUBLIC_MODE);
  else await closeSupport(root, kind);
}

/** Closes support in a way that outlasts the undoing of a system update. The timer then applies it again. */
export async function endOpening(root: string, nowMs: number): Promise<void> {
  await noteEnded(root, ENDED.inMemory);
  await noteEnded(root, ENDED.onDisk);
  await applyLoginTimes(root, nowMs);
}

/** Makes the logins and the tunnel follow the stored choice. It can be repeated. */
export async function applyLoginTimes(root: string, nowMs: number): Promise<void> {
  const { kind, untilMs } = loginTimes(root, nowMs);
  const isOpen = untilMs !== undefined;

  // A clock that steps back must not open support again.
  if (!isOpen) await closeSupport(root, kind);

  if (kind === "closed") await blockLogins(root, nowMs);
  else await unblockLogins(root, nowMs);

  // The timer starts before the tunnel, which must never run without it.
  if (!isOpen) setEnabled(root, "disable", SUPPORT_TIMER);
  controlUnit(root, isOpen ? "start" : "stop", SUPPORT_TIMER);
  if (!isOpen) return;

  await openTunnel(root);
  await followClock(root, nowMs);
}

/** Ends the tunnel, and keeps the timer from opening it again. */
async function noteEnded(root: string, path: string): Promise<void> {
  closeTunnel(root);
  await writeWhole(join(root, path), textIfAny(openingPath(root)) ?? "", PUBLIC_MODE);
}

async function closeSupport(root: string, kind: LoginTimes["kind"]): Promise<void> {
  // The tunnel ends first, even if nothing can be stored.
  closeTunnel(root);

  await removePath(join(root, OPENING_ONLY));
  if (kind === "always") await removePath(join(root, CHOICE));
  else await writeWhole(join(root, CHOICE), "0\n", PUBLIC_MODE);
}

/** Corrects the stored time after the clock was set, because only that time counts after a restart. */
async function followClock(root: string, nowMs: number): Promise<void> {
  const path = openingPath(root);
  const { openedMs, storedMs } = openingIn(textIfAny(path) ?? "", nowMs);
  if (Math.abs(openedMs - storedMs) > CLOCK_STEP_MS)
    await writeWhole(path, openingText(openedMs, nowMs), PUBLIC_MODE);
}

function openingPath(root: string): string {
  return join(root, exists(join(root, CHOICE)) ? CHOICE : OPENING_ONLY);
}

/** Until a restart, the uptime dates the opening, because a gateway can start with a clock that is days behind. */
function openingIn(stored: string, nowMs: number): { readonly openedMs: number; readonly storedMs: number } {
  const [time, storedBoot, uptimeMs] = stored.trim().split(" ");
  const boot = thisBoot();
  const storedMs = Number(time);
  return { storedMs, openedMs: storedBoot === boot.id ? nowMs - boot.uptimeMs + Number(uptimeMs) : storedMs };
}

function openingText(openedMs: number, nowMs: number): string {
  const { id, uptimeMs } = thisBoot();
  return `${openedMs} ${id} ${uptimeMs - (nowMs - openedMs)}\n`;
}

function thisBoot(): { readonly id: string; readonly uptimeMs: number } {
  return { id: bootId(), uptimeMs: Math.round(uptime() * 1_000) };
}
