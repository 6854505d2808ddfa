/** Schemas for the --json output of `edso admin` and `edso recover renounce`. */
import * as z from "zod";
import { GRID_MODES } from "../../core/membership/genesis.ts";
import { FUELS, METER_ROLES } from "../../core/membership/meterRoles.ts";
import { hash } from "../commonSchemas.ts";

/** The output of `edso admin genesis`. */
export const genesisView = z.object({
  schema: z.literal("edso.genesis/1"),
  file: z.string(),
  spareKey: z.string().describe("The path of the file with the spare key's words."),
  transactions: z.array(z.string()).describe("The files that name the spare key, for `edso submit`."),
  chainId: hash,
  gridAdmin: z.string(),
  microgridId: z.string(),
  intervalMs: z.int(),
  firstInterval: z.int(),
  mode: z.enum(GRID_MODES),
  termMax: z.int(),
  timeLapse: z.int(),
  prices: z.array(z.string()).optional().describe("A description of the prices that the options set."),
  members: z.array(
    z.object({
      name: z.string(),
      address: z.string(),
      meters: z.array(
        z.object({ role: z.enum(METER_ROLES), serial: z.string(), fuel: z.enum(FUELS).nullable() }),
      ),
      connectionRatingW: z.int(),
      addresses: z.array(z.string()),
    }),
  ),
});

const signed = {
  sequence: z.int(),
  file: z.string(),
  shown: z.array(z.string()).describe("A human-readable description of what was signed."),
};

/** A membership change that was signed and written to a file. */
export const rosterChangeView = z.object({
  schema: z.literal("edso.roster-change/1"),
  change: z.enum(["admit", "revoke", "rekey", "suspend", "reinstate"]),
  ...signed,
});

/** Any other GridAdmin transaction that was signed and written to a file. */
export const adminTransactionView = z.object({
  schema: z.literal("edso.admin-transaction/1"),
  kind: z.string(),
  ...signed,
});

/** The output of `edso admin regulator-key`. */
export const regulatorKeyView = z.object({ schema: z.literal("edso.regulator-key/1"), publicKey: z.hex() });

/** The output of `edso admin grid-admin-key`. */
export const gridAdminKeyView = regulatorKeyView.extend({ schema: z.literal("edso.grid-admin-key/1") });

/** The output of `edso admin successor-key`. */
export const successorKeyView = regulatorKeyView.extend({ schema: z.literal("edso.successor-key/1") });

/** The output of `edso admin supplier-key`. */
export const supplierKeyView = regulatorKeyView.extend({ schema: z.literal("edso.supplier-key/1") });

/** The output of `edso recover renounce`. */
export const renouncedView = z.object({
  schema: z.literal("edso.renounced/1"),
  file: z.string(),
  epoch: z.int(),
  height: z.int(),
  head: hash,
  preparedHeight: z.int().nullable(),
  sound: z.boolean(),
  because: z.string().nullable(),
  waiting: z
    .array(z.string())
    .optional()
    .describe("The GridAdmin's changes that were waiting for a block. Absent if there are none."),
});

/** The output of `edso admin recover`. */
export const recoveryView = z.object({
  schema: z.literal("edso.recovery/1"),
  file: z.string(),
  epoch: z.int(),
  chainId: hash,
  proven: z.boolean(),
  head: z.object({ height: z.int(), hash }),
  prepared: z.object({ height: z.int(), round: z.int(), hash }).nullable(),
  reporters: z.array(z.string()),
  needed: z.int(),
  lost: z.array(z.string()),
  voters: z.array(z.string()),
});
