/** Vectors of the messages of a requested recovery. */

import type { Epoch } from "../../../../agent/core/membership/epoch.ts";
import {
  answerSignBytes,
  encodeDocument,
  type RecoveryAnswer,
  readDocument,
  requestId,
  requestSignBytes,
  type SignedAnswer,
  type SignedRequest,
} from "../../../../agent/core/wire/recoveryDocuments.ts";
import {
  encodeDocumentList,
  encodePiece,
  encodeQuery,
  type RecoveryQuery,
  readDocumentList,
  readPiece,
  readQuery,
} from "../../../../agent/core/wire/recoveryQuery.ts";
import {
  ANSWER_FLAGS,
  type AnswerSample,
  RECOVERY_ANSWERS,
  RECOVERY_QUERIES,
  RECOVERY_REQUESTS,
} from "../samples/recovery.ts";
import { bytesFrom, CHAIN_ID, EPOCH, hashFrom, signatureFrom } from "../samples/values.ts";
import { accepted, hex, vectorsOf } from "../vector.ts";

const signature = signatureFrom(0x45);
const epoch = { chainId: CHAIN_ID, number: EPOCH } as Epoch;

export const RECOVERY_VECTORS = {
  ...vectorsOf("recovery request", RECOVERY_REQUESTS, {
    encode: (request) => encodeDocument({ kind: "request", request, signature }),
    decode: (encoded) => (accepted(readDocument(encoded)) as SignedRequest).request,
    facts: (request) => ({ id: requestId(request), signBytes: hex(requestSignBytes(request, epoch)) }),
  }),
  ...vectorsOf("recovery answer", RECOVERY_ANSWERS, {
    encode: (sample) => encodeDocument({ kind: "answer", answer: answerOf(sample), signature }),
    decode: (encoded) => sampleOf((accepted(readDocument(encoded)) as SignedAnswer).answer),
    facts: (sample) => ({ signBytes: hex(answerSignBytes(answerOf(sample), epoch)) }),
  }),
  ...vectorsOf(
    "recovery document",
    { genesis: { kind: "genesis", file: bytesFrom(0x46, 7) } as const },
    { encode: encodeDocument, decode: (encoded) => accepted(readDocument(encoded)) },
  ),
  ...vectorsOf<RecoveryQuery>("recovery query", RECOVERY_QUERIES, {
    encode: encodeQuery,
    decode: (encoded) => accepted(readQuery(encoded)),
  }),
  ...vectorsOf(
    "recovery response",
    { list: [hashFrom(0x47), hashFrom(0x48)] },
    { encode: encodeDocumentList, decode: (encoded) => accepted(readDocumentList(encoded)) },
  ),
  ...vectorsOf(
    "recovery response",
    { piece: bytesFrom(0x49, 9) },
    { encode: (document) => encodePiece(document, 0), decode: (encoded) => accepted(readPiece(encoded)) },
  ),
};

function answerOf({ flags, ...fields }: AnswerSample): RecoveryAnswer {
  return {
    ...fields,
    ...Object.fromEntries(ANSWER_FLAGS.map((flag) => [flag, flags.includes(flag)])),
  } as RecoveryAnswer;
}

function sampleOf(answer: RecoveryAnswer): AnswerSample {
  const { member, request, counter, report } = answer;
  return { member, request, counter, report, flags: ANSWER_FLAGS.filter((flag) => answer[flag]) };
}
