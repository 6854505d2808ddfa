/** What a running gateway tells of its household's records and of who reads them, and what it is told to do. */
import * as z from "zod";
import { LATEST_SECONDS } from "../core/records/span.ts";
import type { Verdict } from "../core/verdict.ts";
import type { Told } from "./parts.ts";

const seconds = z.int().min(0).max(LATEST_SECONDS).describe("Since 1970.");

export const spanView = z
  .object({ from: seconds, to: seconds })
  .refine(({ from, to }) => from < to)
  .describe("`to` is exclusive.");

const terms = z.object({
  keepers: z.array(z.string()).nullable().describe("Who may keep records; null for every member."),
  copies: z.int().describe("How many other gateways hold each."),
  inquiryDays: z.int().describe("How far back the Regulator reads without a grant; 0 for not at all."),
  inquiryFrom: seconds.describe("It so reads nothing from before this."),
});

export const erasureView = z.object({
  span: spanView,
  signedBytes: z
    .string()
    .describe("In hexadecimal, as key and signature: ECDSA on P-256 with SHA-256, r and s."),
  receipts: z.array(z.object({ gateway: z.string(), key: z.string(), signature: z.string() })),
  awaited: z
    .array(z.string())
    .describe("Gateways that have not signed, and own stores that have not deleted."),
});

/** `GET /api/v1/records` */
export const recordsView = z.object({
  schema: z.literal("edso.records/1"),
  terms,
  records: z.array(
    z.object({
      span: spanView,
      cid: z.string(),
      bytes: z.int(),
      isOnLedger: z.boolean(),
      isAtHome: z.boolean(),
      holders: z.array(z.string()).describe("By their own word, when they were last asked."),
    }),
  ),
  forOthers: z.int().describe("Records of neighbours that are held here."),
  usedBytes: z.int(),
  roomBytes: z.int(),
  stores: z.array(z.object({ url: z.string(), records: z.int(), fault: z.string().nullable() })),
  erasures: z.array(erasureView),
});
export type RecordsView = Told<typeof recordsView>;

const reader = z.object({ fingerprint: z.string(), member: z.string().nullable(), isRegulator: z.boolean() });
export type ReaderView = Told<typeof reader>;

const letter = z.object({
  reader,
  span: spanView,
  reason: z.string().describe("The reader's own words."),
  atSeconds: seconds,
});

/** `GET /api/v1/access` */
export const accessView = z.object({
  schema: z.literal("edso.access/1"),
  address: z.string().describe("Under which readers ask for this household's records."),
  terms,
  records: z.int(),
  stores: z.array(z.string()).describe("The own ones, which get encrypted copies."),
  grants: z.array(
    z.object({
      reader,
      span: spanView,
      untilSeconds: seconds,
      state: z.enum(["stands", "revoked", "over"]),
      isSettled: z.boolean(),
    }),
  ),
  waiting: z.array(letter),
  inquiries: z.array(letter).describe("The Regulator's reads without a grant, newest first."),
  audit: z
    .array(
      z.object({
        request: z.string(),
        reader,
        span: spanView,
        atSeconds: seconds,
        outcome: z.string().describe("`owner`, `grant`, `inquiry`, or the code of a refusal."),
        gateway: z.string(),
        height: z.int(),
      }),
    )
    .describe("The ledger's decisions, newest first: one of each gateway that was asked."),
  unlisted: z.int().describe("How many more the ledger has."),
});
export type AccessView = Told<typeof accessView>;

const named = z
  .string()
  .max(200)
  .describe("A `reader1…` key or a member; of a grant or a request also the fingerprint.");

/** The body of `POST /api/v1/records/orders`. */
export const recordsOrder = z
  .discriminatedUnion("kind", [
    z.object({ kind: z.literal("grant"), reader: named, span: spanView, untilSeconds: seconds }),
    z.object({ kind: z.literal("confirm"), reader: named, untilSeconds: seconds }),
    z.object({ kind: z.literal("refuse"), reader: named }),
    z.object({ kind: z.literal("revoke"), reader: named }),
    z.object({ kind: z.literal("erase"), span: spanView }),
    z.object({ kind: z.literal("seal") }),
  ])
  .meta({ type: "object" });
export type RecordsOrder = Told<typeof recordsOrder>;

export const recordsOrderView = z.object({
  schema: z.literal("edso.records-order/1"),
  kind: z.string(),
  sequence: z.int().nullable().describe("Of the transaction that waits for a block; null for none."),
});
export type RecordsOrderView = Told<typeof recordsOrderView>;

/** What the local API asks of a gateway whose street keeps records. */
export interface RecordsApi {
  list(): RecordsView;
  access(): AccessView;
  /** @throws ServiceError `TRANSACTIONS_WAITING`, `TRANSACTION_NOT_DURABLE` */
  order(order: RecordsOrder): Promise<Verdict<RecordsOrderView>>;
  /** @param question as gateways ask each other */
  answer(question: Uint8Array): Promise<Uint8Array>;
}
