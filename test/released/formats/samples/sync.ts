/** Samples of the requests and answers with which gateways catch up and find each other. */

import { GRID_ADMIN, type TransactionSigner } from "../../../../agent/core/ledger/state/transaction.ts";
import type { SignedPublicPeerRecord } from "../../../../agent/core/membership/publicPeerRecord.ts";
import type { Roster, RosterMember } from "../../../../agent/core/membership/roster.ts";
import { height, intervalIndex, round, unixMs } from "../../../../agent/core/units.ts";
import type { GatewayReport } from "../../../../agent/core/wire/gatewayReports.ts";
import type { Wrapped } from "../../../../agent/core/wire/newerTopic.ts";
import type { PublicPeerUpdate } from "../../../../agent/core/wire/publicPeerUpdate.ts";
import type { RosterHistoryPage } from "../../../../agent/core/wire/rosterHistoryAnswer.ts";
import type { SnapshotPiece } from "../../../../agent/core/wire/snapshotAnswer.ts";
import type { SnapshotRequest } from "../../../../agent/core/wire/snapshotRequest.ts";
import type { SyncAnswer } from "../../../../agent/core/wire/syncAnswer.ts";
import type { SyncSummary } from "../../../../agent/core/wire/syncRequest.ts";
import { ENROLMENT } from "./membership.ts";
import {
  ANNA,
  BEN,
  type ByKind,
  bytesFrom,
  CARA,
  CHAIN_ID,
  DAVID,
  EPOCH,
  eachAlone,
  hashFrom,
  type OptionalFields,
  type Samples,
  signatureFrom,
} from "./values.ts";

const MEMBERS = [ANNA, BEN, CARA, DAVID].map(
  (id): RosterMember => ({ ...ENROLMENT.body, id, address: `address of ${id}`, isVoter: true }),
);

export const ROSTER: Roster = {
  microgridId: "elm-street",
  chainId: CHAIN_ID,
  epoch: EPOCH,
  members: MEMBERS,
  byId: new Map(MEMBERS.map((member) => [member.id, member])),
};

const EMPTY_SUMMARY: SyncSummary = {
  head: height(1_401),
  round: round(2),
  nextInterval: intervalIndex(14_003),
  votes: [],
  bodies: [],
  wanted: [],
  readings: [],
  late: [],
  transactions: new Map(),
};

export const SYNC_REQUESTS: Samples<SyncSummary> = {
  empty: EMPTY_SUMMARY,
  "all fields": {
    ...EMPTY_SUMMARY,
    votes: [
      {
        round: round(1),
        voters: {
          "round-change": new Set([ANNA]),
          proposal: new Set([BEN]),
          prepare: new Set([CARA, DAVID]),
          commit: new Set([DAVID]),
        },
      },
    ],
    bodies: [hashFrom(0xd1)],
    wanted: [hashFrom(0xd2)],
    readings: [{ interval: intervalIndex(14_004), members: new Set([ANNA, CARA]) }],
    late: [
      { member: BEN, readings: new Set([intervalIndex(13_995)]), spans: new Set([intervalIndex(13_976)]) },
    ],
    transactions: new Map<TransactionSigner, readonly number[]>([
      [CARA, [17, 18, 20]],
      [GRID_ADMIN, [29]],
    ]),
    knows: 4,
  },
  ...eachAlone(EMPTY_SUMMARY, { knows: 4 } satisfies OptionalFields<SyncSummary>),
};

const EMPTY_ANSWER: SyncAnswer = {
  head: height(1_405),
  round: round(6),
  lowest: height(1_207),
  nowMs: null,
  blocks: [],
  bodies: [],
  votes: [],
  transactions: [],
  readings: [],
};

export const SYNC_ANSWERS: Samples<SyncAnswer> = {
  empty: EMPTY_ANSWER,
  "all fields": {
    ...EMPTY_ANSWER,
    nowMs: unixMs(1_790_000_000_008),
    blocks: [{ block: bytesFrom(0xd3, 5), certificate: bytesFrom(0xd4, 6) }],
    bodies: [bytesFrom(0xd5, 7)],
    votes: [bytesFrom(0xd6, 8)],
    transactions: [bytesFrom(0xd7, 9)],
    readings: [bytesFrom(0xd8, 10)],
    needs: 4,
  },
  ...eachAlone(EMPTY_ANSWER, { needs: 3 } satisfies OptionalFields<SyncAnswer>),
};

export const SNAPSHOT_REQUESTS: ByKind<SnapshotRequest> & Samples<SnapshotRequest> = {
  piece: { kind: "piece", height: height(1_409), offset: 1_410 },
  "piece of the newest": { kind: "piece", height: null, offset: 0 },
  trail: { kind: "trail", above: height(1_411), until: height(1_412) },
};

const PIECE = { height: height(1_413), totalBytes: 14_014, offset: 1_415, bytes: bytesFrom(0xd9, 5) };

export const SNAPSHOT_PIECES: Samples<SnapshotPiece> = {
  "with its proof": { ...PIECE, proof: { block: bytesFrom(0xda, 6), certificate: bytesFrom(0xdb, 7) } },
  "without a proof": { ...PIECE, proof: null },
};

export const TRAIL_PAGES: Samples<RosterHistoryPage> = {
  last: { entries: [bytesFrom(0xdc, 5), bytesFrom(0xdd, 6)], hasMore: false },
};

export const ADDRESS_RECORD: SignedPublicPeerRecord = {
  record: { member: ANNA, counter: 1_416, addresses: ["/ip4/198.51.100.17/tcp/4001"] },
  signature: signatureFrom(0xde),
};

export const ADDRESS_NEWS: Samples<PublicPeerUpdate> = {
  "all fields": {
    records: [ADDRESS_RECORD],
    known: new Map([[BEN, 1_418]]),
    connected: [CARA],
    seenHost: "203.0.113.19",
    dialledPort: 4_020,
    dialBackAddress: "/ip4/203.0.113.21/tcp/4022",
  },
};

export const NEWER_MESSAGES: Samples<Wrapped & { readonly needs: number }> = {
  votes: { needs: 3, channel: "votes", bytes: bytesFrom(0xdf, 5) },
  transactions: { needs: 4, channel: "transactions", bytes: bytesFrom(0xe0, 6) },
};

export const GATEWAY_REPORTS: readonly GatewayReport[] = [
  { member: ANNA, counter: 1_901, release: "0.6.0", blocker: null, signature: signatureFrom(0x8f) },
  { member: BEN, counter: 1_902, release: "0.6.0.1", blocker: "AMNESIA", signature: signatureFrom(0x90) },
];
