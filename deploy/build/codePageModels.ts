/** Reduces the statistical models of jschardet to those of the two code pages that edso reads. */

import { deflateSync, inflateSync } from "node:zlib";

const PACKED = /(?<=^const data = ")[\w+/=]+(?=";$)/m;
const MAGIC = "CMD2";
const TABLE_BYTES = 65_536;
/** A model is named after its language and its encoding, such as `cs/cp1250`. */
const KEPT = /\/cp125[02]$/;

/**
 * Rewrites the module that holds the models, or returns null if its format has changed. The data has the magic, a
 * count, an entry for each model, and then a table for each. An entry has a name with its length, and a norm of 8 bytes.
 */
export function withOnlyCodePages(source: string): string | null {
  const packed = PACKED.exec(source)?.[0];
  if (packed === undefined) return null;
  const data = inflateSync(Buffer.from(packed, "base64"));
  if (data.toString("latin1", 0, 4) !== MAGIC) return null;

  const count = data.readUInt32BE(4);
  const firstTable = data.length - count * TABLE_BYTES;
  const entries: Buffer[] = [];
  const tables: Buffer[] = [];
  let at = 8;
  for (let model = 0; model < count; model += 1) {
    const nameEnd = at + 4 + data.readUInt32BE(at);
    if (KEPT.test(data.toString("utf8", at + 4, nameEnd))) {
      entries.push(data.subarray(at, nameEnd + 8));
      tables.push(data.subarray(firstTable + model * TABLE_BYTES).subarray(0, TABLE_BYTES));
    }
    at = nameEnd + 8;
  }
  if (at !== firstTable || entries.length === 0) return null;

  data.writeUInt32BE(entries.length, 4);
  const kept = Buffer.concat([data.subarray(0, 8), ...entries, ...tables]);
  return source.replace(PACKED, deflateSync(kept, { level: 9 }).toString("base64"));
}
