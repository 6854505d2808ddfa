/**
 * Where a gateway can be called at present, signed by itself. Home connections change their addresses, often every night:
 * such a record replaces the one before, and never stands in a block.
 *
 * @source docs/sync.md, "Doors"
 */
import { bytes, type Cbor, count, encode, list, text, tuple } from "../codec.ts";
import { hashOf } from "../hash.ts";
import { SIGNATURE_BYTES, signBytes, type Verify } from "../signature.ts";
import { accept, ignore, reject, type Verdict } from "../verdict.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "./address.ts";
import { isPublicAddress } from "./publicAddress.ts";
import type { Roster } from "./roster.ts";

/** What a gateway says of itself. */
export type DoorRecord = {
  readonly member: MemberId;
  /** Above that of the record before; seconds since 1970 where the clock allows. */
  readonly counter: number;
  /** Public addresses, the best first; none for a door that was closed. */
  readonly addresses: readonly string[];
};

/** A record with the signature of its ledger key. */
export type SignedDoorRecord = { readonly record: DoorRecord; readonly signature: Uint8Array };

/** Codes a record is refused with. */
export type DoorRecordRefusal = "DOOR_UNKNOWN_MEMBER" | "DOOR_ADDRESS_PRIVATE" | "DOOR_RECORD_FORGED";

/** Addresses of one gateway: two families, each with a second connection. */
export const MAX_DOOR_ADDRESSES = 4;
/** Longest address: IPv6 in full. */
export const MAX_ADDRESS_CHARACTERS = 64;

/** @param signed a record @returns its place in a message */
export function cborDoorRecord({ record, signature }: SignedDoorRecord): Cbor {
  return [...cborRecord(record), signature];
}

/** Decoder of a signed record; at most 400 bytes pass. */
export function doorRecord(value: unknown): SignedDoorRecord {
  const [member, counter, addresses, signature] = tuple(
    memberDecoder,
    count(),
    list(text(MAX_ADDRESS_CHARACTERS), MAX_DOOR_ADDRESSES),
    bytes(SIGNATURE_BYTES),
  )(value);
  return { record: { member, counter, addresses }, signature };
}

/** @param record what a gateway says @param roster of its street @returns the bytes its ledger key signs */
export function doorSignBytes(record: DoorRecord, { chainId, epoch }: Pick<Roster, "chainId" | "epoch">) {
  const domain = { type: "addresses", chainId, epoch, height: 0, round: 0 } as const;
  return signBytes(domain, hashOf(encode(cborRecord(record))));
}

/** @param signed as decoded @param roster of the street @param verify judges its signature @returns the same, or why it is refused */
export function judgeDoorRecord(
  signed: SignedDoorRecord,
  roster: Roster,
  verify: Verify,
): Verdict<SignedDoorRecord, DoorRecordRefusal> {
  const { record, signature } = signed;
  const member = roster.byId.get(record.member);
  // [IGNORE] admitted or removed in a block that one of the two has not got
  if (member === undefined) return ignore("DOOR_UNKNOWN_MEMBER");
  // [REJECT] whoever believed it would call a computer in its own home
  if (!record.addresses.every(isPublicAddress)) return reject("DOOR_ADDRESS_PRIVATE", member.name);
  return verify(member.publicKey, doorSignBytes(record, roster), signature)
    ? accept(signed)
    : reject("DOOR_RECORD_FORGED", member.name);
}

function cborRecord({ member, counter, addresses }: DoorRecord): readonly Cbor[] {
  return [memberIdBytes(member), counter, addresses];
}
