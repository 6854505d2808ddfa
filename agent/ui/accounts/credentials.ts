/** Remembers the credentials that the gateway has accepted, so that the next signature needs no typing. */

import { signal } from "@preact/signals";

/** The password, or the passphrase with its key file. */
export type Credentials = { readonly secret: string; readonly keyFile: File | null };

/** The credentials are forgotten this long after their last use. */
const REMEMBERED_MS = 900_000;

/** They stay in the memory of this tab only. */
export const remembered = signal<Credentials | null>(null);
let timer: ReturnType<typeof setTimeout> | undefined;

export function remember(credentials: Credentials): void {
  clearTimeout(timer);
  timer = setTimeout(forget, REMEMBERED_MS);
  remembered.value = credentials;
}

export function forget(): void {
  remembered.value = null;
}
