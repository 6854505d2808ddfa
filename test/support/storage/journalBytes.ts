/** Builds journal files in memory, for tests that damage their bytes. */
import { encodeHeader, encodeRecord } from "../../../agent/adapters/journal/journalFormat.ts";

/**
 * Returns a journal file and the offset of each record. The last offset is where the next record would start.
 * @param capacityBytes The size of the file.
 * @param firstNumber The number of the first record.
 */
export function journalBytes(
  format: string,
  capacityBytes: number,
  payloads: readonly Uint8Array[],
  firstNumber = 1,
): { readonly file: Buffer; readonly offsets: readonly number[] } {
  const file = Buffer.alloc(capacityBytes);
  const header = encodeHeader(format, capacityBytes, firstNumber);
  header.copy(file);
  const offsets = [header.length];
  for (const [index, payload] of payloads.entries()) {
    const record = encodeRecord({ number: firstNumber + index, payload });
    const offset = offsets.at(-1)!;
    record.copy(file, offset);
    offsets.push(offset + record.length);
  }
  return { file, offsets };
}
