/**
 * Access requests for records, and the rules that decide them. A request is refused unless a rule allows it.
 *
 * @source docs/reference/protocol/records.md, "Access requests"
 */

import { fromHex } from "../bytes.ts";
import { bytes, encode, text } from "../codec.ts";
import { type Hash, hashOf, ZERO_HASH } from "../hash.ts";
import { type MemberId, memberIdOf } from "../membership/address.ts";
import { SIGNATURE_BYTES, signBytes, type Verify } from "../signature.ts";
import { type AccessRefusal, type Decision, type Outcome, REQUEST_ID_BYTES } from "./decision.ts";
import { fieldsOf, MEMBER, plain } from "./form.ts";
import { isOpenToInquiry, type ListedInquiry } from "./inquiry.ts";
import { READER, type Reader } from "./reader.ts";
import { type GivenGrant, isGrantActive, type Register, registerEntryOf } from "./register.ts";
import { covers, INSTANT, TIME_RANGE, type TimeRange } from "./timeRange.ts";

/**
 * How far a request's time may differ from the gateway's in either direction, because a reader's clock is not
 * exact.
 */
export const REQUEST_SECONDS = 300;

/** A valid reason: up to 200 characters, without any that control a terminal or change the text direction. */
export const REASON = /^[^\p{Cc}\p{Cf}\p{Zl}\p{Zp}]{0,200}$/u;

/** The length of the nonce that makes each request unique. */
export const REQUEST_NONCE_BYTES = 16;

/** What a reader signs. */
export type AccessRequest = {
  readonly reader: Reader;
  /** The first of the three parts of the owner's address. The next two fields are the others. */
  readonly owner: MemberId;
  readonly microgridId: string;
  readonly gridAdminId: string;
  readonly span: TimeRange;
  /** Shown to the owner. It is not stored on the ledger. */
  readonly reason: string;
  readonly atSeconds: number;
  readonly nonce: Uint8Array;
};

/**
 * A request with its signature. An empty signature can be decoded, so that it is refused with its own error
 * code.
 */
export type SignedRequest = { readonly request: AccessRequest; readonly signature: Uint8Array };

/** The data needed to decide a request. */
export type AccessFacts = {
  readonly microgridId: string;
  readonly gridAdminId: string;
  readonly register: Register;
  readonly inquiries: readonly ListedInquiry[];
  readonly isMember: (member: MemberId) => boolean;
  /** Returns true for a key that was reported stolen or has left the street. */
  readonly isBarred: (member: MemberId) => boolean;
  /** Null if the Regulator's key is also the GridAdmin's, because the GridAdmin may not read records. */
  readonly regulatorKey: string | null;
  readonly nowSeconds: number;
  readonly verify: Verify;
};

/** The encoding of a request. */
export const REQUEST = fieldsOf<AccessRequest>({
  reader: READER,
  owner: MEMBER,
  microgridId: plain(text(63)),
  gridAdminId: plain(text(63)),
  span: TIME_RANGE,
  reason: plain(text(400, REASON)),
  atSeconds: INSTANT,
  nonce: plain(bytes(REQUEST_NONCE_BYTES)),
});

/** The encoding of a signed request. */
export const SIGNED_REQUEST = fieldsOf<SignedRequest>({
  request: REQUEST,
  signature: plain(bytes(0, SIGNATURE_BYTES)),
});

/**
 * Returns the bytes that a reader signs. They need no chain id, because the owner's address identifies the
 * street.
 */
export function requestSignBytes(request: AccessRequest): Uint8Array {
  return signBytes(
    { type: "access-request", chainId: ZERO_HASH, epoch: 0, height: 0, round: 0 },
    requestDigest(request),
  );
}

/** Returns the hash that identifies a request. */
export function requestDigest(request: AccessRequest): Hash {
  return hashOf(encode(REQUEST.write(request)));
}

/** Builds the ledger's audit entry for a request. */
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

/**
 * Checks a request's signature, time and address, which do not depend on the reader's rights. Returns the
 * error code, or null if they are valid.
 */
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

/**
 * Returns the rule that allows a request, or the code that refuses it. The request must have passed {@link
 * requestFault}.
 */
export function ruleFor(request: AccessRequest, facts: AccessFacts): Outcome {
  const { reader, owner, span, reason } = request;
  const asker = memberIdOf(fromHex(reader.key));
  if (facts.isBarred(asker)) return "ACCESS_REVOKED";
  if (asker === owner) return "owner";
  const given = registerEntryOf(facts.register, owner).grants.find(
    ({ grant }) => grant.reader.key === reader.key,
  );
  // Grants do not count while the owner's key is barred, because a thief may have issued them.
  if (
    given !== undefined &&
    !facts.isBarred(owner) &&
    grantAllows(given, reader.wrapTo, span, facts.nowSeconds)
  )
    return "grant";
  if (isInquiry(request, facts)) return reason.trim() === "" ? "ACCESS_NO_REASON" : "inquiry";
  return given?.isRevoked === true ? "ACCESS_REVOKED" : "ACCESS_NOT_GRANTED";
}

/** Returns true if a grant allows the content keys of a period to be wrapped to the key `wrapTo`. */
export function grantAllows(given: GivenGrant, wrapTo: string, span: TimeRange, nowSeconds: number): boolean {
  return (
    isGrantActive(given, nowSeconds) && given.grant.reader.wrapTo === wrapTo && covers(given.grant.span, span)
  );
}

/**
 * Returns true for the key of a member, the Regulator or a grantee. Only decisions about these keys are
 * recorded on the ledger.
 */
export function isKnownKey(key: string, { isMember, regulatorKey, register }: AccessFacts): boolean {
  const isGranted = register.pages.some(({ grants }) => grants.some(({ grant }) => grant.reader.key === key));
  return isGranted || key === regulatorKey || isMember(memberIdOf(fromHex(key)));
}

function isInquiry(
  { reader, owner, span }: AccessRequest,
  { regulatorKey, register, inquiries, nowSeconds }: AccessFacts,
): boolean {
  return (
    reader.key === regulatorKey &&
    isOpenToInquiry({ owner, span, atSeconds: nowSeconds }, register, inquiries)
  );
}
