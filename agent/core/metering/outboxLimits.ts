/** How many readings a gateway can keep while they wait for a block. */

/** At one reading for each 900 s interval, these last 42 days. */
export const MAX_PENDING_READINGS = 4_096;
/** Enough for the maximum number of pending readings at 700 bytes each. */
export const MAX_PENDING_BYTES = 3_145_728;
/** Only a catch-up reading may take the last place, because all other readings may be waiting for it. */
export const CATCH_UP_PLACES = 1;
/** The space that a pending reading takes in the outbox beyond its own bytes. */
const ENTRY_OVERHEAD_BYTES = 48;

/** Returns how many more readings the outbox takes, if they are as large as the largest pending one. */
export function freePlaces(pending: readonly { readonly bytes: Uint8Array }[]): number {
  const sizes = pending.map(({ bytes }) => bytes.length + ENTRY_OVERHEAD_BYTES);
  const freeBytes = sizes.reduce((left, size) => left - size, MAX_PENDING_BYTES);
  const bySize = Math.floor(freeBytes / Math.max(ENTRY_OVERHEAD_BYTES, ...sizes));
  return Math.max(0, Math.min(MAX_PENDING_READINGS - pending.length, bySize));
}
