/** Receives an invitation that only this phone can read, and draws its QR picture. Loaded when one is made. */
import { renderSVG } from "uqr";
import { fromHex, toHex } from "../../core/bytes.ts";
import { openWord, WORD_SECRET_BYTES, wordKeyOf } from "../../core/membership/sealedWord.ts";
import type { SealedInvitation } from "../pageState.ts";

/** An invitation on the screen; `picture` and `file` are data URLs. */
export type ShownInvitation = Readonly<Record<"name" | "validUntil" | "code" | "picture" | "file", string>>;

const secret = crypto.getRandomValues(new Uint8Array(WORD_SECRET_BYTES));

/** What the gateway seals invitations to. */
export const phoneKey = toHex(wordKeyOf(secret));

/** @returns null for one that was changed on its way */
export function openInvitation({ name, validUntil, sealedCode }: SealedInvitation): ShownInvitation | null {
  const code = openWord(fromHex(sealedCode), secret);
  if (code === null) return null;
  const picture = `data:image/svg+xml,${encodeURIComponent(renderSVG(code, { border: 4 }))}`;
  return { name, validUntil, code, picture, file: `data:text/plain,${code}%0A` };
}
