/** Decrypts an invitation that was encrypted for this browser, and renders its QR code. Loaded on demand. */
import { renderSVG } from "uqr";
import { fromHex, toHex } from "../../core/bytes.ts";
import {
  decryptPassphrase,
  PASSPHRASE_SECRET_BYTES,
  passphraseKeyOf,
} from "../../core/membership/sealedPassphrase.ts";
import type { SealedInvitation } from "../../web/pageState.ts";

/** An invitation for display. `picture` and `file` are data URLs. */
export type ShownInvitation = Readonly<Record<"name" | "validUntil" | "code" | "picture" | "file", string>>;

const secret = crypto.getRandomValues(new Uint8Array(PASSPHRASE_SECRET_BYTES));

/** The public key for which the gateway encrypts invitations. */
export const phoneKey = toHex(passphraseKeyOf(secret));

/** Decrypts an invitation. Returns null if it was altered in transit. */
export function openInvitation({ name, validUntil, sealedCode }: SealedInvitation): ShownInvitation | null {
  const code = decryptPassphrase(fromHex(sealedCode), secret);
  if (code === null) return null;
  const picture = `data:image/svg+xml,${encodeURIComponent(renderSVG(code, { border: 4 }))}`;
  return { name, validUntil, code, picture, file: `data:text/plain,${code}%0A` };
}
