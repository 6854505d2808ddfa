/** The settings of batteries and generators. A price is the owner's permission: without it the street asks nothing. */
import * as z from "zod";
import { FUELS } from "../core/membership/meterRoles.ts";
import { unitIdSchema } from "./lineSettings.ts";

const PRICE = /^-?\d{1,6}(\.\d{1,6})?$/;

const price = (description: string, example: number) =>
  z
    .number()
    .refine((coins) => PRICE.test(String(coins)))
    .meta({
      description,
      form: "coins, with at most six digits behind the point",
      unit: "coins a kWh",
      examples: [example],
    });

const ratedW = (description: string) =>
  z
    .int()
    .min(100)
    .max(1_000_000)
    .meta({ description, unit: "W", examples: [3000] });

const batterySchema = z
  .strictObject({
    definition: z.enum(["sunspec-model-124"]).meta({ description: "How it is spoken to." }),
    unitId: unitIdSchema("Modbus unit id of its inverter; it may be a meter's.", 4),
    capacityWh: z
      .int()
      .min(500)
      .max(10_000_000)
      .meta({ description: "Energy between empty and full.", unit: "Wh", examples: [10_000] }),
    ratedW: ratedW("Most power that the street may ask of it."),
    reservePercent: z
      .int()
      .min(0)
      .max(100)
      .meta({ description: "Charge that the street never gets.", unit: "%", examples: [30] }),
    sellAt: price("It may be discharged at this price or more; never without it.", 0.3).optional(),
    buyAt: price("It may be charged at this price or less; never without it.", 0.1).optional(),
  })
  .meta({ description: "A battery; a generation meter of the fuel battery proves what it gives." });

const generatorSchema = z
  .strictObject({
    unitId: unitIdSchema("Modbus unit id of the relay board.", 5),
    coil: z
      .int()
      .min(0)
      .max(65_535)
      .default(0)
      .meta({ description: "Relay that makes it run while it is on, from 0." }),
    fuel: z
      .enum(FUELS)
      .exclude(["battery"])
      .meta({ description: "Of the generation meter that proves what it gives.", examples: ["diesel"] }),
    ratedW: ratedW("Power while it runs."),
    sellAt: price("It may be started at this price or more.", 0.35),
    leastRunSeconds: z
      .int()
      .min(0)
      .max(3_600)
      .default(300)
      .meta({ description: "Shortest run, and shortest pause that it is stopped for.", unit: "s" }),
  })
  .meta({ description: "A generator that a relay starts." });

/** Their part of a line. */
export const dispatchSettings = {
  batteries: z
    .array(batterySchema)
    .max(1)
    .optional()
    .meta({ description: "The battery, if it is on this line." }),
  generators: z
    .array(generatorSchema)
    .max(4)
    .optional()
    .meta({ description: "Generators whose relays are on this line." }),
};
