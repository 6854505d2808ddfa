/** Base64 encoding, for sending bytes in JSON. */

/** Encodes at most a few thousand bytes, because each byte is passed as a function argument. */
export function base64Of(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes));
}
