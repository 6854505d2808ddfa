/** The file in which the treasurer's gateway keeps a handover until its block. */

import { join } from "node:path";
import { MAX_TRANSACTION_BYTES, MAX_WAITING_OF_GRID_ADMIN } from "../../core/ledger/state/transaction.ts";
import { removeDurably, replaceDurably } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";

const MAX_BYTES = (MAX_WAITING_OF_GRID_ADMIN + 1) * MAX_TRANSACTION_BYTES;

export function waitingHandoverFile(dataDirectory: string) {
  const path = join(dataDirectory, "waiting-handover.cbor");
  return {
    read: () => readSmallFile(path, MAX_BYTES),
    keep: (bytes: Uint8Array | null) => (bytes === null ? removeDurably(path) : replaceDurably(path, bytes)),
  };
}
