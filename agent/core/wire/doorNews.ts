/**
 * What two connected gateways tell each other of how the street can be reached. Request and answer have one form.
 *
 * @source docs/sync.md, "Doors"
 */
import { equalBytes } from "../bytes.ts";
import { bytes, count, type DecodeRefusal, decode, encode, list, oneOf, text, tuple } from "../codec.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../membership/address.ts";
import {
  cborDoorRecord,
  doorRecord,
  MAX_ADDRESS_CHARACTERS,
  type SignedDoorRecord,
} from "../membership/doorRecord.ts";
import type { Roster } from "../membership/roster.ts";
import { accept, reject, type Verdict } from "../verdict.ts";
import { CHAIN_MARK_BYTES, chainMark } from "./chainMark.ts";

/** One side's news. */
export type DoorNews = {
  /** Records that the other side seems to lack. */
  readonly records: readonly SignedDoorRecord[];
  /** Counters of the records that are here. */
  readonly known: ReadonlyMap<MemberId, number>;
  /** Members that are connected with this side. */
  readonly connected: readonly MemberId[];
  /** IP address that the other side shows; empty when it is unknown. */
  readonly seenHost: string;
  /** Port on it under which this side has called the other; 0 when it has not. */
  readonly calledPort: number;
  /** Multiaddress under which this side would like to be called, to learn whether that works; in the answer the same, if it did. Empty for none. */
  readonly callMeAt: string;
};

/** Records of one message; more come with the next. */
export const MAX_RECORDS = 16;
/** Longest message: 200 members, every list full, rounded up. */
export const MAX_DOOR_NEWS_BYTES = 16_384;

const VERSION = 1;
const MAX_MEMBERS = 256;
const MAX_HOST_CHARACTERS = 45;
const port = count(65_535);

const decoder = tuple(
  oneOf([VERSION]),
  bytes(CHAIN_MARK_BYTES),
  list(doorRecord, MAX_RECORDS),
  list(tuple(memberDecoder, count()), MAX_MEMBERS),
  list(memberDecoder, MAX_MEMBERS),
  text(MAX_HOST_CHARACTERS),
  port,
  text(MAX_ADDRESS_CHARACTERS),
);

/** @param news of this side @param roster of the street @returns its bytes */
export function encodeDoorNews(news: DoorNews, { chainId }: Pick<Roster, "chainId">): Uint8Array {
  return encode([
    VERSION,
    chainMark(chainId),
    news.records.slice(0, MAX_RECORDS).map(cborDoorRecord),
    [...news.known].slice(0, MAX_MEMBERS).map(([member, counter]) => [memberIdBytes(member), counter]),
    news.connected.slice(0, MAX_MEMBERS).map(memberIdBytes),
    news.seenHost,
    news.calledPort,
    news.callMeAt,
  ]);
}

/** @param received untrusted @param roster of the street @returns the news, its records unverified */
export function readDoorNews(
  received: Uint8Array,
  { chainId }: Pick<Roster, "chainId">,
): Verdict<DoorNews, DecodeRefusal | "WRONG_MICROGRID"> {
  const decoded = decode(received, decoder, MAX_DOOR_NEWS_BYTES);
  if (decoded.kind !== "accept") return decoded;
  const [, mark, records, known, connected, seenHost, calledPort, callMeAt] = decoded.value;
  if (!equalBytes(mark, chainMark(chainId))) return reject("WRONG_MICROGRID");
  return accept({ records, known: new Map(known), connected, seenHost, calledPort, callMeAt });
}
