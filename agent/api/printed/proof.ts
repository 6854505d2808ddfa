/** Schemas for the --json output of `edso proof`, `edso verify` and `edso light`. */

import * as z from "zod";
import { hash, microCoinsText } from "../commonSchemas.ts";

const placed = z.object({ height: z.int(), fromMs: z.int(), toMs: z.int() });

const step = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("genesis"), street: z.string(), chainId: hash, recoveries: z.int() }),
  z.object({ kind: z.literal("trail"), changes: z.int() }),
  z.object({ kind: z.literal("votes"), height: z.int(), signers: z.int(), voters: z.int() }),
  z.object({ kind: z.literal("recovery"), height: z.int() }),
  z.object({ kind: z.literal("paths"), facts: z.int(), blocks: z.int() }),
  z.object({ kind: z.literal("signatures"), signatures: z.int() }),
]);

const reading = placed.extend({
  member: z.string(),
  kind: z.string(),
  generatedWh: z.int().nullable(),
  consumedWh: z.int().nullable(),
  meters: z.array(z.object({ startWh: z.array(z.int()), endWh: z.array(z.int()) })),
});

const line = placed.extend({
  kind: z.string(),
  counterparty: z.string().nullable(),
  receivedWh: z.int(),
  givenWh: z.int(),
  priceMicroCoinsPerKwh: microCoinsText.nullable(),
  changeMicroCoins: microCoinsText
    .nullable()
    .describe("Null for a trade whose payment is not included in the proof."),
});

/** A valid proof. An invalid proof is reported as an error instead. */
export const provenView = z.object({
  schema: z.literal("edso.proof/1"),
  currency: z.string().optional().describe("The currency that the genesis names, if it names one."),
  isProven: z.literal(true),
  steps: z.array(step),
  height: z.int(),
  blockHash: hash,
  addresses: z.array(z.string()),
  readings: z.array(reading),
  lines: z.array(line),
  records: z.array(placed.extend({ cid: z.string(), bytes: z.int() })),
  untradedWh: z.int().describe("Energy in the readings that no trade in the proof accounts for."),
});

export const lightView = z.object({
  schema: z.literal("edso.light/1"),
  height: z.int(),
  blockHash: hash,
  pointersHeight: z.int().describe("The last block that was searched for pointers to records."),
});

export const ocmfView = z.object({
  schema: z.literal("edso.ocmf/1"),
  publicKey: z.string().describe("The public key as a DER-encoded SubjectPublicKeyInfo, in hex."),
  dataSets: z.array(z.string()),
});
