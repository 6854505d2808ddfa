/**
 * A request for records, and what the ledger says to it. Nothing is allowed unless a rule allows it.
 *
 * @source docs/consent.md, "Requests"
 */

import { fromHex } from "../bytes.ts";
import { bytes, encode, text } from "../codec.ts";
import { type Hash, hashOf, ZERO_HASH } from "../hash.ts";
import { type MemberId, memberIdOf } from "../membership/address.ts";
import { SIGNATURE_BYTES, signBytes, type Verify } from "../signature.ts";
import { type AccessRefusal, type Decision, type Outcome, REQUEST_ID_BYTES } from "./decision.ts";
import { fieldsOf, MEMBER, plain } from "./form.ts";
import { READER, type Reader } from "./reader.ts";
import { type GivenGrant, pageOf, type Register, stands } from "./register.ts";
import { covers, DAY_SECONDS, dayStart, INSTANT, SPAN, type Span } from "./span.ts";

/** From the gateway's time, either way: a reader's clock is not exact. */
export const REQUEST_SECONDS = 300;

/** A sentence, without what steers a terminal or turns text around. */
export const REASON = /^[^\p{Cc}\p{Cf}\p{Zl}\p{Zp}]{0,200}$/u;

/** No two requests are alike. */
export const REQUEST_NONCE_BYTES = 16;

/** What a reader signs. */
export type AccessRequest = {
  readonly reader: Reader;
  /** The three parts of the owner's address. */
  readonly owner: MemberId;
  readonly microgridId: string;
  readonly gridAdminId: string;
  readonly span: Span;
  /** For the owner's eyes; it does not come onto the ledger. */
  readonly reason: string;
  readonly atSeconds: number;
  readonly nonce: Uint8Array;
};

/** The signature may be missing: that has a code of its own. */
export type SignedRequest = { readonly request: AccessRequest; readonly signature: Uint8Array };

/** What a request is judged by. */
export type AccessFacts = {
  readonly microgridId: string;
  readonly gridAdminId: string;
  readonly register: Register;
  readonly isMember: (member: MemberId) => boolean;
  /** @returns true for a key that was reported stolen, or has left */
  readonly isBarred: (member: MemberId) => boolean;
  /** Null where it is the GridAdmin's too, who reads nothing. */
  readonly regulatorKey: string | null;
  readonly nowSeconds: number;
  readonly verify: Verify;
};

/** Form of a request. */
export const REQUEST = fieldsOf<AccessRequest>({
  reader: READER,
  owner: MEMBER,
  microgridId: plain(text(63)),
  gridAdminId: plain(text(63)),
  span: SPAN,
  reason: plain(text(400, REASON)),
  atSeconds: INSTANT,
  nonce: plain(bytes(REQUEST_NONCE_BYTES)),
});

/** Form of a signed request. */
export const SIGNED_REQUEST = fieldsOf<SignedRequest>({
  request: REQUEST,
  signature: plain(bytes(0, SIGNATURE_BYTES)),
});

/** @returns the bytes that a reader signs; the address in them names the street */
export function requestSignBytes(request: AccessRequest): Uint8Array {
  return signBytes(
    { type: "access-request", chainId: ZERO_HASH, epoch: 0, height: 0, round: 0 },
    requestDigest(request),
  );
}

/** @returns what no other request has */
export function requestDigest(request: AccessRequest): Hash {
  return hashOf(encode(REQUEST.write(request)));
}

/** @returns what the ledger is told of a request */
export function decisionOn(request: AccessRequest, outcome: Outcome, atSeconds: number): Decision {
  const { reader, owner, span } = request;
  return {
    request: requestDigest(request).slice(0, 2 * REQUEST_ID_BYTES),
    reader: reader.key,
    owner,
    span,
    atSeconds,
    outcome,
  };
}

/** @returns what is wrong with it whoever asks; null for nothing */
export function requestFault(
  { request, signature }: SignedRequest,
  facts: AccessFacts,
): AccessRefusal | null {
  if (!facts.verify(fromHex(request.reader.key), requestSignBytes(request), signature))
    return "ACCESS_UNSIGNED";
  if (Math.abs(facts.nowSeconds - request.atSeconds) > REQUEST_SECONDS) return "ACCESS_EXPIRED";
  if (request.microgridId !== facts.microgridId) return "ACCESS_WRONG_MICROGRID";
  if (request.gridAdminId !== facts.gridAdminId) return "ACCESS_WRONG_GRID_ADMIN";
  return facts.isMember(request.owner) ? null : "ACCESS_WRONG_METER";
}

/** @param request without a fault @returns the rule that allows it, or why none does */
export function ruleFor(request: AccessRequest, facts: AccessFacts): Outcome {
  const { reader, owner, span, reason } = request;
  const asker = memberIdOf(fromHex(reader.key));
  if (facts.isBarred(asker)) return "ACCESS_REVOKED";
  if (asker === owner) return "owner";
  const given = pageOf(facts.register, owner).grants.find(({ grant }) => grant.reader.key === reader.key);
  // Whoever stole an owner's key may have granted with it.
  if (given !== undefined && !facts.isBarred(owner) && opens(given, reader.wrapTo, span, facts.nowSeconds))
    return "grant";
  if (isInquiry(request, facts)) return reason.trim() === "" ? "ACCESS_NO_REASON" : "inquiry";
  return given?.isRevoked === true ? "ACCESS_REVOKED" : "ACCESS_NOT_GRANTED";
}

/** @returns true when by that grant the content keys of that span may be wrapped to that key */
export function opens(given: GivenGrant, wrapTo: string, span: Span, nowSeconds: number): boolean {
  return stands(given, nowSeconds) && given.grant.reader.wrapTo === wrapTo && covers(given.grant.span, span);
}

/** @returns true for a member's key, the Regulator's, and one that a grant names: decisions on them go to the ledger */
export function isKnownKey(key: string, { isMember, regulatorKey, register }: AccessFacts): boolean {
  const isGranted = register.pages.some(({ grants }) => grants.some(({ grant }) => grant.reader.key === key));
  return isGranted || key === regulatorKey || isMember(memberIdOf(fromHex(key)));
}

function isInquiry(
  { reader, span }: AccessRequest,
  { regulatorKey, register, nowSeconds }: AccessFacts,
): boolean {
  const { inquiryDays } = register.terms;
  const from = Math.max(register.inquiryFrom, dayStart(nowSeconds) - inquiryDays * DAY_SECONDS);
  return reader.key === regulatorKey && inquiryDays > 0 && span.from >= from;
}
