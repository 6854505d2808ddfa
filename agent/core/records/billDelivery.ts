/**
 * The messages by which a household fetches its bills from the treasurer's gateway. Both ends sign with their ledger
 * keys, and the response is encrypted for a key that the household draws for it, so any neighbour may forward them.
 *
 * @source docs/reference/protocol/bill-delivery.md
 */

import { bytes, count, decode, encode, integer, oneOf, text } from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import type { MemberId } from "../membership/address.ts";
import { SEALING_KEY_BYTES, unwrap, wrap } from "../sealing.ts";
import { signBytes } from "../signature.ts";
import { MAX_RECORD_BYTES } from "./entry.ts";
import { DIGEST, type Form, fieldsOf, listOf, MEMBER, orNull, plain } from "./form.ts";

/** The most bills that a household is sent and stores: 20 years of monthly bills. */
export const MAX_DELIVERED_BILLS = 240;
/** A street's bill has a few kilobytes. */
export const MAX_DELIVERED_BILL_BYTES = 262_144;
/** A bill is padded to a multiple of this, so that its size does not show what its lines are. */
const PADDING_BYTES = 8_192;
const PURPOSE = "edso bills/1";

/** `withdrawn` is the household's own note on a bill that the treasurer no longer lists. */
export const BILL_STATES = [
  "open",
  "ordered",
  "settled",
  "corrected",
  "carried-forward",
  "unknown",
  "withdrawn",
] as const;

export type ListedBill = {
  readonly number: number;
  readonly hash: Hash;
  /** `ordered` means that a direct debit or a payout will settle the bill. */
  readonly state: (typeof BILL_STATES)[number];
  /** The day on which the state began or the order is executed, or null if it is not known. */
  readonly date: string | null;
  /** In today's currency. A credit is negative. */
  readonly openCents: number;
};

/** A household's bills, newest first. */
export type AccountBills = {
  readonly bills: readonly ListedBill[];
  /** What the household has to transfer for all of them. */
  readonly transferCents: number;
  readonly currency: string | null;
  readonly digits: number;
};

/** The revision of the accounts and the number of the GridAdmin's last transaction that a list reflects. */
export type ListVersion = { readonly revision: number; readonly sequence: number };
export type BillList = AccountBills & ListVersion;

/** A list as the household's gateway stores it. */
export type ReceivedList = {
  readonly member: MemberId;
  readonly treasurer: MemberId;
  readonly receivedMs: number;
  readonly list: BillList;
};

export type BillsRequest = {
  readonly member: MemberId;
  /** An X25519 key that is used for this request only. */
  readonly replyKey: Uint8Array;
  /** The hash of the bill to send, or null for the list. */
  readonly bill: Hash | null;
  /** The bills that the household has on disk. */
  readonly stored: readonly Hash[];
};

const cents = integer(BigInt(Number.MIN_SAFE_INTEGER), BigInt(Number.MAX_SAFE_INTEGER));
const CENTS: Form<number> = { write: BigInt, read: (value) => Number(cents(value)) };

export const BILL_HASHES = listOf(DIGEST, MAX_DELIVERED_BILLS);

export const BILL_LIST = fieldsOf<BillList>({
  revision: plain(count()),
  sequence: plain(count()),
  currency: orNull(plain(text(3, /^[A-Z]{3}$/))),
  digits: plain(count(6)),
  transferCents: plain(count()),
  bills: listOf(
    fieldsOf<ListedBill>({
      number: plain(count()),
      hash: DIGEST,
      state: plain(oneOf(BILL_STATES)),
      date: orNull(plain(text(10, /^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/))),
      openCents: CENTS,
    }),
    MAX_DELIVERED_BILLS,
  ),
});

export const RECEIVED_LIST = fieldsOf<ReceivedList>({
  member: MEMBER,
  treasurer: MEMBER,
  receivedMs: plain(count()),
  list: BILL_LIST,
});

export const BILLS_REQUEST = fieldsOf<BillsRequest>({
  member: MEMBER,
  replyKey: plain(bytes(SEALING_KEY_BYTES)),
  bill: orNull(DIGEST),
  stored: BILL_HASHES,
});

const PADDED = fieldsOf<{ readonly content: Uint8Array; readonly padding: Uint8Array }>({
  content: plain(bytes(0, MAX_DELIVERED_BILL_BYTES)),
  padding: plain(bytes(0, PADDING_BYTES + 256)),
});

/** The name of the household's list among its bills, which are named by their hashes. */
export const RECEIVED_LIST_FILE = "list";
/** The name of the GridAdmin's signature for the treasurer, beside that list. */
export const RECEIVED_CONFIRMATION_FILE = "confirmation";

/** Returns the name of the treasurer's file that lists the bills which a gateway has confirmed. */
export function receiptFileOf(member: MemberId): string {
  return `${member}.stored`;
}

/** Decodes a file or a response. Returns null if it is missing or malformed. */
export function readForm<Value>({ read }: Form<Value>, encoded: Uint8Array | null): Value | null {
  const verdict = encoded && decode(encoded, read, MAX_RECORD_BYTES);
  return verdict?.kind === "accept" ? verdict.value : null;
}

export function requestSignBytes(chainId: Hash, request: BillsRequest): Uint8Array {
  const domain = { type: "bills-request", chainId, epoch: 0, height: 0, round: 0 } as const;
  return signBytes(domain, hashOf(encode(BILLS_REQUEST.write(request))));
}

/** The signature covers the request, so a response cannot be replayed or shown to another household. */
export function responseSignBytes(chainId: Hash, request: BillsRequest, wrapped: Uint8Array): Uint8Array {
  const domain = { type: "bills-response", chainId, epoch: 0, height: 0, round: 0 } as const;
  return signBytes(domain, hashOf(encode([BILLS_REQUEST.write(request), wrapped])));
}

/**
 * Encrypts a list or a bill for the sender of a request. Returns null if its key is unusable.
 *
 * @param drawn 32 random bytes that are used for nothing else
 */
export function wrapResponse(
  content: Uint8Array,
  request: BillsRequest,
  drawn: Uint8Array,
): Uint8Array | null {
  // With at least 256 bytes of padding, CBOR's prefix for its length always has the same size.
  const padding = new Uint8Array(256 + PADDING_BYTES - (content.length % PADDING_BYTES));
  return wrap(encode(PADDED.write({ content, padding })), request.replyKey, bindingOf(request), drawn);
}

export function unwrapResponse(
  wrapped: Uint8Array,
  request: BillsRequest,
  secret: Uint8Array,
): Uint8Array | null {
  return readForm(PADDED, unwrap(wrapped, secret, bindingOf(request)))?.content ?? null;
}

function bindingOf(request: BillsRequest) {
  return { purpose: PURPOSE, boundTo: encode(BILLS_REQUEST.write(request)) };
}
