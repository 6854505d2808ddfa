/**
 * A gossip message that not every release of a street can read goes on a topic of its own, with the edition that it
 * needs before it. The first release does not listen there; later ones pass over what they do not know, blaming nobody.
 *
 * @source docs/rules.md, "Releases side by side"
 */

import { bytes, type DecodeRefusal, decode, encode, text, tuple } from "../codec.ts";
import { MAX_MESSAGE_BYTES } from "../consensus/messageCodec.ts";
import { editionDecoder } from "../membership/contracts.ts";
import { accept, ignore, reject, type Verdict } from "../verdict.ts";
import type { WireChannel } from "./envelope.ts";

/** A message of one of the other topics. */
export type Wrapped = { readonly channel: WireChannel; readonly bytes: Uint8Array };

/** The longest vote, its envelope, and what stands before it. */
const MAX_BYTES = MAX_MESSAGE_BYTES + 64;

const newerDecoder = tuple(editionDecoder, text(16), bytes(0, MAX_BYTES));

/** @param needs an edition @param wrapped what needs it @returns the message of the topic `newer` */
export function encodeNewer(needs: number, wrapped: Wrapped): Uint8Array {
  return encode([needs, wrapped.channel, wrapped.bytes]);
}

/** @param received untrusted @param knows the newest edition here @returns the message in it, unread, and what it is said to need; or why not */
export function readNewer(
  received: Uint8Array,
  knows: number,
): Verdict<Wrapped & { readonly needs: number }, DecodeRefusal | "RULES_UNKNOWN"> {
  const decoded = decode(received, newerDecoder, MAX_BYTES);
  if (decoded.kind !== "accept") return decoded;
  const [needs, named, message] = decoded.value;
  if (needs > knows) return ignore("RULES_UNKNOWN", `edition ${needs}`);
  if (named !== "votes" && named !== "transactions") return reject("BAD_SHAPE", "channel");
  return accept({ needs, channel: named, bytes: message });
}
