/** Samples of the acts on encrypted records, and of their register in the ledger state. */

import type { RecordsAct } from "../../../../agent/core/records/act.ts";
import type { Decision } from "../../../../agent/core/records/decision.ts";
import type { RecordEntry } from "../../../../agent/core/records/entry.ts";
import type { ListedInquiry, SignedInquiry } from "../../../../agent/core/records/inquiry.ts";
import type { Reader } from "../../../../agent/core/records/reader.ts";
import type { Grant, Register } from "../../../../agent/core/records/register.ts";
import type { TimeRange } from "../../../../agent/core/records/timeRange.ts";
import { RECORD_TERMS } from "./membership.ts";
import { ANNA, BEN, type ByKind, CARA, hashFrom, hexFrom, type Samples, signatureFrom } from "./values.ts";

export const SPAN: TimeRange = { from: 1_790_000_001, to: 1_790_086_402 };
export const READER: Reader = { key: `03${hexFrom(0x61, 32)}`, wrapTo: hexFrom(0x62, 32) };
export const RECORD_ENTRY: RecordEntry = { span: SPAN, digest: hashFrom(0x63), bytes: 6_004 };

const GRANT: Grant = { reader: READER, span: SPAN, untilSeconds: 1_795_000_005 };
const DECISION: Decision = {
  request: hexFrom(0x64, 8),
  reader: READER.key,
  owner: BEN,
  span: SPAN,
  atSeconds: 1_791_000_006,
  outcome: "grant",
};

export const SIGNED_INQUIRY: SignedInquiry = {
  inquiry: { owner: BEN, span: SPAN, atSeconds: 1_791_000_012 },
  signature: signatureFrom(0x72),
};

export const LISTED_INQUIRIES: readonly ListedInquiry[] = [
  { ...SIGNED_INQUIRY.inquiry, dueSeconds: 1_791_259_213, answer: { atSeconds: 1_791_300_014, records: 15 } },
  { owner: CARA, span: SPAN, atSeconds: 1_791_000_016, dueSeconds: 1_791_259_217, answer: null },
];

export const RECORDS_ACTS: ByKind<RecordsAct> & Samples<RecordsAct> = {
  terms: { kind: "terms", terms: RECORD_TERMS },
  "terms without keepers": { kind: "terms", terms: { ...RECORD_TERMS, keepers: null } },
  record: { kind: "record", entry: RECORD_ENTRY },
  grant: { kind: "grant", grant: GRANT },
  revoke: { kind: "revoke", reader: READER.key },
  erase: { kind: "erase", span: SPAN },
  decisions: {
    kind: "decisions",
    decisions: [DECISION, { ...DECISION, owner: CARA, outcome: "ACCESS_REVOKED" }],
  },
  inquiry: { kind: "inquiry", signed: SIGNED_INQUIRY },
  answer: { kind: "answer", askedSeconds: 1_791_000_018, records: 19 },
};

export const RECORDS_REGISTER: Register = {
  terms: RECORD_TERMS,
  inquiryFrom: 1_780_000_007,
  pages: [
    {
      owner: ANNA,
      recordedTo: 1_792_000_008,
      erased: [{ from: 1_781_000_009, to: 1_782_000_010 }],
      grants: [{ grant: GRANT, isRevoked: true }],
      decisions: 61,
      decidedAt: 6_011,
    },
  ],
};
