/** What the status tells of a battery or a generator. */
import * as z from "zod";
import { DEVICE_ACTIONS } from "../core/market/grid/deviceOffer.ts";
import type { Told } from "./parts.ts";

export const dispatchableView = z.object({
  kind: z.enum(["battery", "generator"]),
  fuel: z.string(),
  unitId: z.int(),
  ratedW: z.int(),
  allowed: z.array(z.enum(DEVICE_ACTIONS)).describe("What its owner has named a price for."),
  chargePercent: z.number().nullable(),
  reservePercent: z.int().nullable(),
  powerW: z.int().nullable().describe("What it gives, by its meter; below 0 what it takes."),
  ageSeconds: z.int().nullable().describe("Of charge and power; null before the first look."),
  doing: z.enum(DEVICE_ACTIONS).nullable().describe("For the street; null while it is left to its owner."),
  askedWh: z.int().describe("Of the running interval."),
  reason: z.string().nullable().describe("Code of why it cannot do what is allowed; null when it can."),
});
export type DispatchableView = Told<typeof dispatchableView>;
