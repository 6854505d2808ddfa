/**
 * The short code of a gateway: 40 random bits in eight characters that are read from one screen and typed on another.
 *
 * @source https://www.crockford.com/base32.html (alphabet, and what is read as 0 and 1)
 */

declare const codeBrand: unique symbol;

/** Eight characters of Crockford's alphabet, without a hyphen. */
export type ClaimCode = string & { readonly [codeBrand]: "ClaimCode" };

/** Random bytes that make a code. */
export const CLAIM_CODE_BYTES = 5;
/** Longest text that is looked at: a code with a space after each character. */
export const MAX_TYPED_CODE = 32;

const ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const CHARACTERS = 8;
const BITS_EACH = 5n;
/** What people or their keyboards put between the characters: blanks, and each hyphen and dash of Unicode. */
const BETWEEN = /[\s_\p{Pd}\u2212]/gu;
const CODE = new RegExp(`^[${ALPHABET}]{${CHARACTERS}}$`);

/** @param drawn 5 random bytes @returns the code they make @throws RangeError on another length */
export function claimCodeOf(drawn: Uint8Array): ClaimCode {
  if (drawn.length !== CLAIM_CODE_BYTES)
    throw new RangeError(`a code is made of ${CLAIM_CODE_BYTES} bytes, not ${drawn.length}`);
  const bits = drawn.reduce((value, byte) => (value << 8n) | BigInt(byte), 0n);
  const characters = Array.from({ length: CHARACTERS }, (_, place) => {
    const shift = BITS_EACH * BigInt(CHARACTERS - 1 - place);
    return ALPHABET[Number((bits >> shift) & 31n)];
  });
  return characters.join("") as ClaimCode;
}

/**
 * @param typed what a person typed: any case, with or without hyphen, O for 0, I or L for 1
 * @returns the code; null when it is none
 */
export function readClaimCode(typed: string): ClaimCode | null {
  if (typed.length > MAX_TYPED_CODE) return null;
  const code = typedCharacters(typed);
  return CODE.test(code) ? (code as ClaimCode) : null;
}

/** @param code of a gateway @returns it as people read it: `K7QM-2X9F` */
export function showClaimCode(code: ClaimCode): string {
  return `${code.slice(0, CHARACTERS / 2)}-${code.slice(CHARACTERS / 2)}`;
}

/** @param typed what a person typed @returns the characters of the alphabet that were meant */
export function typedCharacters(typed: string): string {
  return typed.replace(BETWEEN, "").toUpperCase().replaceAll("O", "0").replace(/[IL]/g, "1");
}
