/** The local API for the encrypted copies of the gateways' backups. */
import * as z from "zod";
import type { Hash } from "../core/hash.ts";
import { isMemberId, type MemberId } from "../core/membership/address.ts";
import { hash, type InferReadonly } from "./commonSchemas.ts";
import { type Endpoint, jsonResponse } from "./endpoint.ts";
import { cborResponse } from "./history.ts";

/** Packing a copy or asking all neighbours can take minutes on a small board. */
const PATIENCE_MS = 600_000;

const copy = z.object({
  madeAtMs: z.int(),
  height: z.int().describe("The newest block of the ledger in the copy, or 0 if it has no ledger."),
  bytes: z.int(),
  code: z.string().describe("The first group of the backup code that opens the copy."),
});
const home = { id: z.string(), name: z.string() };

export const ownCopyView = z.object({
  schema: z.literal("edso.own-copy/1"),
  state: z
    .enum(["held", "waiting", "alone", "no-code", "newer", "too-large", "failed"])
    .describe(
      "`held` if a neighbour has the current copy, `alone` if there is no other gateway, and `newer` if a neighbour has a copy that this gateway must not replace.",
    ),
  copy: copy.nullable(),
  holders: z.array(
    z.object({ ...home, isCurrent: z.boolean(), verifiedAtMs: z.int(), madeAtMs: z.int(), height: z.int() }),
  ),
});
export type OwnCopyView = InferReadonly<typeof ownCopyView>;

export const copiedHomesView = z.object({
  schema: z.literal("edso.copied-homes/1"),
  homes: z.array(copy.extend(home)),
});
export type CopiedHomesView = InferReadonly<typeof copiedHomesView>;

export const foundCopyView = copy.extend({
  schema: z.literal("edso.found-copy/1"),
  ...home,
  index: z.string().describe("The signed index, in hexadecimal."),
  holders: z.array(z.string()).describe("The names of the gateways that have this copy."),
  outdated: z.array(z.string()).describe("Those that have an older one."),
  invalid: z.array(z.string()).describe("Those that sent a changed, incomplete or foreign one."),
});
export type FoundCopyView = InferReadonly<typeof foundCopyView>;

export type HeldBlock = { readonly member: MemberId; readonly hash: Hash };

/** The agent's operations for the copies of backups. */
export interface CopiesApi {
  own(): OwnCopyView;
  copyNow(): Promise<OwnCopyView>;
  homes(): Promise<CopiedHomesView>;
  find(member: MemberId): Promise<FoundCopyView | null>;
  block(asked: HeldBlock): Promise<Uint8Array | null>;
}

const member = z
  .string()
  .refine(isMemberId)
  .transform((text) => text as MemberId);
const refusal = {
  code: "API_BAD_HOME",
  message: "member must be a meter address, and hash must be 64 lower-case hex digits",
};
const absent = () => ({ code: "BACKUP_NO_COPY", message: "no gateway that is online has this copy" });

export const COPY_ENDPOINTS: {
  readonly ownCopy: Endpoint<void, OwnCopyView>;
  readonly copyNow: Endpoint<void, OwnCopyView>;
  readonly copiedHomes: Endpoint<void, CopiedHomesView>;
  readonly findCopy: Endpoint<MemberId, FoundCopyView | null>;
  readonly heldBlock: Endpoint<HeldBlock, Uint8Array | null>;
} = {
  ownCopy: {
    method: "GET",
    path: "/api/v1/copies/own",
    says: "Returns the state of the encrypted copy of this gateway's backup, and its holders.",
    asked: { in: "nothing" },
    answer: jsonResponse("edso.own-copy/1"),
  },
  copyNow: {
    method: "POST",
    path: "/api/v1/copies/own",
    patienceMs: PATIENCE_MS,
    says: "Brings the copy of this gateway's backup up to date, and responds once its holders have it or have failed.",
    asked: { in: "nothing" },
    answer: jsonResponse("edso.own-copy/1"),
  },
  copiedHomes: {
    method: "GET",
    path: "/api/v1/copies",
    patienceMs: PATIENCE_MS,
    says: "Lists the homes of which a gateway that is online holds a copy.",
    asked: { in: "nothing" },
    answer: jsonResponse("edso.copied-homes/1"),
  },
  findCopy: {
    method: "GET",
    path: "/api/v1/copies/homes/:member",
    patienceMs: PATIENCE_MS,
    says: "Returns the index of a home's newest copy that the gateways which are online can deliver whole.",
    asked: {
      in: "url",
      schema: z.object({ member }).transform((asked) => asked.member),
      write: (id) => ({ member: id }),
      refusal,
    },
    answer: jsonResponse("edso.found-copy/1"),
    absent,
  },
  heldBlock: {
    method: "GET",
    path: "/api/v1/copies/homes/:member/:hash",
    patienceMs: PATIENCE_MS,
    says: "Returns a block of a home's encrypted copy, from this gateway or a neighbour.",
    asked: { in: "url", schema: z.object({ member, hash }), write: (asked) => asked, refusal },
    answer: cborResponse("edso.held-block/1"),
    absent,
  },
};
