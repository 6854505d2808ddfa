/** The schema for the result of the last update, which is part of the status. */
import * as z from "zod";

/** The result of the last update. */
export const updateView = z.object({
  state: z
    .enum(["updated", "refused", "returned", "failed"])
    .describe(
      "`returned` means that the update was rolled back. `failed` means that the automatic rollback did not succeed.",
    ),
  from: z.string().nullable(),
  to: z.string().nullable(),
  at: z.string(),
  code: z.string().nullable(),
  what: z.string(),
  why: z.string().nullable(),
  next: z.string().nullable(),
});
