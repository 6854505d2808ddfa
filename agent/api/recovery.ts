/** The local API for a recovery that the GridAdmin has requested. */

import * as z from "zod";
import type { Hash } from "../core/hash.ts";
import type { Verdict } from "../core/verdict.ts";
import { MAX_DOCUMENT_BYTES } from "../core/wire/recoveryDocuments.ts";
import { REQUEST_STAGES } from "../core/wire/recoveryStage.ts";
import { STORING_PATIENCE_MS } from "./changes.ts";
import { hash, type InferReadonly } from "./commonSchemas.ts";
import { type Endpoint, jsonResponse } from "./endpoint.ts";
import { cborResponse } from "./history.ts";

const home = z.object({
  name: z.string(),
  isVoter: z.boolean().describe("False for a member whose answer does not count for the proof."),
  isOnline: z.boolean(),
  isLost: z.boolean().describe("True if the recovery declares this voter lost."),
  state: z.enum(["unanswered", "unable", "ready", "confirmed", "reported"]),
  isSound: z.boolean().describe("False if the gateway is known to have forgotten votes."),
  hasRenounced: z.boolean(),
  boundTo: z.string().nullable().describe("The only gateway on which this voter's report may be used."),
});

export const recoveryProgress = z.object({
  schema: z.literal("edso.recovery-progress/1"),
  self: z.string().describe("The name of this gateway."),
  stage: z.enum(["none", ...REQUEST_STAGES, "offered", "entering", "lost"]),
  id: hash.nullable().describe("Identifies the request, or the signed recovery once there is one."),
  number: z.int().describe("The number of the newest request, or 0 if there is none."),
  coordinator: z.string().nullable().describe("The gateway on which the GridAdmin signs the recovery."),
  standsStill: z.boolean(),
  canCoordinate: z.boolean().describe("True if this gateway is a voter that could finish a recovery."),
  homes: z.array(home).describe("The members' gateways, sorted by name."),
});
export type RecoveryProgress = InferReadonly<typeof recoveryProgress>;

/** The agent's operations for a requested recovery. What they accept is on the disk when they return. */
export interface RecoveryApi {
  progress(): RecoveryProgress;
  /** Returns the encoded reports that may be used on this gateway. */
  reports(): readonly Uint8Array[];
  /** Takes a request or a genesis that the GridAdmin has signed on this gateway. */
  submit(document: Uint8Array): Promise<Verdict<null>>;
  /** Records that the household agrees to the request or the recovery with this id. */
  confirm(id: Hash): Promise<Verdict<null>>;
}

const PROGRESS = jsonResponse<RecoveryProgress>("edso.recovery-progress/1");

export const RECOVERY_ENDPOINTS: {
  readonly recovery: Endpoint<void, RecoveryProgress>;
  readonly recoveryReports: Endpoint<void, Uint8Array>;
  readonly submitRecovery: Endpoint<Uint8Array, RecoveryProgress>;
  readonly confirmRecovery: Endpoint<{ readonly id: Hash }, RecoveryProgress>;
} = {
  recovery: {
    method: "GET",
    path: "/api/v1/recovery",
    says: "Returns the progress of a requested recovery.",
    asked: { in: "nothing" },
    answer: PROGRESS,
  },
  recoveryReports: {
    method: "GET",
    path: "/api/v1/recovery/reports",
    says: "Returns the list of recovery reports that the voters have sent to this gateway.",
    asked: { in: "nothing" },
    answer: cborResponse("edso.recovery-reports/1"),
  },
  submitRecovery: {
    method: "POST",
    path: "/api/v1/recovery/documents",
    patienceMs: STORING_PATIENCE_MS,
    says: "Takes the GridAdmin's request for a recovery, or the genesis of the next epoch.",
    asked: { in: "cbor", maxBytes: MAX_DOCUMENT_BYTES },
    answer: PROGRESS,
  },
  confirmRecovery: {
    method: "POST",
    path: "/api/v1/recovery/confirmation",
    patienceMs: STORING_PATIENCE_MS,
    says: "Records that the household agrees to a requested or signed recovery.",
    asked: {
      in: "json",
      schema: z.strictObject({ id: hash }),
      maxBytes: 256,
      refusal: { code: "API_BAD_HASH", message: "id must be 64 hexadecimal digits" },
    },
    answer: PROGRESS,
  },
};
