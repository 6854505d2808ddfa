/**
 * Headers with their certificates, as a light node is given them and keeps them. They tell nothing of any household.
 *
 * @source docs/proofs.md, "A light node"
 */

import { bytes, type DecodeRefusal, decode, encode, list, tuple } from "../../codec.ts";
import { MAX_CERTIFICATE_BYTES } from "../../consensus/certificateCodec.ts";
import type { Verdict } from "../../verdict.ts";
import { type BlockHeader, cborHeader, headerDecoder } from "../blocks/block.ts";
import { MAX_HEADER_BYTES } from "../blocks/header.ts";

/** Most in one answer or file: 72 kB with 20 voters. */
export const RUN_HEADERS = 64;

/** Longest encoded run. */
export const MAX_RUN_BYTES = RUN_HEADERS * (MAX_HEADER_BYTES + MAX_CERTIFICATE_BYTES);

/** A header, and what is said to have decided its block. */
export type CertifiedHeader = { readonly header: BlockHeader; readonly certificate: Uint8Array };

/** @param run by height @returns its bytes */
export function encodeHeaderRun(run: readonly CertifiedHeader[]): Uint8Array {
  return encode(run.map(({ header, certificate }) => [cborHeader(header), certificate]));
}

/** @param encoded untrusted @returns the run, or why it is none; nothing is verified */
export function readHeaderRun(encoded: Uint8Array): Verdict<readonly CertifiedHeader[], DecodeRefusal> {
  return decode(encoded, list(certifiedDecoder, RUN_HEADERS), MAX_RUN_BYTES);
}

function certifiedDecoder(value: unknown): CertifiedHeader {
  const [header, certificate] = tuple(headerDecoder, bytes(0, MAX_CERTIFICATE_BYTES))(value);
  return { header, certificate };
}
