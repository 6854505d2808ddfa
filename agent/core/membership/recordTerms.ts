/**
 * The GridAdmin's terms for encrypted load profiles (records), set in the genesis or by a transaction.
 * Without terms, a street stores no records.
 *
 * @source docs/reference/protocol/records.md, "Terms"
 */
import { type Cbor, count, list, nullable, tuple } from "../codec.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "./address.ts";

/** The retention period of a record: a year, plus time to settle it. After that, every gateway deletes it. */
export const RECORD_DAYS = 400;

/** The maximum number of copies. Each copy costs every gateway as much disk space as its own records. */
export const MAX_COPIES = 8;

/** The usual number of copies, which lets a record survive the loss of three gateways. */
export const DEFAULT_COPIES = 3;

/** The number of gateways in the largest street. */
export const MAX_KEEPERS = 200;

/** Who may store records, and on what terms. */
export type RecordTerms = {
  /** The members that may store records. Null allows all current and future members. */
  readonly keepers: readonly MemberId[] | null;
  /** The number of other gateways that hold a copy of each record. */
  readonly copies: number;
  /** How many days back the Regulator may read without a grant. 0 allows no such access. */
  readonly inquiryDays: number;
};

/** Returns true if a member may register records on the ledger. */
export function mayKeep({ keepers }: RecordTerms, member: MemberId): boolean {
  return keepers === null || keepers.includes(member);
}

/** Converts the terms to their CBOR value. */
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
