/** The settings of the fine-grained profile. */
import * as z from "zod";

/** `profile` of the configuration. */
export const profileSchema = z
  .strictObject({
    everySeconds: z.int().min(0).max(3_600).default(10).meta({
      description: "How often the meters are looked at between the boundaries; 0 keeps no profile.",
      unit: "s",
    }),
    keepDays: z
      .int()
      .min(1)
      .max(400)
      .default(35)
      .meta({ description: "How long the profile is kept.", unit: "days" }),
    maxMebibytes: z.int().min(16).max(4_096).default(64).meta({
      description: "Most room that the profile takes; the oldest days go first.",
      unit: "MiB",
    }),
  })
  .prefault({})
  .meta({ description: "Fine-grained profile: it leaves this gateway only as encrypted records." });
