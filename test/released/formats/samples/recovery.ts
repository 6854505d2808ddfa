/** Samples of the messages of a requested recovery. */

import type { RecoveryAnswer, RecoveryRequest } from "../../../../agent/core/wire/recoveryDocuments.ts";
import type { RecoveryQuery } from "../../../../agent/core/wire/recoveryQuery.ts";
import { ANNA, BEN, type ByKind, bytesFrom, CARA, DAVID, hashFrom, type Samples } from "./values.ts";

export const ANSWER_FLAGS = ["isAble", "isSound", "isConfirmed", "hasRenounced"] as const;
type Flag = (typeof ANSWER_FLAGS)[number];

/** An answer that names its true flags, because four flags cannot all have different values. */
export type AnswerSample = Omit<RecoveryAnswer, Flag> & { readonly flags: readonly Flag[] };

export const RECOVERY_REQUEST: RecoveryRequest = {
  number: 2,
  coordinator: ANNA,
  lost: [BEN, CARA],
  absent: [DAVID],
  height: 1_801,
};

export const RECOVERY_REQUESTS: Samples<RecoveryRequest> = {
  "all fields": RECOVERY_REQUEST,
  withdrawn: { number: 3, coordinator: null, lost: [], absent: [], height: null },
};

const ANSWER = { member: BEN, request: hashFrom(0x41), counter: 5, report: null };

export const RECOVERY_ANSWERS: Samples<AnswerSample> = {
  ...Object.fromEntries(ANSWER_FLAGS.map((flag) => [`only ${flag}`, { ...ANSWER, flags: [flag] }])),
  "all fields": {
    ...ANSWER,
    flags: ANSWER_FLAGS,
    report: { coordinator: ANNA, encoded: bytesFrom(0x42, 6) },
  },
};

export const RECOVERY_QUERIES: ByKind<RecoveryQuery> = {
  list: { kind: "list", epoch: 4, digest: hashFrom(0x43) },
  piece: { kind: "piece", document: hashFrom(0x44), offset: 131_072 },
};
