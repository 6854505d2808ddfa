/**
 * The signed records with which gateways pass on display names. They are never stored in blocks.
 *
 * @source docs/reference/protocol/display-names.md
 */
import { bytes, type Cbor, count, decode, encode, list, text, tuple } from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../membership/address.ts";
import { isDisplayName, MAX_DISPLAY_NAME } from "../membership/displayName.ts";
import { MAX_MEMBERS } from "../membership/genesis.ts";
import { SIGNATURE_BYTES, signBytes, type Verify } from "../signature.ts";
import { accept, reject, type Verdict } from "../verdict.ts";

/** A home's display name. The record with the highest counter applies. */
export type DisplayNameClaim = {
  readonly member: MemberId;
  readonly counter: number;
  readonly displayName: string;
};

export type DisplayNameRecord = DisplayNameClaim & { readonly signature: Uint8Array };

/** A record has at most 280 bytes. */
export const MAX_DISPLAY_NAME_RECORDS_BYTES = 65_536;
/** One change a second would take 68 years to reach it. */
export const MAX_DISPLAY_NAME_COUNTER = 2 ** 31;

/** Encodes records in the order of their member ids, so that equal sets have equal bytes. */
export function encodeDisplayNameRecords(records: Iterable<DisplayNameRecord>): Uint8Array {
  const sorted = [...records].sort((one, other) => (one.member < other.member ? -1 : 1));
  return encode(sorted.map((record) => [...cborClaim(record), record.signature]));
}

/** Decodes untrusted records, without verifying them. */
export function readDisplayNameRecords(received: Uint8Array): Verdict<readonly DisplayNameRecord[]> {
  return decode(received, list(recordDecoder, MAX_MEMBERS), MAX_DISPLAY_NAME_RECORDS_BYTES);
}

/**
 * Returns the bytes that a gateway signs with its ledger key.
 *
 * @param chainId the chain id of the street's first epoch, so that names outlast a recovery
 */
export function displayNameSignBytes(claim: DisplayNameClaim, chainId: Hash): Uint8Array {
  const domain = { type: "display-name", chainId, epoch: 0, height: 0, round: 0 } as const;
  return signBytes(domain, hashOf(encode(cborClaim(claim))));
}

/** Checks a record's text and its signature. */
export function validateDisplayNameRecord(
  record: DisplayNameRecord,
  signer: { readonly publicKey: Uint8Array; readonly chainId: Hash },
  verify: Verify,
): Verdict<DisplayNameRecord, "DISPLAY_NAME_REFUSED"> {
  const message = displayNameSignBytes(record, signer.chainId);
  // [REJECT] An honest gateway checks both before it passes a record on.
  return isDisplayName(record.displayName) && verify(signer.publicKey, message, record.signature)
    ? accept(record)
    : reject("DISPLAY_NAME_REFUSED", record.member);
}

function recordDecoder(value: unknown): DisplayNameRecord {
  const [member, counter, displayName, signature] = tuple(
    memberDecoder,
    count(MAX_DISPLAY_NAME_COUNTER),
    text(2 * MAX_DISPLAY_NAME),
    bytes(SIGNATURE_BYTES),
  )(value);
  return { member, counter, displayName, signature };
}

function cborClaim({ member, counter, displayName }: DisplayNameClaim): readonly Cbor[] {
  return [memberIdBytes(member), counter, displayName];
}
