/** Vectors of the encrypted copies of gateways' backups. */

import {
  copyIdOf,
  encodeBackupIndex,
  headSignBytes,
  readBackupIndex,
} from "../../../../agent/core/records/backupCopy.ts";
import {
  offerSignBytes,
  proofSignBytes,
  withCheckedBlock,
} from "../../../../agent/core/records/backupMessage.ts";
import {
  encodeQuestion,
  encodeRecordsAnswer,
  type RecordsAnswer,
  type RecordsQuestion,
  readQuestion,
  readRecordsAnswer,
} from "../../../../agent/core/records/message.ts";
import { BACKUP_INDEX, BACKUP_REQUESTS, BACKUP_RESPONSES } from "../samples/copies.ts";
import { BEN, CHAIN_ID, mapSamples } from "../samples/values.ts";
import { accepted, hex, vectorsOf } from "../vector.ts";

export const COPY_VECTORS = {
  ...vectorsOf(
    "backup index",
    { plain: BACKUP_INDEX },
    {
      encode: encodeBackupIndex,
      decode: (encoded) => readBackupIndex(encoded, () => true),
      facts: ({ head }) => ({ id: copyIdOf(head), signBytes: hex(headSignBytes(head)) }),
    },
  ),
  ...vectorsOf<RecordsQuestion>(
    "backup request",
    mapSamples("", BACKUP_REQUESTS, (request) => ({ kind: "backup", request }) as const),
    { encode: encodeQuestion, decode: (encoded) => accepted(readQuestion(encoded)) },
  ),
  ...vectorsOf<RecordsAnswer>(
    "backup response",
    mapSamples("", BACKUP_RESPONSES, (response) => ({ kind: "backup", response }) as const),
    { encode: encodeRecordsAnswer, decode: readRecordsAnswer },
  ),
  ...vectorsOf(
    "sign bytes/backup offer",
    { plain: BACKUP_REQUESTS.offer },
    { encode: (offer) => offerSignBytes(CHAIN_ID, BEN, offer), decode: null },
  ),
  ...vectorsOf(
    "sign bytes/backup proof",
    { plain: BACKUP_REQUESTS.check },
    {
      encode: ({ copy, nonce }) =>
        proofSignBytes(CHAIN_ID, copy, withCheckedBlock(nonce, BACKUP_REQUESTS.put.block)),
      decode: null,
    },
  ),
};
