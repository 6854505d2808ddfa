/**
 * What a home is shown about a street's terms for records before it joins, and what it has accepted.
 *
 * @source docs/reference/protocol/records.md, "Terms at setup"
 */
import { fromHex, toHex } from "../bytes.ts";
import { bytes, type Cbor, count, nullable, tuple } from "../codec.ts";
import { PUBLIC_KEY_BYTES } from "../signature.ts";
import { protocolVersionOf, SINCE } from "./contracts.ts";
import { MAX_COPIES, RECORD_DAYS, type RecordTerms } from "./recordTerms.ts";

type Contracts = Parameters<typeof protocolVersionOf>[0];

/** The part of a street's terms that affects a household's privacy. */
export type RecordOffer = Pick<RecordTerms, "copies" | "inquiryDays"> & {
  /** The Regulator's public key in hexadecimal. */
  readonly regulatorKey: string;
};

/** A household accepts records, and inquiries up to `inquiryDays` back. A null key accepts any Regulator. */
export type RecordConsent = { readonly inquiryDays: number; readonly regulatorKey: string | null };

/** Whether a home must accept the terms before it joins. `in-new-streets` asks only in streets founded with version 5 or later. */
export type ConsentNeed = boolean | "in-new-streets";

/** Returns true if a home must accept the terms of the street whose genesis has these contracts. */
export function isConsentNeeded(need: ConsentNeed, contracts: Contracts): boolean {
  return need === "in-new-streets" ? protocolVersionOf(contracts) >= SINCE.inquiries : need;
}

/** Returns the offer for a street's terms, or null if the street keeps no records. */
export function recordOfferOf(terms: RecordTerms | undefined, regulatorKey: Uint8Array): RecordOffer | null {
  if (terms === undefined) return null;
  return { copies: terms.copies, inquiryDays: terms.inquiryDays, regulatorKey: toHex(regulatorKey) };
}

/** Returns true if an offer gives the Regulator no more access than the household has accepted. */
export function isAccepted(
  { inquiryDays, regulatorKey }: RecordOffer,
  consent: RecordConsent | null,
): boolean {
  if (consent === null || inquiryDays > consent.inquiryDays) return false;
  return inquiryDays === 0 || (consent.regulatorKey ?? regulatorKey) === regulatorKey;
}

/** Converts an offer to its CBOR value. */
export function cborRecordOffer({ copies, inquiryDays, regulatorKey }: RecordOffer): Cbor {
  return [copies, inquiryDays, fromHex(regulatorKey)];
}

/** Decoder of {@link cborRecordOffer}. */
export function recordOfferDecoder(value: unknown): RecordOffer {
  const [copies, inquiryDays, key] = tuple(
    count(MAX_COPIES),
    count(RECORD_DAYS),
    bytes(PUBLIC_KEY_BYTES),
  )(value);
  return { copies, inquiryDays, regulatorKey: toHex(key) };
}

/** Converts a consent to its CBOR value. */
export function cborRecordConsent({ inquiryDays, regulatorKey }: RecordConsent): Cbor {
  return [inquiryDays, regulatorKey === null ? null : fromHex(regulatorKey)];
}

/** Decoder of {@link cborRecordConsent}. */
export function recordConsentDecoder(value: unknown): RecordConsent {
  const [inquiryDays, key] = tuple(count(RECORD_DAYS), nullable(bytes(PUBLIC_KEY_BYTES)))(value);
  return { inquiryDays, regulatorKey: key && toHex(key) };
}

/** Explains to a household what the terms mean for it, in one or two paragraphs. */
export function recordOfferLines(offer: RecordOffer | null): readonly string[] {
  if (offer === null)
    return ["This street keeps no encrypted load profiles. A home's load profile stays on its own gateway."];
  const { copies, inquiryDays, regulatorKey } = offer;
  return [
    `Encrypted load profiles: each gateway encrypts its home's power, measured every ten seconds, and keeps it for ${RECORD_DAYS} days. Up to ${copies} neighbours keep copies that they cannot read. A household can share or erase its own.`,
    inquiryDays === 0
      ? "Nobody can read a home's load profile without the household's permission, not even the Regulator."
      : `Right of inquiry: the Regulator can read the last ${inquiryDays} days of any home without asking. These show when people are at home and which appliances they use. It must give a reason, and the household is told each time. The right belongs to the holder of the key ${regulatorKey}. edso cannot tell whether that is the street's administrator, so ask who holds it.`,
  ];
}
