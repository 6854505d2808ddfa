/**
 * An invitation as people carry it: where to call, whom to expect there, and a secret that no gateway keeps.
 *
 *     version  secret  until  mark of the inviter  ways  check
 *     1        16      4      12                   …     3
 *
 * @source docs/invitations.md, "How it works"
 */
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { base32crockford } from "@scure/base";
import { equalBytes, joinBytes } from "../bytes.ts";
import { accept, reject, type Verdict } from "../verdict.ts";
import { typedCharacters } from "./claimCode.ts";

/** What a code says. */
export type Invitation = {
  readonly secret: Uint8Array;
  /** Seconds since 1970 from which it is void. */
  readonly untilSeconds: number;
  /** {@link inviterMark} of the gateway that made it. */
  readonly mark: Uint8Array;
  /** Multiaddresses without PeerId, of that gateway or of its relays. */
  readonly ways: readonly string[];
};

/** Random bytes of an invitation: whoever has the inviter's card may guess offline. */
export const INVITATION_SECRET_BYTES = 16;
/** How long one holds: all that time a half of the GridAdmin's key lies on a card. */
export const INVITATION_DAYS = { usual: 7, most: 14 } as const;
/** Each way makes the code longer. */
export const MAX_WAYS = 3;
/** Longest text that is looked at: three of the longest names, with hyphens and line breaks. */
export const MAX_TYPED_INVITATION = 1_000;

const VERSION = 1;
const MARK_BYTES = 12;
const CHECK_BYTES = 3;
const UNTIL_AT = 1 + INVITATION_SECRET_BYTES;
const MARK_AT = UNTIL_AT + 4;
const WAYS_AT = MARK_AT + MARK_BYTES;
const KEY_BYTES = 32;
const FAMILIES = ["ip4", "ip6", "dns4", "dns6"];
const OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
const WAY = new RegExp(
  `^/(ip4/(${OCTET}\\.){3}${OCTET}|ip6/[0-9a-f:]{2,39}|dns[46]/[0-9A-Za-z.-]{1,100})/tcp/[1-9]\\d{0,4}$`,
);
const MAX_PORT = 65_535;
const UTF8 = new TextEncoder();

/** @param text a multiaddress @returns true when a code can carry it */
export function isWay(text: string): boolean {
  return WAY.test(text) && Number(text.split("/")[4]) <= MAX_PORT;
}

/** @param peerId of a gateway @returns 96 bits by which the invited one knows it */
export function inviterMark(peerId: string): Uint8Array {
  return sha256(UTF8.encode(peerId)).subarray(0, MARK_BYTES);
}

/** @param invitation with one to three ways @returns its code, in groups of five characters */
export function showInvitation(invitation: Invitation): string {
  const said = bytesOf(invitation);
  return base32crockford.encode(joinBytes(said, checkOf(said))).replace(/.{5}(?=.)/g, "$&-");
}

/** @param typed in any case, with or without hyphens @returns what it says, or why it is no invitation */
export function readInvitation(
  typed: string,
): Verdict<Invitation, "INVITATION_MISTYPED" | "INVITATION_NEWER"> {
  const all = decoded(typed);
  const said = all.subarray(0, -CHECK_BYTES);
  if (!equalBytes(checkOf(said), all.subarray(-CHECK_BYTES))) return reject("INVITATION_MISTYPED");
  if (said[0] !== VERSION) return reject("INVITATION_NEWER");
  const ways = waysIn(said.subarray(WAYS_AT));
  if (ways.length === 0 || ways.length > MAX_WAYS || !ways.every(isWay)) return reject("INVITATION_MISTYPED");
  const untilSeconds = new DataView(said.buffer, said.byteOffset).getUint32(UNTIL_AT);
  return accept({ secret: said.slice(1, UNTIL_AT), untilSeconds, mark: said.slice(MARK_AT, WAYS_AT), ways });
}

/**
 * Derives the keys of an invitation from all that it says, so that an altered one is a stranger's.
 *
 * @param invitation as read
 * @returns the Ed25519 seed that the invited one calls with, and its half of the GridAdmin's key
 */
export function invitationKeys(invitation: Invitation): Readonly<Record<"transport" | "half", Uint8Array>> {
  const keys = hkdf(sha256, bytesOf(invitation), undefined, UTF8.encode("edso invitation/1"), 2 * KEY_BYTES);
  return { transport: keys.slice(0, KEY_BYTES), half: keys.slice(KEY_BYTES) };
}

function bytesOf({ secret, untilSeconds, mark, ways }: Invitation): Uint8Array {
  const until = new Uint8Array(MARK_AT - UNTIL_AT);
  new DataView(until.buffer).setUint32(0, untilSeconds);
  return joinBytes(Uint8Array.of(VERSION), secret, until, mark, ...ways.map(wayBytes));
}

/** Family, port, length of the host, host. */
function wayBytes(way: string): Uint8Array {
  const [, family = "", host = "", , port] = way.split("/");
  const named = family === "ip4" ? host.split(".").map(Number) : UTF8.encode(host);
  return Uint8Array.of(FAMILIES.indexOf(family), Number(port) >> 8, Number(port), named.length, ...named);
}

function waysIn(said: Uint8Array): readonly string[] {
  if (said.length === 0) return [];
  const [family = 0, high = 0, low = 0, length = 0] = said;
  const named = said.subarray(4, 4 + length);
  const host = FAMILIES[family] === "ip4" ? named.join(".") : String.fromCharCode(...named);
  return [`/${FAMILIES[family]}/${host}/tcp/${(high << 8) | low}`, ...waysIn(said.subarray(4 + length))];
}

function checkOf(said: Uint8Array): Uint8Array {
  return sha256(said).subarray(0, CHECK_BYTES);
}

/** @returns no bytes for what is no base 32 */
function decoded(typed: string): Uint8Array {
  try {
    return base32crockford.decode(typed.length > MAX_TYPED_INVITATION ? "" : typedCharacters(typed));
  } catch {
    return new Uint8Array();
  }
}
