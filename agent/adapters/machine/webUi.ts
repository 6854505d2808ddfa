/**
 * Asks systemd whether the web UI is enabled and where it listens, and requests its `/healthz`.
 *
 * @source systemctl(1), is-enabled; org.freedesktop.systemd1(5)
 */

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { sendRequest } from "../../base/httpRequest.ts";
import type { WebUiState } from "../../ports/machine.ts";

const SHOW = [
  "show",
  "--property=LoadState,ActiveState,UnitFileState,Listen",
  "edso-page.socket",
  "edso-page.service",
];
/** The request may have to start the web UI, which takes a busy board some time. */
const TIMEOUT_MS = 30_000;
const WANTED = /^(UnitFileState=enabled|ActiveState=(active|activating)$)/m;
/** Matches the host and the port of a TCP socket. The host is left out if it stands for all addresses. */
const LISTEN = /^Listen=(?:\[::\]|0\.0\.0\.0|(\S+)):(\d+) \(Stream\)$/m;

/** Returns null if systemd is not running or does not have the web UI's units. */
export async function webUi(): Promise<WebUiState | null> {
  const shown = await promisify(execFile)("systemctl", SHOW, { timeout: TIMEOUT_MS }).catch(() => null);
  return shown === null ? null : webUiIn(shown.stdout);
}

/** Takes the output of `systemctl show` for the socket and the service. */
export async function webUiIn(
  shown: string,
  signal = AbortSignal.timeout(TIMEOUT_MS),
): Promise<WebUiState | null> {
  if (/^LoadState=not-found$/m.test(shown)) return null;
  if (/^LoadState=masked$/m.test(shown) || !WANTED.test(shown)) return "off";
  return requestHealth(shown, signal);
}

/** Requests `/healthz` at the address in the socket's property `Listen`. Returns null if it has no TCP address. */
export async function requestHealth(
  shown: string,
  signal: AbortSignal,
): Promise<"answers" | "silent" | null> {
  const [, host = "127.0.0.1", port] = LISTEN.exec(shown) ?? [];
  if (port === undefined) return null;
  const response = await sendRequest(`http://${host}:${port}/healthz`, { signal }).catch(() => null);
  response?.destroy();
  return response?.statusCode === 200 ? "answers" : "silent";
}
