/** The queue of signed changes: its list, and the requests that add to it and dismiss its refusals. */
import * as z from "zod";
import {
  MAX_QUEUED_CHANGES,
  MAX_TRANSACTION_BYTES,
  type SignedTransaction,
} from "../core/ledger/state/transaction.ts";
import type { Verdict } from "../core/verdict.ts";
import { hash, type InferReadonly } from "./commonSchemas.ts";
import { type Endpoint, jsonResponse } from "./endpoint.ts";
import type { StatusView } from "./status.ts";

/** A client that gave up on a slow SD card would report a failure for a change that is stored. */
export const STORING_PATIENCE_MS = 120_000;

const changeId = z.string().regex(/^[0-9a-f]{8}$/);
export const changeIds = z.array(changeId).max(2 * MAX_QUEUED_CHANGES);

/** A signed change that this gateway has accepted. */
export const changeView = z.object({
  id: changeId.describe("Identifies the change on this gateway."),
  transaction: hash.describe("The id of its transaction."),
  signer: z.string().describe("`grid-admin`, or the name of a member."),
  sequence: z.int(),
  kind: z.string(),
  what: z.string(),
  signed: z.string().describe("The signed transaction, as CBOR in hexadecimal."),
  acceptedAt: z.string(),
  state: z.enum(["waiting", "applied", "refused"]),
  height: z.int().nullable().describe("The block that used its sequence number, if there is one."),
  expectedAt: z
    .string()
    .nullable()
    .describe("When the block of a waiting change is due. Null if something else must happen first."),
  code: z
    .string()
    .nullable()
    .describe(
      "Why it was refused or cannot be sent. An applied change may have `PUT_TO_VOTE` or `CHANGE_DOUBLED`.",
    ),
  why: z.string().nullable(),
  next: z.string().nullable(),
  isSeen: z.boolean().describe("True once a refusal has been dismissed."),
  canSignAgain: z.boolean(),
  isSignedAgain: z.boolean().describe("True if another transaction makes the same change as a refused one."),
});
export type ChangeView = InferReadonly<typeof changeView>;

/** The response of `/api/v1/changes`, oldest change first. */
export const changesView = z.object({ schema: z.literal("edso.changes/1"), changes: z.array(changeView) });
export type ChangesView = InferReadonly<typeof changesView>;

/** Returns true if a gateway's status reports a refused change that nobody has dismissed. */
export function hasRefusedChange({ notices }: Pick<StatusView, "notices">): boolean {
  return notices.some(({ code }) => code === "CHANGE_REFUSED");
}

const submitRequest = z.object({
  transactions: z
    .array(
      z
        .string()
        .max(2 * MAX_TRANSACTION_BYTES)
        .regex(/^([0-9a-f]{2})+$/),
    )
    .min(1)
    .max(MAX_QUEUED_CHANGES)
    .describe("Transaction files in hexadecimal, in the order of their sequence numbers."),
  replaces: changeIds.optional().describe("The refused changes that these transactions sign again."),
});
const seenRequest = z.object({ ids: changeIds });

/** A signed transaction, with the attachment of its file that holds the plaintext names for its aliases. */
export type Submitted = { readonly signed: SignedTransaction; readonly enclosure?: Uint8Array | null };

/** The agent's operations for its queue. Those that write throw ServiceError `TRANSACTION_NOT_DURABLE`. */
export interface ChangesApi {
  list(): ChangesView;
  /** Returns the list once the outcomes of all committed blocks are in it. */
  settledList(): Promise<ChangesView>;
  /** Stores all of the transactions or none, and returns them as changes. */
  submit(batch: readonly Submitted[], replaces?: readonly string[]): Promise<Verdict<ChangesView>>;
  markSeen(ids: readonly string[]): Promise<Verdict<ChangesView>>;
  withdraw(): Promise<ChangesView>;
}

const CHANGES = jsonResponse<ChangesView>("edso.changes/1");
const refusal = {
  code: "API_BAD_CHANGES",
  message: `the request must list at most ${MAX_QUEUED_CHANGES} transactions in hexadecimal, or the ids of changes`,
};

export const CHANGE_ENDPOINTS: {
  readonly changes: Endpoint<void, ChangesView>;
  readonly markChangesSeen: Endpoint<InferReadonly<typeof seenRequest>, ChangesView>;
} = {
  changes: {
    method: "GET",
    path: "/api/v1/changes",
    says: "Lists the signed changes that this gateway has accepted, as waiting, applied or refused.",
    asked: { in: "nothing" },
    answer: CHANGES,
  },
  markChangesSeen: {
    method: "POST",
    path: "/api/v1/changes/seen",
    says: "Dismisses refused changes, which ends their notice.",
    asked: { in: "json", schema: seenRequest, maxBytes: 65_536, refusal },
    answer: CHANGES,
  },
};

/** A batch exceeds the size of a request to the web UI's port, and a household must not withdraw the GridAdmin's changes. */
export const CHANGE_SOCKET_ENDPOINTS: {
  readonly submitChanges: Endpoint<InferReadonly<typeof submitRequest>, ChangesView>;
  readonly withdrawChanges: Endpoint<void, ChangesView>;
} = {
  submitChanges: {
    method: "POST",
    path: "/api/v1/changes/batch",
    patienceMs: STORING_PATIENCE_MS,
    says: "Submits several signed transactions. The gateway stores all of them or none.",
    asked: { in: "json", schema: submitRequest, maxBytes: 4 * 1_048_576, refusal },
    answer: CHANGES,
  },
  withdrawChanges: {
    method: "POST",
    path: "/api/v1/changes/withdraw",
    patienceMs: STORING_PATIENCE_MS,
    says: "Withdraws the waiting changes that have not been sent to the street, and returns them.",
    asked: { in: "nothing" },
    answer: CHANGES,
  },
};
