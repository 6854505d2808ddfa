/** Samples of the index of a gateway's encrypted copy, and of the requests and responses about such copies. */

import { type BackupIndex, type CopyBody, headFor } from "../../../../agent/core/records/backupCopy.ts";
import type { BackupRequest, BackupResponse } from "../../../../agent/core/records/backupMessage.ts";
import { ANNA, BEN, type ByKind, bytesFrom, CHAIN_ID, hashFrom, keyFrom, signatureFrom } from "./values.ts";

const BODY: CopyBody = {
  blocks: [
    { digest: hashFrom(0x82), bytes: 4_136 },
    { digest: hashFrom(0x83), bytes: 8_232 },
  ],
  sealed: bytesFrom(0x84, 9),
};

const HEAD = headFor(
  {
    chainId: CHAIN_ID,
    ownerKey: keyFrom(0x85),
    order: 12_289,
    madeAtMs: 1_791_301_623_000,
    height: 1_624,
    code: "C8RM",
    endedCodes: ["B7QK", "A3XM"],
  },
  BODY,
);
const SIGNED_HEAD = { head: HEAD, signature: signatureFrom(0x86) };

export const BACKUP_INDEX: BackupIndex = { ...SIGNED_HEAD, body: BODY };

export const BACKUP_REQUESTS: ByKind<BackupRequest> = {
  heads: { kind: "heads", owner: ANNA },
  read: { kind: "read", owner: ANNA, digest: hashFrom(0x87) },
  offer: {
    kind: "offer",
    owner: ANNA,
    index: bytesFrom(0x88, 7),
    replaces: 8_194,
    signature: signatureFrom(0x89),
  },
  put: { kind: "put", owner: ANNA, block: bytesFrom(0x8a, 6) },
  check: { kind: "check", owner: ANNA, copy: hashFrom(0x8b), nonce: hashFrom(0x8c) },
  remind: { kind: "remind", holder: BEN },
};

export const BACKUP_RESPONSES: ByKind<BackupResponse> = {
  heads: { kind: "heads", heads: [SIGNED_HEAD] },
  lacks: { kind: "lacks", digests: [hashFrom(0x8d), hashFrom(0x8e)] },
  checked: { kind: "checked", held: null, proof: null },
};
