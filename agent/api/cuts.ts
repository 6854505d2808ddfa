/** Warnings and cuts of a site's points. */

import * as z from "zod";
import { microCoinsText, type Told } from "./parts.ts";

/** Part of `GET /api/v1/status`. */
export const cutView = z.object({
  point: z.string(),
  account: z.string().nullable(),
  stage: z.enum(["sound", "low", "warned", "cut"]),
  isProtected: z.boolean().describe("By the manager, or as critical."),
  creditMicroCoins: microCoinsText
    .nullable()
    .describe("What may still be spent; below 0 what has to be paid."),
  earliest: z.string().nullable().describe("Of a warned point: it is not cut before this instant."),
  awaitsManager: z.boolean(),
  isOff: z.boolean().describe("By a switch of this gateway."),
});
export type CutView = Told<typeof cutView>;

/** What `edso site cuts` prints with --json. */
export const cutListView = z.object({ schema: z.literal("edso.cuts/1"), cuts: z.array(cutView) });
