/** Deflates, pads and encrypts a block of a copy. It differs from a record only in its finer padding. */

import { randomBytes } from "node:crypto";
import { promisify } from "node:util";
import { deflateRaw, inflateRaw } from "node:zlib";
import { MAX_RECORD_BYTES } from "../../core/records/entry.ts";
import { SEAL_BYTES, SEALING_KEY_BYTES, seal, unseal } from "../../core/sealing.ts";
import type { RecordPacking } from "../../ports/records.ts";

/** A disk stores whole pages anyway, and the padding hides the size of a small change. */
const PAGE_BYTES = 4_096;

export const COPY_PACKING: RecordPacking = {
  pack: async (content, key, boundTo) => {
    const deflated = await promisify(deflateRaw)(content);
    const size = Math.ceil((deflated.length + SEAL_BYTES) / PAGE_BYTES) * PAGE_BYTES;
    if (size > MAX_RECORD_BYTES) return null;

    const padded = new Uint8Array(size - SEAL_BYTES);
    padded.set(deflated);
    return seal(padded, key, boundTo, randomBytes(SEALING_KEY_BYTES));
  },
  unpack: async (block, key, boundTo) => {
    const padded = unseal(block, key, boundTo);
    // A deflate stream marks its own end, so the padding is ignored.
    return padded && promisify(inflateRaw)(padded, { maxOutputLength: MAX_RECORD_BYTES }).catch(() => null);
  },
};
