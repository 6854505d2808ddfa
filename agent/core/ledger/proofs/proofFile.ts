/**
 * A proof as a file. Its excerpts are of consecutive blocks, the certificate is that of the last, and the trail leads to
 * the members of each. There is no checksum: every byte is proven, or follows from those that are.
 *
 *     ["edso-proof", format, keys, excerpts, certificate, trail]
 *
 * @source docs/proofs.md, "The file"
 */

import { bytes, type DecodeRefusal, decode, encode, list, oneOf, text, tuple } from "../../codec.ts";
import { MAX_CERTIFICATE_BYTES } from "../../consensus/certificateCodec.ts";
import type { MemberId } from "../../membership/address.ts";
import { baseHeight, epochAt } from "../../membership/epoch.ts";
import { height } from "../../units.ts";
import { accept, type Verdict } from "../../verdict.ts";
import { MAX_TRAIL_ENTRY_BYTES, readTrailEntry } from "../chain/trailEntry.ts";
import {
  encodeExcerpt,
  MAX_EXCERPT_BYTES,
  type ProvenExcerpt,
  readExcerpt,
} from "../reports/provenExcerpt.ts";
import type { LedgerContext } from "../state/context.ts";
import { certificateOf, epochEndAt } from "./knownRosters.ts";
import { factsAbout, isAbout, ownFacts, type Subject, withPathsOf } from "./shownFacts.ts";

/** Longest proof: some three months of quarters of an hour, which a phone still checks. */
export const MAX_PROOF_BYTES = 16_777_216;

/** No header is shorter than 128 bytes, and every excerpt and entry has one. */
const MAX_HEADERS = MAX_PROOF_BYTES / 128;

/** Keys that one household has within a proof. */
const MAX_PROOF_KEYS = 64;

/** Of a meter's address; a tenant's account has fewer. */
const MAX_KEY_CHARACTERS = 44;

const MARK = "edso-proof";
const FORMAT = 1;

/** What a proof holds. */
export type Proof = {
  /** Of the household that it is about. */
  readonly keys: ReadonlySet<MemberId>;
  /** Those without facts lead on to a block whose certificate is kept. */
  readonly excerpts: readonly ProvenExcerpt[];
  readonly certificate: Uint8Array;
  readonly trail: readonly Uint8Array[];
};

/**
 * @param context of the chain
 * @param subject that is to be proven
 * @param kept by a gateway: whole excerpts, and at least the trail that they need
 * @returns the file
 */
export function makeProof(context: LedgerContext, subject: Subject, kept: Proof): Uint8Array {
  const excerpts = kept.excerpts.map((excerpt) => withPathsOf(factsAbout(excerpt, subject), excerpt));
  const certificate = certificateOf(
    context,
    excerpts.at(-1)?.block.header.height ?? height(0),
    kept.certificate,
  );
  return encodeProof(context, { ...kept, excerpts, certificate });
}

/** @param context of the chain @param proof any @returns its one encoding, without what it does not need */
export function encodeProof(
  context: LedgerContext,
  { keys, excerpts, certificate, trail }: Proof,
): Uint8Array {
  const [first = height(0), last = first] = [0, -1].map((end) => excerpts.at(end)?.block.header.height);
  const named = [...keys].filter((key) => excerpts.some((excerpt) => isAbout(excerpt, key))).sort();
  const isNeeded = (entry: Uint8Array) => {
    const read = readTrailEntry(entry);
    const at = read.kind === "accept" ? read.value.header.height : last;
    return at > baseHeight(epochAt(context.epochs, first)) && at < last && epochEndAt(context, at) === null;
  };
  return encode([
    MARK,
    FORMAT,
    named,
    excerpts.map((excerpt) => encodeExcerpt(withPathsOf(ownFacts(excerpt, new Set(named)), excerpt))),
    certificate,
    trail.filter(isNeeded),
  ]);
}

/** @param encoded untrusted @returns the proof, or why the bytes are none; nothing is verified */
export function readProof(encoded: Uint8Array): Verdict<Proof, DecodeRefusal> {
  const decoded = decode(encoded, proofDecoder, MAX_PROOF_BYTES);
  if (decoded.kind !== "accept") return decoded;
  const [, , keys, parts, certificate, trail] = decoded.value;
  const excerpts: ProvenExcerpt[] = [];
  for (const part of parts) {
    const read = readExcerpt(part);
    if (read.kind !== "accept") return read;
    excerpts.push(read.value);
  }
  return accept({ keys: new Set(keys as readonly MemberId[]), excerpts, certificate, trail });
}

const proofDecoder = tuple(
  oneOf([MARK]),
  oneOf([FORMAT]),
  list(text(MAX_KEY_CHARACTERS), MAX_PROOF_KEYS),
  list(bytes(0, MAX_EXCERPT_BYTES), MAX_HEADERS),
  bytes(0, MAX_CERTIFICATE_BYTES),
  list(bytes(0, MAX_TRAIL_ENTRY_BYTES), MAX_HEADERS),
);
