/** Schemas for the output of a site's account commands. */

import * as z from "zod";
import { bankImportView } from "./bankImport.ts";

export const siteAccountsView = z.object({
  schema: z.literal("edso.site-accounts/1"),
  height: z.int(),
  accounts: z.array(
    z.object({
      account: z.string(),
      name: z.string(),
      stays: z.array(z.object({ point: z.string(), from: z.string(), to: z.string().nullable() })),
      dueCents: z.int(),
      billedTo: z.string().nullable(),
    }),
  ),
  vacant: z.array(z.string()),
});
export type SiteAccountsView = z.infer<typeof siteAccountsView>;

export const siteStepsView = z.object({
  schema: z.literal("edso.site-steps/1"),
  steps: z.array(z.string()),
  sequences: z.array(z.int()).describe("The sequence numbers of the submitted transactions."),
  import: bankImportView.optional().describe("Set only by `edso site pay`."),
});
export type SiteStepsView = z.infer<typeof siteStepsView>;
