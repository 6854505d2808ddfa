/**
 * Schemas for a household's records (encrypted load profiles), for access to them, and for the commands that
 * manage them.
 */

import * as z from "zod";
import { INQUIRY_STATES } from "../core/records/inquiry.ts";
import { LATEST_SECONDS } from "../core/records/timeRange.ts";
import type { Verdict } from "../core/verdict.ts";
import type { InferReadonly } from "./commonSchemas.ts";

const seconds = z.int().min(0).max(LATEST_SECONDS).describe("Unix time in seconds.");

export const timeRangeView = z
  .object({ from: seconds, to: seconds })
  .refine(({ from, to }) => from < to)
  .describe("A time range. `to` is exclusive.");

const terms = z.object({
  keepers: z
    .array(z.string())
    .nullable()
    .describe("The members that may keep records, or null for all members."),
  copies: z.int().describe("The number of other gateways that hold each record."),
  inquiryDays: z
    .int()
    .describe(
      "How many days back the Regulator can read without a grant. 0 means that it always needs a grant.",
    ),
  inquiryFrom: seconds.describe("The Regulator needs a grant for anything before this time."),
});

export const erasureView = z.object({
  span: timeRangeView,
  signedBytes: z
    .string()
    .describe(
      "The bytes that the receipts sign, in hex like the keys and signatures. A signature is r and s of ECDSA on P-256 with SHA-256.",
    ),
  receipts: z.array(z.object({ gateway: z.string(), key: z.string(), signature: z.string() })),
  awaited: z
    .array(z.string())
    .describe(
      "Gateways that have not signed a receipt yet, and the household's own stores that have not deleted the records yet.",
    ),
});

/** The response of `GET /api/v1/records`. */
export const recordsView = z.object({
  schema: z.literal("edso.records/1"),
  terms,
  records: z.array(
    z.object({
      span: timeRangeView,
      cid: z.string(),
      bytes: z.int(),
      isOnLedger: z.boolean(),
      isAtHome: z.boolean(),
      holders: z
        .array(z.string())
        .describe("The gateways that claimed to hold the record when they were last asked."),
    }),
  ),
  forOthers: z.int().describe("The number of neighbours' records that this gateway holds."),
  usedBytes: z.int(),
  roomBytes: z.int(),
  stores: z.array(z.object({ url: z.string(), records: z.int(), fault: z.string().nullable() })),
  erasures: z.array(erasureView),
});
export type RecordsView = InferReadonly<typeof recordsView>;

const reader = z.object({ fingerprint: z.string(), member: z.string().nullable(), isRegulator: z.boolean() });
export type ReaderView = InferReadonly<typeof reader>;

const accessRequestView = z.object({
  reader,
  span: timeRangeView,
  reason: z.string().describe("The reason given by the reader."),
  atSeconds: seconds,
});

export const inquiryView = z.object({
  owner: z.string().describe("The address of the household."),
  span: timeRangeView,
  atSeconds: seconds.describe("When the Regulator asked."),
  dueSeconds: seconds.describe("The inquiry is unanswered if the ledger has no answer by this time."),
  state: z.enum(INQUIRY_STATES),
  answer: z
    .object({
      atSeconds: seconds,
      records: z.int().describe("The number of records of these days that the household's gateway had."),
    })
    .nullable(),
});
export type InquiryView = InferReadonly<typeof inquiryView>;

/** The response of `GET /api/v1/access`. */
export const accessView = z.object({
  schema: z.literal("edso.access/1"),
  address: z.string().describe("The address that readers use to request this household's records."),
  terms,
  records: z.int(),
  stores: z.array(z.string()).describe("The household's own stores, which receive encrypted copies."),
  grants: z.array(
    z.object({
      reader,
      span: timeRangeView,
      untilSeconds: seconds,
      state: z.enum(["stands", "revoked", "over"]),
      isSettled: z.boolean(),
    }),
  ),
  waiting: z.array(accessRequestView),
  inquiries: z.array(accessRequestView).describe("The Regulator's reads without a grant, newest first."),
  ledgerInquiries: z.array(inquiryView).describe("The Regulator's inquiries on the ledger, newest first."),
  audit: z
    .array(
      z.object({
        request: z.string(),
        reader,
        span: timeRangeView,
        atSeconds: seconds,
        outcome: z.string().describe("`owner`, `grant`, `inquiry`, or the error code of a refusal."),
        gateway: z.string(),
        height: z.int(),
      }),
    )
    .describe(
      "The access decisions in the ledger, newest first. There is one for each gateway that received the request.",
    ),
  unlisted: z.int().describe("The number of further decisions in the ledger that are not listed."),
});
export type AccessView = InferReadonly<typeof accessView>;

const named = z
  .string()
  .max(200)
  .describe(
    "A `reader1…` key or a member. For an existing grant or request, the reader's fingerprint also works.",
  );

/** The body of `POST /api/v1/records/orders`. */
export const recordsOrder = z
  .discriminatedUnion("kind", [
    z.object({ kind: z.literal("grant"), reader: named, span: timeRangeView, untilSeconds: seconds }),
    z.object({ kind: z.literal("confirm"), reader: named, untilSeconds: seconds }),
    z.object({ kind: z.literal("refuse"), reader: named }),
    z.object({ kind: z.literal("revoke"), reader: named }),
    z.object({ kind: z.literal("erase"), span: timeRangeView }),
    z.object({ kind: z.literal("seal") }),
  ])
  .meta({ type: "object" });
export type RecordsOrder = InferReadonly<typeof recordsOrder>;

export const recordsOrderView = z.object({
  schema: z.literal("edso.records-order/1"),
  kind: z.string(),
  sequence: z
    .int()
    .nullable()
    .describe(
      "The sequence number of the transaction that is waiting for a block, or null if there is none.",
    ),
});
export type RecordsOrderView = InferReadonly<typeof recordsOrderView>;

/** The agent's operations for records, available if the street has enabled them. */
export interface RecordsApi {
  list(): RecordsView;
  access(): AccessView;
  /**
   * Carries out a records command.
   *
   * @throws ServiceError `TRANSACTIONS_WAITING`, `TRANSACTION_NOT_DURABLE`
   */
  order(order: RecordsOrder): Promise<Verdict<RecordsOrderView>>;
  /** Handles a request of the records protocol, encoded as it is between gateways. */
  answer(question: Uint8Array): Promise<Uint8Array>;
}
