/** Stores what a gateway must remember about a requested recovery. */

import { join } from "node:path";
import { bytes, cborHash, decode, encode, hash, list, nullable, tuple } from "../../core/codec.ts";
import type { Hash } from "../../core/hash.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../../core/membership/address.ts";
import { MAX_MEMBERS } from "../../core/membership/genesis.ts";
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
  readonly recovered: {
    readonly id: Hash;
    readonly file: Uint8Array;
    readonly lost: readonly MemberId[];
  } | null;
};

const RECOVERY_NOTES_FILE = "recovery.cbor";
/** A request, a report and a genesis each fit into one document. */
const MAX_NOTES_BYTES = 3 * MAX_DOCUMENT_BYTES;
const NO_NOTES: Notes = { request: null, confirmed: null, report: null, recovered: null };
const notesDecoder = tuple(
  hash,
  nullable(bytes(1, MAX_DOCUMENT_BYTES)),
  nullable(hash),
  nullable(boundReportDecoder),
  nullable(tuple(hash, bytes(1, MAX_NOTES_BYTES), list(memberDecoder, MAX_MEMBERS))),
);

/** Returns the store for the epoch with this chain id. A file that is damaged or of another epoch has no notes. */
export function recoveryNotesFile(dataDirectory: string, chainId: Hash) {
  const path = join(dataDirectory, RECOVERY_NOTES_FILE);
  return {
    notes: (): Notes => {
      const stored = readSmallFile(path, MAX_NOTES_BYTES);
      const read = stored && decode(stored, notesDecoder, MAX_NOTES_BYTES);
      if (read?.kind !== "accept" || read.value[0] !== chainId) return NO_NOTES;

      const [, request, confirmed, report, signed] = read.value;
      const recovered = signed && { id: signed[0], file: signed[1], lost: signed[2] };
      return { request, confirmed, report, recovered };
    },
    keep: ({ request, confirmed, report, recovered }: Notes): Promise<void> =>
      replaceDurably(
        path,
        encode([
          cborHash(chainId),
          request,
          confirmed && cborHash(confirmed),
          cborBoundReport(report),
          recovered && [cborHash(recovered.id), recovered.file, recovered.lost.map(memberIdBytes)],
        ]),
      ),
  };
}
