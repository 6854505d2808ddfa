/** Stores what a gateway must remember about a requested recovery. */

import { join } from "node:path";
import { bytes, cborHash, decode, encode, hash, nullable, tuple } from "../../core/codec.ts";
import type { Hash } from "../../core/hash.ts";
import {
  type BoundReport,
  boundReportDecoder,
  cborBoundReport,
  MAX_DOCUMENT_BYTES,
} from "../../core/wire/recoveryDocuments.ts";
import { replaceDurably } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";

type Notes = {
  readonly request: Uint8Array | null;
  readonly confirmed: Hash | null;
  readonly report: BoundReport | null;
};

const RECOVERY_NOTES_FILE = "recovery.cbor";
const NO_NOTES: Notes = { request: null, confirmed: null, report: null };
const notesDecoder = tuple(
  hash,
  nullable(bytes(1, MAX_DOCUMENT_BYTES)),
  nullable(hash),
  nullable(boundReportDecoder),
);

/** Returns the store for the epoch with this chain id. A file that is damaged or of another epoch has no notes. */
export function recoveryNotesFile(dataDirectory: string, chainId: Hash) {
  const path = join(dataDirectory, RECOVERY_NOTES_FILE);
  return {
    notes: (): Notes => {
      const stored = readSmallFile(path, MAX_DOCUMENT_BYTES);
      const read = stored && decode(stored, notesDecoder, MAX_DOCUMENT_BYTES);
      if (read?.kind !== "accept" || read.value[0] !== chainId) return NO_NOTES;

      const [, request, confirmed, report] = read.value;
      return { request, confirmed, report };
    },
    keep: ({ request, confirmed, report }: Notes): Promise<void> =>
      replaceDurably(
        path,
        encode([cborHash(chainId), request, confirmed && cborHash(confirmed), cborBoundReport(report)]),
      ),
  };
}
