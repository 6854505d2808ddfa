/** Fetches a home's newest copy from its holders, as a backup file that only that home's backup code opens. */

import type { FoundCopyView } from "../../api/copies.ts";
import type { LocalApi } from "../../api/endpoints.ts";
import { fromHex } from "../../core/bytes.ts";
import type { Hash } from "../../core/hash.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { COPY_FILE_START, FRAME_LENGTH_BYTES, readBackupIndex } from "../../core/records/backupCopy.ts";
import { verifySignature } from "../../core/signature.ts";
import { copyFileBytes } from "./copyFile.ts";

export type FetchedCopy = {
  readonly found: FoundCopyView;
  /** The length of the file. */
  readonly length: number;
  /** @throws AppError `BACKUP_DAMAGED` if the holders have lost a block since the copy was found */
  bytes(): AsyncGenerator<Uint8Array, void>;
};

/** Returns null if no gateway that is online has a whole copy. */
export async function fetchCopy(
  agent: Pick<LocalApi, "findCopy" | "heldBlock">,
  member: MemberId,
): Promise<FetchedCopy | null> {
  const found = await agent.findCopy(member);
  const encoded = found && fromHex(found.index);
  const index = readBackupIndex(encoded, verifySignature);
  if (found === null || encoded === null || index === null) return null;

  const framing = COPY_FILE_START.length + (index.body.blocks.length + 1) * FRAME_LENGTH_BYTES;
  const block = (hash: Hash) => agent.heldBlock({ member, hash });
  return {
    found,
    length: framing + encoded.length + index.head.bytes,
    bytes: () => copyFileBytes({ index, block }, `the copy of ${found.name}`),
  };
}
