/**
 * Schemas for the street info: a street's current protocol version, the keys of its GridAdmin and Regulator,
 * and its members.
 */
import * as z from "zod";
import { PUBLIC_KEY_HEX } from "../core/signature.ts";
import type { InferReadonly } from "./commonSchemas.ts";
import { currencyField, hash } from "./commonSchemas.ts";

const protocolVersionAt = z.object({ edition: z.int(), fromHeight: z.int() });
const publicKey = z.string().regex(PUBLIC_KEY_HEX);

/** The street's protocol version, and whether its gateways support it. */
export const protocolVersionView = z.object({
  inForce: protocolVersionAt.describe("The protocol version of this gateway's next block."),
  coming: protocolVersionAt
    .nullable()
    .describe(
      "The version that the GridAdmin has scheduled. It takes effect once that height is reached and a quorum supports it.",
    ),
  known: z.int().describe("The newest protocol version that this gateway's release supports."),
  needsUpdate: z
    .boolean()
    .describe("True if the street uses, or will use, a newer version than this gateway supports."),
  outdated: z
    .array(z.string())
    .describe("Other members whose recent readings show that they need an update."),
});
export type ProtocolVersionView = InferReadonly<typeof protocolVersionView>;

const authorityView = z.object({
  key: publicKey.describe("The current signing key."),
  successor: publicKey
    .nullable()
    .describe("The key that is allowed to take over, or null if no successor is named."),
});

const successionView = z.object({
  successor: publicKey,
  sequence: z.int(),
  signature: z.string().regex(/^[0-9a-f]{128}$/),
});

const openGapView = z.object({
  from: z.int().describe("The first interval of the gap."),
  to: z.int().describe("The last interval of the gap."),
  begins: z.string().describe("The start time of the gap, in ISO 8601."),
  ends: z.string(),
  hasBothEnds: z.boolean().describe("True if the ledger also has the meter registers at the end of the gap."),
});

/** What a street's terms for records mean for a household. */
export const recordOfferView = z.object({
  copies: z.int().describe("The number of other gateways that hold each record."),
  inquiryDays: z.int().describe("How many days back the Regulator can read without a grant."),
  regulatorKey: publicKey,
});

/** The response of `GET /api/v1/charter`. */
export const streetInfoView = z.object({
  schema: z.literal("edso.charter/1"),
  chainId: hash.describe("The chain id of the genesis."),
  height: z.int(),
  rules: protocolVersionView,
  gridAdmin: authorityView,
  regulator: authorityView,
  gridAdminLine: z
    .array(successionView)
    .describe(
      "The key succession statements that lead from the GridAdmin key in the genesis to the current key.",
    ),
  directoryKey: z
    .string()
    .optional()
    .describe("The key of the street's name directory, encrypted for the GridAdmin and its successor."),
  currency: currencyField,
  records: recordOfferView.optional().describe("The terms for records. Absent if the street keeps none."),
  critical: z
    .array(z.string())
    .optional()
    .describe("The names of the members that are served first and curtailed last. Absent if there are none."),
  nextAdminSequence: z.int(),
  waitingAdminTransactions: z
    .array(z.hex())
    .optional()
    .describe(
      "The GridAdmin's signed transactions that are waiting for a block, as CBOR in hexadecimal. They are numbered consecutively from `nextAdminSequence`. Absent if none is waiting.",
    ),
  blocksBeforeAdminTransaction: z
    .int()
    .optional()
    .describe(
      "How many blocks the waiting transactions need before a new one gets its turn. Absent if the next block can take it.",
    ),
  members: z
    .array(
      z.object({
        name: z.string(),
        address: z.string(),
        fullAddress: z
          .string()
          .optional()
          .describe("The address with all three parts: meter, street and GridAdmin."),
        isVoter: z.boolean(),
        knows: z
          .int()
          .nullable()
          .describe(
            "The newest protocol version that the member supports. 0 for the first release, and null if there is no recent reading.",
          ),
        openGaps: z
          .array(openGapView)
          .optional()
          .describe("Closed intervals whose energy is not settled yet."),
      }),
    )
    .describe("The members, including the effect of any pending membership change."),
});
export type StreetInfoView = InferReadonly<typeof streetInfoView>;
