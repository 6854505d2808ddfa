/** Vectors of the requests and answers between two gateways of a street. */

import { encode } from "../../../../agent/core/codec.ts";
import { aliasOf, Directory, markOf } from "../../../../agent/core/membership/directory.ts";
import {
  cborPublicPeerRecord,
  publicPeerRecordDecoder,
  publicPeerSignBytes,
} from "../../../../agent/core/membership/publicPeerRecord.ts";
import { plainNamesIn, readerOf, sealDirectory } from "../../../../agent/core/membership/sealedDirectory.ts";
import { encodeContent, readContent } from "../../../../agent/core/records/content.ts";
import {
  encodeQuestion,
  encodeRecordsAnswer,
  type RecordsAnswer,
  type RecordsQuestion,
  readQuestion,
  readRecordsAnswer,
} from "../../../../agent/core/records/message.ts";
import { publicKeyOf } from "../../../../agent/core/signature.ts";
import {
  encodeDirectoryRequest,
  readDirectoryRequest,
} from "../../../../agent/core/wire/directoryRequest.ts";
import {
  encodeGatewayReports,
  gatewayReportSignBytes,
  readGatewayReports,
} from "../../../../agent/core/wire/gatewayReports.ts";
import {
  encodePublicPeerUpdate,
  readPublicPeerUpdate,
} from "../../../../agent/core/wire/publicPeerUpdate.ts";
import {
  encodeRosterHistoryPage,
  readRosterHistoryPage,
} from "../../../../agent/core/wire/rosterHistoryAnswer.ts";
import { encodeSnapshotPiece, readSnapshotPiece } from "../../../../agent/core/wire/snapshotAnswer.ts";
import { encodeSnapshotRequest, readSnapshotRequest } from "../../../../agent/core/wire/snapshotRequest.ts";
import { encodeSyncAnswer, readSyncAnswer } from "../../../../agent/core/wire/syncAnswer.ts";
import { encodeSyncRequest, readSyncRequest } from "../../../../agent/core/wire/syncRequest.ts";
import { RECORD_CONTENT, RECORDS_ANSWERS, RECORDS_QUESTIONS } from "../samples/recordMessages.ts";
import { SPAN } from "../samples/records.ts";
import {
  ADDRESS_NEWS,
  ADDRESS_RECORD,
  GATEWAY_REPORTS,
  ROSTER,
  SNAPSHOT_PIECES,
  SNAPSHOT_REQUESTS,
  SYNC_ANSWERS,
  SYNC_REQUESTS,
  TRAIL_PAGES,
} from "../samples/sync.ts";
import { bytesFrom, CHAIN_ID, keyFrom } from "../samples/values.ts";
import { accepted, decodingWith, hex, vectorsOf } from "../vector.ts";

export const REQUEST_VECTORS = {
  ...vectorsOf("sync request", SYNC_REQUESTS, {
    encode: (summary) => encodeSyncRequest(summary, ROSTER),
    decode: (encoded, { head }) => accepted(readSyncRequest(encoded, ROSTER, head)),
  }),
  ...vectorsOf("sync answer", SYNC_ANSWERS, {
    encode: (answer) => encodeSyncAnswer(answer, CHAIN_ID),
    decode: (encoded) => accepted(readSyncAnswer(encoded, CHAIN_ID, encoded.length)),
  }),
  ...vectorsOf("snapshot request", SNAPSHOT_REQUESTS, {
    encode: (request) => encodeSnapshotRequest(request, ROSTER),
    decode: (encoded) => accepted(readSnapshotRequest(encoded, ROSTER)),
  }),
  ...vectorsOf("snapshot piece", SNAPSHOT_PIECES, {
    encode: (piece) => encodeSnapshotPiece(piece, CHAIN_ID),
    decode: (encoded) => accepted(readSnapshotPiece(encoded, CHAIN_ID, encoded.length)),
  }),
  ...vectorsOf("trail page", TRAIL_PAGES, {
    encode: (page) => encodeRosterHistoryPage(page, CHAIN_ID),
    decode: (encoded) => accepted(readRosterHistoryPage(encoded, CHAIN_ID, encoded.length)),
  }),
  ...vectorsOf(
    "directory request",
    { "with the key": { wantsKey: true }, "without the key": { wantsKey: false } },
    { encode: ({ wantsKey }) => encodeDirectoryRequest(wantsKey), decode: readDirectoryRequest },
  ),
  ...vectorsOf(
    "directory answer",
    { plain: { key: bytesFrom(0xe1, 32), words: ["house-1", "north"] } },
    {
      encode: ({ key, words }) => sealDirectory(key, words, [publicKeyOf(bytesFrom(0x01, 32))]),
      decode: (encoded, { key }) => {
        // The reader recovers the directory's key from the answer; the mark only lets it recognise that key.
        const directory = new Directory(keyFrom(0xe2), markOf(key, keyFrom(0xe2)));
        const words = plainNamesIn(directory, encoded, readerOf(bytesFrom(0x01, 32)));
        return { key: directory.key, words };
      },
      facts: ({ key }) => ({ alias: aliasOf(key, "house-1"), mark: hex(markOf(key, keyFrom(0xe2))) }),
    },
  ),
  ...vectorsOf(
    "address record",
    { plain: ADDRESS_RECORD },
    {
      encode: (signed) => encode(cborPublicPeerRecord(signed)),
      decode: decodingWith(publicPeerRecordDecoder),
      facts: ({ record }) => ({ signBytes: hex(publicPeerSignBytes(record, ROSTER)) }),
    },
  ),
  ...vectorsOf("address news", ADDRESS_NEWS, {
    encode: (news) => encodePublicPeerUpdate(news, ROSTER),
    decode: (encoded) => accepted(readPublicPeerUpdate(encoded, ROSTER)),
  }),
  ...vectorsOf(
    "gateway reports",
    { plain: GATEWAY_REPORTS },
    {
      encode: encodeGatewayReports,
      decode: (encoded) => accepted(readGatewayReports(encoded)),
      facts: (reports) => ({ signBytes: reports.map((one) => hex(gatewayReportSignBytes(one, CHAIN_ID))) }),
    },
  ),
  ...vectorsOf<RecordsQuestion>("records question", RECORDS_QUESTIONS, {
    encode: encodeQuestion,
    decode: (encoded) => accepted(readQuestion(encoded)),
  }),
  ...vectorsOf<RecordsAnswer>("records answer", RECORDS_ANSWERS, {
    encode: encodeRecordsAnswer,
    decode: readRecordsAnswer,
  }),
  ...vectorsOf(
    "record content",
    { plain: RECORD_CONTENT },
    { encode: encodeContent, decode: (encoded) => readContent(encoded, SPAN) },
  ),
};
