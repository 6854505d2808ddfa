/** Schemas for the --json output of `edso street`. */

import * as z from "zod";
import { GRID_MODES } from "../../core/membership/genesis.ts";
import { recordOfferView } from "../streetInfo.ts";

const neighbour = z.object({
  name: z.string(),
  member: z.string(),
  isConfirmed: z.boolean(),
  hasGenesis: z.boolean().nullable(),
});
const unnamed = z.object({ schema: z.literal("edso.street-code/1") });
const named = unnamed.extend({ name: z.string(), member: z.string(), code: z.string() });

const offered = recordOfferView
  .extend({ isAccepted: z.boolean() })
  .optional()
  .describe("The terms for records that a street has shown to this home.");

/** The output of `edso street terms`. */
export const termsView = z.object({
  schema: z.literal("edso.street-terms/1"),
  source: z.enum(["genesis", "ledger", "offer", "none"]),
  records: recordOfferView
    .nullable()
    .describe("Null if the street keeps no records, or none has made an offer."),
  isAccepted: z.boolean().optional().describe("Present only for an offer."),
});

/** The output of `edso street code`. */
export const codeView = z.discriminatedUnion("kind", [
  unnamed.extend({ kind: z.literal("new"), code: z.string() }),
  named.extend({ kind: z.literal("waiting"), offered }),
  named.extend({ kind: z.literal("confirmed"), microgridId: z.string(), founder: z.string(), offered }),
  named.extend({ kind: z.literal("member"), microgridId: z.string(), members: z.array(z.string()) }),
]);

/** The gateways that were found on the LAN. */
export const neighboursView = z.object({
  schema: z.literal("edso.street-neighbours/1"),
  neighbours: z.array(neighbour),
});

/** A gateway that was confirmed or admitted. */
export const confirmedView = neighbour.extend({ schema: z.literal("edso.street-neighbour/1") });

/** The output of `edso street forget`. */
export const forgottenView = z.object({ schema: z.literal("edso.street-forgotten/1") });

/** The output of `edso street create`. */
export const createdStreetView = z.object({
  schema: z.literal("edso.street/1"),
  microgridId: z.string(),
  mode: z.enum(GRID_MODES),
  intervalSeconds: z.number(),
  members: z.array(z.string()),
  adminKey: z.string().describe("The path of the encrypted GridAdmin key file."),
  spareKey: z.string().describe("The path of the spare key file, which has the same passphrase."),
  waiting: z.array(z.string()),
  currency: z
    .string()
    .nullable()
    .describe("The currency of the street's prices, or null if it has no prices."),
});

/** The output of `edso street invite`. */
export const invitationView = z.object({
  schema: z.literal("edso.invitation/1"),
  name: z.string(),
  microgridId: z.string(),
  code: z.string(),
  validUntil: z.string(),
  ways: z.array(z.string()),
});

/** The output of `edso street join`. */
export const joinedView = z.object({
  schema: z.literal("edso.street-joined/1"),
  name: z.string(),
  microgridId: z.string(),
  through: z.enum(["door", "relay", "automatic"]),
});

/** The output of `edso street check-exchange`. */
export const exchangeCheckView = z.object({
  schema: z.literal("edso.exchange-check/1"),
  ok: z.boolean(),
  area: z.string(),
  month: z.string(),
  state: z.enum(["provisional", "closed"]),
  currency: z.string(),
  amountMicroCoins: z.string(),
  confirmedQuarterHours: z.int(),
  unconfirmedQuarterHours: z.int(),
  notUploadedQuarterHours: z.int(),
  differences: z.array(z.object({ month: z.string(), start: z.string().nullable(), what: z.string() })),
});
export type ExchangeCheckView = z.infer<typeof exchangeCheckView>;
