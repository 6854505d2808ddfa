/**
 * Holds the secrets that sign changes, so that the administrator gives them once for a sitting. They stay in this tab's
 * memory until it is idle, signed out or closed.
 *
 * @source docs/reference/web-ui.md, "The admin key in a browser"
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { endedSignIns, owner } from "../frame/session.ts";

export type HeldSecrets = {
  /** The admin key file in base64. */
  readonly sealedKey?: string;
  readonly passphrase?: string;
  /** The owner's password, which signs on a gateway that stores the admin key. */
  readonly password?: string;
};

export const IDLE_MINUTES = 15;
const IDLE_MS = IDLE_MINUTES * 60_000;

const secrets = signal<HeldSecrets>({});
export const held: ReadonlySignal<HeldSecrets> = secrets;

let timer: ReturnType<typeof setTimeout> | undefined;
let activeAtMs = Date.now();
let session = owner.value;
let sitting = 0;

for (const input of ["pointerdown", "keydown", "click"]) addEventListener(input, noteActivity, true);
addEventListener("pagehide", forgetSecrets);
endedSignIns.subscribe(forgetSecrets);
owner.subscribe((next) => {
  if ((session.right === "change" && next.right !== "change") || (session.isInstaller && !next.isInstaller))
    forgetSecrets();
  session = next;
});

/**
 * Call this before a request, and call the result with the secrets that the gateway has accepted. It holds them unless
 * the sitting has ended in between.
 */
export function secretsHolder(): (accepted: HeldSecrets) => void {
  noteActivity();
  const own = sitting;
  return (accepted) => {
    if (own === sitting) secrets.value = { ...secrets.value, ...accepted };
  };
}

export function forgetSecrets(): void {
  sitting += 1;
  secrets.value = {};
}

function noteActivity(): void {
  // A timer stops while the device sleeps.
  if (Date.now() - activeAtMs > IDLE_MS) forgetSecrets();
  activeAtMs = Date.now();
  clearTimeout(timer);
  timer = setTimeout(forgetSecrets, IDLE_MS);
}
