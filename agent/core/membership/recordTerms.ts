/**
 * The GridAdmin's one word on records, in the genesis or in a transaction. Without it a street keeps none.
 *
 * @source docs/records.md, "The street's terms"
 */
import { type Cbor, count, list, nullable, tuple } from "../codec.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "./address.ts";

/** A year and the time to settle it; then a record is dropped everywhere. */
export const RECORD_DAYS = 400;

/** Each copy costs every gateway as much room as its own records do. */
export const MAX_COPIES = 8;

/** The gateways of the largest street. */
export const MAX_KEEPERS = 200;

/** Who may keep records, and on what terms. */
export type RecordTerms = {
  /** Null for every member, also those to come. */
  readonly keepers: readonly MemberId[] | null;
  /** How many other gateways hold each record. */
  readonly copies: number;
  /** How many days back the Regulator may read without a grant; 0 for not at all. */
  readonly inquiryDays: number;
};

/** @returns true when that member may put records on the ledger */
export function mayKeep({ keepers }: RecordTerms, member: MemberId): boolean {
  return keepers === null || keepers.includes(member);
}

/** @returns their place in a message */
export function cborRecordTerms({ keepers, copies, inquiryDays }: RecordTerms): Cbor {
  return [keepers?.map(memberIdBytes) ?? null, copies, inquiryDays];
}

/** Decoder of {@link cborRecordTerms}. */
export function recordTermsDecoder(value: unknown): RecordTerms {
  const [keepers, copies, inquiryDays] = tuple(
    nullable(list(memberDecoder, MAX_KEEPERS)),
    count(MAX_COPIES),
    count(RECORD_DAYS),
  )(value);
  return { keepers, copies, inquiryDays };
}
