/** Samples of the questions and answers about encrypted records, and of a record's content. */

import type { RecordContent } from "../../../../agent/core/records/content.ts";
import type { KeyEnvelope } from "../../../../agent/core/records/keyEnvelope.ts";
import type { RecordsAnswer, RecordsQuestion } from "../../../../agent/core/records/message.ts";
import type { AccessRequest } from "../../../../agent/core/records/request.ts";
import { LISTED_INQUIRIES, READER, RECORD_ENTRY, SIGNED_INQUIRY, SPAN } from "./records.ts";
import {
  ANNA,
  BEN,
  type ByKind,
  bytesFrom,
  CARA,
  DAVID,
  hashFrom,
  hexFrom,
  signatureFrom,
} from "./values.ts";

export const ACCESS_REQUEST: AccessRequest = {
  reader: READER,
  owner: ANNA,
  microgridId: "elm-street",
  gridAdminId: "grid-admin-of-elm-street",
  span: SPAN,
  reason: "Prüfung of a bill",
  atSeconds: 1_791_001_601,
  nonce: bytesFrom(0x65, 16),
};

export const KEY_ENVELOPE: KeyEnvelope = {
  body: {
    ownerKey: `02${hexFrom(0x66, 32)}`,
    entry: RECORD_ENTRY,
    wrapTo: READER.wrapTo,
    wrapped: bytesFrom(0x67, 80),
  },
  signature: signatureFrom(0x68),
};

export const RECORDS_QUESTIONS: ByKind<RecordsQuestion> = {
  request: { kind: "request", signed: { request: ACCESS_REQUEST, signature: signatureFrom(0x69) } },
  block: { kind: "block", ticket: hexFrom(0x6a, 32), digest: hashFrom(0x6b) },
  inquiry: { kind: "inquiry", signed: SIGNED_INQUIRY },
  inquiries: { kind: "inquiries", atSeconds: 1_791_001_620, signature: signatureFrom(0x73) },
  stock: { kind: "stock", owner: BEN },
  hold: { kind: "hold", keyEnvelopes: [KEY_ENVELOPE], block: bytesFrom(0x6c, 5) },
  lost: { kind: "lost", gateway: CARA },
  receipt: { kind: "receipt", owner: DAVID, span: SPAN },
  copy: { kind: "copy", digest: hashFrom(0x74) },
  bills: {
    kind: "bills",
    request: { member: BEN, replyKey: bytesFrom(0x75, 32), bill: hashFrom(0x76), stored: [hashFrom(0x77)] },
    signature: signatureFrom(0x78),
  },
  backup: {
    kind: "backup",
    request: {
      kind: "offer",
      owner: CARA,
      index: bytesFrom(0x7b, 9),
      replaces: 4_097,
      signature: signatureFrom(0x7c),
    },
  },
  pass: { kind: "pass", to: ANNA, question: bytesFrom(0x6d, 6) },
};

export const RECORDS_ANSWERS: ByKind<RecordsAnswer> = {
  refused: { kind: "refused", code: "ACCESS_EXPIRED" },
  allowed: {
    kind: "allowed",
    rule: "inquiry",
    ticket: hexFrom(0x6e, 32),
    keyEnvelopes: [KEY_ENVELOPE],
    lacking: 2,
    next: 1_790_101_603,
  },
  block: { kind: "block", block: bytesFrom(0x6f, 7) },
  stock: { kind: "stock", records: [{ span: SPAN, mark: hexFrom(0x70, 4) }], roomBytes: 1_604_000 },
  receipt: { kind: "receipt", signature: signatureFrom(0x71) },
  inquiries: { kind: "inquiries", ledgerSeconds: 1_791_301_621, inquiries: LISTED_INQUIRIES },
  bills: { kind: "bills", wrapped: bytesFrom(0x79, 8), signature: signatureFrom(0x7a) },
  backup: {
    kind: "backup",
    response: {
      kind: "checked",
      held: {
        head: {
          chainId: hashFrom(0x7d),
          ownerKey: bytesFrom(0x7e, 33),
          order: 8_193,
          madeAtMs: 1_791_301_622_000,
          height: 1_623,
          code: "B7QK",
          endedCodes: ["A3XM"],
          bytes: 16_384,
          bodyHash: hashFrom(0x7f),
        },
        signature: signatureFrom(0x80),
      },
      proof: signatureFrom(0x81),
    },
  },
  done: { kind: "done" },
};

export const RECORD_CONTENT: RecordContent = {
  roles: ["generation", "consumption"],
  points: [
    { atMs: 1_790_000_005_000, meter: 0, activePowerW: -1_606, importWh: 16_007, exportWh: 16_108 },
    { atMs: 1_790_000_006_000, meter: 1, activePowerW: null, importWh: 26_009, exportWh: null },
    { atMs: 1_790_000_015_000, meter: 0, activePowerW: -1_610, importWh: 16_011, exportWh: 16_122 },
  ],
};
