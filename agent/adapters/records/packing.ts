/**
 * Deflated, padded with zeros, sealed. How well a day compresses tells whether anybody was at home, so a block has one
 * of few sizes.
 *
 * @source docs/records.md, "A record"
 */
import { randomBytes } from "node:crypto";
import { promisify } from "node:util";
import { deflateRaw, inflateRaw } from "node:zlib";
import { MAX_CONTENT_BYTES } from "../../core/records/content.ts";
import { MAX_RECORD_BYTES } from "../../core/records/entry.ts";
import { SEAL_BYTES, SEALING_KEY_BYTES, seal, unseal } from "../../core/sealing.ts";
import type { RecordPacking } from "../../ports/records.ts";

/** A busy day of two meters fits the first, as a quiet one does. */
const SIZE_CLASSES = [8, 4, 2, 1].map((share) => MAX_RECORD_BYTES / share);

export const PACKING: RecordPacking = {
  pack: async (content, key, boundTo) => {
    const deflated = await promisify(deflateRaw)(content);
    const size = SIZE_CLASSES.find((one) => one >= deflated.length + SEAL_BYTES);
    if (size === undefined) return null;
    const padded = new Uint8Array(size - SEAL_BYTES);
    padded.set(deflated);
    return seal(padded, key, boundTo, randomBytes(SEALING_KEY_BYTES));
  },
  unpack: async (block, key, boundTo) => {
    const padded = unseal(block, key, boundTo);
    // Deflate marks its own end.
    return padded && promisify(inflateRaw)(padded, { maxOutputLength: MAX_CONTENT_BYTES }).catch(() => null);
  },
};
