/** Decodes the entries of the outbox. */
import { decode } from "../../core/codec.ts";
import { MAX_READING_BYTES, type SignedReading, signedReading } from "../../core/metering/reading.ts";
import type { OutboxEntry } from "../../ports/outbox.ts";

/** After a standstill the outbox holds thousands of entries, and every block and every boundary scans them all. */
const decoded = new WeakMap<Uint8Array, SignedReading | null>();

/** Returns the reading in an entry, or null if the entry cannot be decoded. */
export function outboxReading({ bytes }: OutboxEntry): SignedReading | null {
  const known = decoded.get(bytes);
  if (known !== undefined) return known;

  const read = decode(bytes, signedReading, MAX_READING_BYTES);
  const signed = read.kind === "accept" ? read.value : null;
  decoded.set(bytes, signed);
  return signed;
}
