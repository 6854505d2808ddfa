/** The schema for the output of `edso books history`. */

import * as z from "zod";

export const historyView = z.object({
  schema: z.literal("edso.books-history/1"),
  entries: z
    .array(
      z.object({
        number: z.int(),
        at: z.string().describe("When the change was made, in RFC 3339."),
        kind: z.string(),
        what: z.string(),
        details: z.array(z.string()).describe("The old and new values, or the payments."),
        undoes: z.int().nullable(),
        undoneBy: z.int().nullable(),
        canUndo: z.boolean(),
      }),
    )
    .describe("The newest entry comes first."),
  hasMore: z.boolean(),
});
export type HistoryView = z.infer<typeof historyView>;
