/** Schemas for the output of `edso community`. Days have the form `2027-01-31`, and `to` is the day after the last. */

import * as z from "zod";
import { reconciliationView } from "./reconciliation.ts";

/** What a treasurer can accept in an operator's values. The bills then state it. */
export const DOUBTS = ["provisional", "imbalance"] as const;
export type Doubt = (typeof DOUBTS)[number];

export const pointDirection = z.enum(["consumption", "generation"]);

const membersPreview = z.object({
  members: z.array(
    z.object({
      account: z.string(),
      standing: z.enum(["new", "changed", "same"]),
      name: z.string(),
      address: z.string(),
      iban: z.string(),
      gateway: z.string().nullable(),
      holdings: z.array(
        z.object({
          point: z.string(),
          direction: pointDirection.nullable(),
          from: z.string().nullable(),
          to: z.string().nullable(),
          tariff: z.string().optional(),
        }),
      ),
      openingBalance: z.string().optional().describe("What the member owed when the accounts started."),
      dropped: z.array(z.string()).describe("The member's stored metering points that the list takes away."),
    }),
  ),
  unlisted: z.array(z.string()).describe("The stored members that the list lacks. They stay as they are."),
});
export type MembersPreview = z.infer<typeof membersPreview>;

export const membersView = membersPreview.extend({ schema: z.literal("edso.community-members/1") });
export type MembersView = z.infer<typeof membersView>;

const importedFile = z.object({
  name: z.string(),
  hash: z.string().describe("The SHA-256 hash of the file, which bills state."),
  layout: z.string(),
  isCancellation: z.boolean(),
  repeats: z.int().nullable().describe("The number of an earlier import of the same file."),
  from: z.string(),
  to: z.string(),
  points: z.int(),
  boughtWh: z.int(),
  soldWh: z.int(),
  newDays: z.int().describe("The days on which a metering point gets its first value."),
  keptDays: z.int().describe("The days on which a stored value stays, because it is newer or final."),
  replaced: z.array(
    z.object({
      point: z.string(),
      direction: pointDirection,
      accounts: z.array(z.string()),
      days: z.int(),
      changeWh: z.int(),
    }),
  ),
  warnings: z.array(z.string()),
});
export type ImportedFile = z.infer<typeof importedFile>;

const importPreview = z.object({
  files: z.array(importedFile),
  changes: z.boolean().describe("False if the files change no stored value."),
  faults: z.array(z.string()).describe("What prevents bills for the files' days after the import."),
  doubts: z.array(z.object({ kind: z.enum(DOUBTS), text: z.string() })),
  offered: z
    .array(
      z.object({
        point: z.string(),
        direction: pointDirection,
        name: z.string().describe("The holder's name in the files, or an empty text."),
        from: z.string(),
        to: z.string().nullable(),
      }),
    )
    .describe("The first 500 metering points that have values on days on which no member holds them."),
  oldBills: z
    .array(z.int())
    .describe("Those of `changedBills` that are too old for a later bill to make up for."),
  changedBills: z.array(z.int()).describe("The issued bills whose values the files change."),
  check: reconciliationView
    .nullable()
    .describe("The reconciliation of the files. Null if they cannot be checked."),
  notes: z.array(z.string()).describe("What the reconciliation has left out."),
});
export type OperatorImportPreview = z.infer<typeof importPreview>;

export const operatorImportView = importPreview.extend({ schema: z.literal("edso.community-import/1") });
export type OperatorImportView = z.infer<typeof operatorImportView>;
