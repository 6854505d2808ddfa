/**
 * A slip: an owner's signed word on one record, with its content key wrapped to one reader. Slips lie beside the block,
 * never on the ledger, and speak for themselves: it does not matter who hands one on.
 *
 * @source docs/records.md, "A record"
 */

import { fromHex } from "../bytes.ts";
import { bytes, encode } from "../codec.ts";
import { type Hash, hashBytes, hashOf } from "../hash.ts";
import { type MemberId, memberIdOf } from "../membership/address.ts";
import { type Binding, SEALING_KEY_BYTES, unwrap, WRAP_BYTES, wrap } from "../sealing.ts";
import { SIGNATURE_BYTES, signBytes, type Verify } from "../signature.ts";
import { ENTRY, type RecordEntry } from "./entry.ts";
import { fieldsOf, listOf, MEMBER, plain } from "./form.ts";
import { SIGNING_KEY, WRAPPING_KEY } from "./reader.ts";
import { MAX_GRANTS } from "./register.ts";
import { SPAN, type Span } from "./span.ts";

const PURPOSE = "edso record key/1";

/** What the owner signs; both keys in hexadecimal. */
export type SlipBody = {
  readonly ownerKey: string;
  readonly entry: RecordEntry;
  readonly wrapTo: string;
  readonly wrapped: Uint8Array;
};

/** Signed. */
export type Slip = { readonly body: SlipBody; readonly signature: Uint8Array };

/** What slips and receipts are judged by: they hold in every epoch, so the chain is that of the genesis. */
export type Street = { readonly chainId: Hash; readonly verify: Verify };

const BODY = fieldsOf<SlipBody>({
  ownerKey: SIGNING_KEY,
  entry: ENTRY,
  wrapTo: WRAPPING_KEY,
  wrapped: plain(bytes(SEALING_KEY_BYTES + WRAP_BYTES)),
});

/** Form of a slip. */
export const SLIP = fieldsOf<Slip>({ body: BODY, signature: plain(bytes(SIGNATURE_BYTES)) });

/** Form of the slips of one record: its owner's, and one for each grant. */
export const SLIPS = listOf(SLIP, MAX_GRANTS + 1);

/** @param drawn 32 random bytes @returns what the owner is to sign; null for a key that nothing can be wrapped to */
export function slipBody(
  { ownerKey, entry, wrapTo }: Omit<SlipBody, "wrapped">,
  contentKey: Uint8Array,
  drawn: Uint8Array,
): SlipBody | null {
  const wrapped = wrap(contentKey, fromHex(wrapTo), bindingOf(entry), drawn);
  return wrapped && { ownerKey, entry, wrapTo, wrapped };
}

/** @param secret X25519 @returns the content key; null when the slip is another's */
export function contentKeyOf({ body }: Slip, secret: Uint8Array): Uint8Array | null {
  return unwrap(body.wrapped, secret, bindingOf(body.entry));
}

/** @returns what a record's encryption is bound to: it opens as nobody else's, and as no other day's */
export function sealedAs(ownerKey: string, span: Span): Uint8Array {
  return encode([fromHex(ownerKey), SPAN.write(span)]);
}

/** @returns the bytes that the owner signs */
export function slipSignBytes(body: SlipBody, chainId: Hash): Uint8Array {
  return signBytes(
    { type: "record-slip", chainId, epoch: 0, height: 0, round: 0 },
    hashOf(encode(BODY.write(body))),
  );
}

/** @returns whose record it claims to be of */
export function slipOwner({ body }: Slip): MemberId {
  return memberIdOf(fromHex(body.ownerKey));
}

/** @param slip untrusted @returns true when that owner signed it, in that street */
export function isSlipOf(owner: MemberId, slip: Slip, { chainId, verify }: Street): boolean {
  const { body, signature } = slip;
  return slipOwner(slip) === owner && verify(fromHex(body.ownerKey), slipSignBytes(body, chainId), signature);
}

/** @returns the bytes by which a gateway signs that it has neither block nor slip of that owner and span */
export function receiptSignBytes(owner: MemberId, span: Span, chainId: Hash): Uint8Array {
  const erased = hashOf(encode([MEMBER.write(owner), SPAN.write(span)]));
  return signBytes({ type: "erasure-receipt", chainId, epoch: 0, height: 0, round: 0 }, erased);
}

function bindingOf({ digest }: RecordEntry): Binding {
  return { purpose: PURPOSE, boundTo: hashBytes(digest) };
}
