/**
 * Starts and stops the support tunnel, keeps the gateway's key for it, and lists its sessions.
 *
 * @source docs/reference/access.md, "SSH from the internet"
 */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { newSupportKey, PACKAGED_SUPPORT_KEY, supportIdOf } from "../../agent/app/support/supportKeys.ts";
import type { SupportSession, TunnelView } from "../../agent/ports/remoteAccess.ts";
import { textIfAny, writeWhole } from "../bootPartition/smallFiles.ts";
import { bootId, controlUnit, exists, removePath } from "./system.ts";

const TUNNEL = "edso-tunnel.service";
const GATEWAY_KEY = "etc/edso/support-key.pem";
/** deploy/deb/files/libexec/support-session writes the records in this folder. */
const SESSIONS = "var/lib/edso-support";
const RECORD_NAME = /^(\d+)-\d+$/;
const PRIVATE_MODE = 0o600;

/** Starts the tunnel, unless the package names no installer. `root` is the folder that stands for `/`. */
export async function openTunnel(root: string): Promise<void> {
  if (!exists(join(root, PACKAGED_SUPPORT_KEY))) return;

  // `npm run card` provides a key, but a card may be older than that, or its household may have removed the key.
  if (ownId(root) === null) await writeWhole(join(root, GATEWAY_KEY), newSupportKey(), PRIVATE_MODE);
  controlUnit(root, "start", TUNNEL);
}

/** Stops the tunnel, which ends its sessions. */
export function closeTunnel(root: string): void {
  controlUnit(root, "stop", TUNNEL);
}

/** Deletes the gateway's key, so that nobody who knows its support ID can find the gateway again. */
export async function removeTunnelKey(root: string): Promise<void> {
  await removePath(join(root, GATEWAY_KEY));
}

export function tunnelView(root: string): TunnelView {
  const isAvailable = exists(join(root, PACKAGED_SUPPORT_KEY));
  return { isAvailable, supportId: isAvailable ? ownId(root) : null, sessions: sessionsIn(root) };
}

function ownId(root: string): string | null {
  return supportIdOf(textIfAny(join(root, GATEWAY_KEY)) ?? "");
}

function sessionsIn(root: string): readonly SupportSession[] {
  const folder = join(root, SESSIONS);
  const sessions = (exists(folder) ? readdirSync(folder) : []).flatMap((name): SupportSession[] => {
    const [, start] = RECORD_NAME.exec(name) ?? [];
    if (start === undefined) return [];

    // After a power cut, a record has the id of an earlier boot, or nothing.
    const text = (textIfAny(join(folder, name)) ?? "").trim();
    const untilMs = /^\d+$/.test(text) ? Number(text) : null;
    return [{ fromMs: Number(start), untilMs, isOpen: text === bootId() }];
  });
  return sessions.sort((one, other) => other.fromMs - one.fromMs);
}
