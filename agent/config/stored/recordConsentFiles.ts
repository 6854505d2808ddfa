/**
 * Stores the terms for records that a street has offered to this home, and what the household has accepted. The web
 * UI, the commands and the SD card's settings all use these two files.
 */
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { type Decoder, decode, encode } from "../../core/codec.ts";
import {
  cborRecordConsent,
  cborRecordOffer,
  isAccepted,
  type RecordConsent,
  type RecordOffer,
  recordConsentDecoder,
  recordOfferDecoder,
} from "../../core/membership/recordOffer.ts";
import { replaceDurably } from "../../files/durableFile.ts";

const OFFER_FILE = "offered-terms.cbor";
/** The name of the file with the household's consent. The SD card's settings can write it before any other file. */
export const CONSENT_FILE = "accepted-terms.cbor";
const MAX_FILE_BYTES = 64;

/** The terms that were last offered to this home, and whether it has accepted them. */
export type OfferedTerms = RecordOffer & { readonly isAccepted: boolean };

/** Returns the terms that were last offered, or null if there are none. */
export async function readOfferedTerms(dataDirectory: string): Promise<OfferedTerms | null> {
  const offer = await read(join(dataDirectory, OFFER_FILE), recordOfferDecoder);
  if (offer === null) return null;
  const consent = await read(join(dataDirectory, CONSENT_FILE), recordConsentDecoder);
  return { ...offer, isAccepted: isAccepted(offer, consent) };
}

/** Stores an offer for the household to see, and returns true if it has already accepted such terms. */
export async function keepOfferedTerms(dataDirectory: string, offer: RecordOffer): Promise<boolean> {
  await replaceDurably(join(dataDirectory, OFFER_FILE), encode(cborRecordOffer(offer)));
  return (await readOfferedTerms(dataDirectory))?.isAccepted === true;
}

/** Removes the offer of a street that this home no longer waits for. */
export function forgetOfferedTerms(dataDirectory: string): Promise<void> {
  return rm(join(dataDirectory, OFFER_FILE), { force: true });
}

/** Stores what the household accepts. Null withdraws an earlier consent. */
export function keepRecordConsent(dataDirectory: string, consent: RecordConsent | null): Promise<void> {
  const path = join(dataDirectory, CONSENT_FILE);
  return consent === null
    ? rm(path, { force: true })
    : replaceDurably(path, encode(cborRecordConsent(consent)));
}

/** Withdraws the consent to one street's terms. A consent from the SD card is for any street, so it stays. */
export async function withdrawConsent(dataDirectory: string): Promise<void> {
  const consent = await read(join(dataDirectory, CONSENT_FILE), recordConsentDecoder);
  if (consent?.regulatorKey !== null) await keepRecordConsent(dataDirectory, null);
}

/** An unreadable file counts as missing, so the household is asked again. */
async function read<Value>(path: string, decoder: Decoder<Value>): Promise<Value | null> {
  const stored = await readFile(path).catch(() => null);
  const decoded = stored && decode(Uint8Array.from(stored), decoder, MAX_FILE_BYTES);
  return decoded?.kind === "accept" ? decoded.value : null;
}
