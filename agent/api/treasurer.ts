/** The local API for the gateway that writes a street's accounts. */
import * as z from "zod";
import type { Hash } from "../core/hash.ts";
import { hash, type InferReadonly } from "./commonSchemas.ts";
import { type Endpoint, jsonResponse } from "./endpoint.ts";
import { FRAMES_HASH } from "./frames.ts";
import { cborResponse } from "./history.ts";

/** Reading all accounts or asking all neighbours can take minutes on a small board. */
const PATIENCE_MS = 600_000;

const revision = z.object({
  number: z.int(),
  digest: hash,
  lastBill: z.int(),
  lastSepaFile: z.int(),
  copy: hash.nullable().describe("The hash of the encrypted copy's index, if there is a copy."),
});

export const treasurerView = z.object({
  schema: z.literal("edso.treasurer/1"),
  self: z.string().describe("The address of this gateway."),
  ledger: z
    .enum(["current", "behind", "old"])
    .describe(
      "`behind` if a neighbour has newer blocks, and `old` if blocks are overdue for another reason.",
    ),
  treasurer: z
    .object({ gateway: z.string(), revisions: z.tuple([revision], revision).describe("Newest first.") })
    .nullable()
    .describe("The treasurer's gateway once the waiting transactions have taken effect."),
  treasurerName: z.string().optional().describe("The name of that gateway, while it is on the roster."),
  isHandoverWaiting: z.boolean(),
  isConfirmed: z
    .boolean()
    .optional()
    .describe("True if this gateway has the GridAdmin's signature for that treasurer."),
  asksToDeleteAccounts: z
    .boolean()
    .optional()
    .describe("True if this gateway still has the accounts, although another has safely taken them over."),
});
export type TreasurerView = InferReadonly<typeof treasurerView>;

export const holdersView = z.object({
  schema: z.literal("edso.accounts-holders/1"),
  names: z.array(z.string()),
  changes: z
    .enum(["recorded", "waiting", "unknown"])
    .optional()
    .describe("Whether the treasurer's gateway says that the newest revision has all its changes."),
  unprotected: z
    .array(z.string())
    .optional()
    .describe(
      "The gateways that do not respond, or whose release asks for payments to an unconfirmed treasurer.",
    ),
});
export type HoldersView = InferReadonly<typeof holdersView>;

/** `one` stops at the first holder, and leaves out `changes` and `unprotected`. */
// biome-ignore lint/suspicious/noConfusingVoidType: only void lets a caller leave the argument out
type HoldersWanted = "one" | void;

/** The agent's operations for the accounts of a street. */
export interface TreasurerApi {
  view(): Promise<TreasurerView>;
  record(): Promise<TreasurerView>;
  holders(wanted?: HoldersWanted): Promise<HoldersView>;
  copyBlock(digest: Hash): Promise<Uint8Array | null>;
}

export const TREASURER_ENDPOINTS: {
  readonly treasurer: Endpoint<void, TreasurerView>;
  readonly recordAccounts: Endpoint<void, TreasurerView>;
  readonly copyHolders: Endpoint<HoldersWanted, HoldersView>;
  readonly copyBlock: Endpoint<Hash, Uint8Array | null>;
} = {
  treasurer: {
    method: "GET",
    path: "/api/v1/treasurer",
    says: "Returns the gateway that writes the street's accounts, and their newest revisions.",
    asked: { in: "nothing" },
    answer: jsonResponse("edso.treasurer/1"),
  },
  recordAccounts: {
    method: "POST",
    path: "/api/v1/treasurer/revisions",
    patienceMs: PATIENCE_MS,
    says: "Signs a new revision if this gateway writes the accounts and they have changed.",
    asked: { in: "nothing" },
    answer: jsonResponse("edso.treasurer/1"),
  },
  copyHolders: {
    method: "GET",
    path: "/api/v1/treasurer/holders",
    patienceMs: PATIENCE_MS,
    says: "Lists the gateways besides the treasurer's that are online and hold the copy of the newest revision. With `find=one`, it lists only the first.",
    asked: {
      in: "url",
      schema: z.object({ find: z.literal("one").optional() }).transform(({ find }) => find),
      write: (find): Record<string, string> => (find ? { find } : {}),
      refusal: { code: "API_BAD_FIND", message: "find must be one, or be left out" },
    },
    answer: jsonResponse("edso.accounts-holders/1"),
  },
  copyBlock: {
    method: "GET",
    path: "/api/v1/treasurer/blocks/:hash",
    patienceMs: PATIENCE_MS,
    says: "Returns an index or a block of the encrypted copy, from this gateway or a neighbour.",
    asked: FRAMES_HASH,
    answer: cborResponse("edso.accounts-block/1"),
    absent: () => ({ code: "TREASURER_NO_COPY", message: "no gateway that is online has this block" }),
  },
};
