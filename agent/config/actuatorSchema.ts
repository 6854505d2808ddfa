/** The devices of a line that limit power: for curtailment orders, and for the cuts of a site. */

import * as z from "zod";
import { ORDER_KINDS } from "../core/market/curtail.ts";
import { MEMBER_NAME } from "../core/membership/enrolment.ts";
import { MAX_POINTS } from "../core/membership/points.ts";
import { unitIdSchema } from "./lineSettings.ts";

/** Identifiers of the actuators that the drivers know. */
export const ACTUATOR_KINDS = ["relay-coil", "sunspec-fronius-gen24", "sunspec-model-123"] as const;

export const actuatorSchema = z
  .strictObject({
    definition: z.enum(ACTUATOR_KINDS).meta({
      description: "Kind of actuator; sunspec-model-123 is the power limit of an inverter.",
    }),
    unitId: unitIdSchema("Modbus unit id, as set on the device; it may be a meter's.", 3),
    limits: z.enum(ORDER_KINDS).meta({
      description: "What it limits: loads of the household, or its generation.",
    }),
    ratedW: z
      .int()
      .min(1)
      .max(1_000_000)
      .meta({
        description: "Power of what it limits, when nothing is limited.",
        unit: "W",
        examples: [8000],
      }),
    coil: z
      .int()
      .min(0)
      .max(65_535)
      .default(0)
      .meta({ description: "Which relay of a board, from 0; means nothing for other kinds." }),
  })
  .meta({ description: "One actuator on this line, to obey curtailment orders with." });

const { definition, coil, ratedW } = actuatorSchema.shape;

const switchSchema = z
  .strictObject({
    point: z
      .string()
      .regex(MEMBER_NAME)
      .meta({
        description: "The point that it cuts.",
        form: "its name, as its meter has it",
        examples: ["flat-7"],
      }),
    definition: definition.default("relay-coil").meta({ description: "Kind of switch." }),
    unitId: unitIdSchema("Modbus unit id of its board.", 40),
    coil: coil.meta({ description: "Its relay on that board, from 0." }),
    ratedW: ratedW
      .optional()
      .meta({ description: "Full power of a device that can limit; a relay needs none." }),
  })
  .refine((one) => one.definition === "relay-coil" || one.ratedW !== undefined, {
    params: {
      message: "can limit, and has no ratedW",
      fix: "write its full power in W: the floor is a part of that",
    },
  })
  .meta({ description: "The switch of one point." });

export const switchesSchema = z
  .array(switchSchema)
  .max(MAX_POINTS)
  .optional()
  .meta({ description: "Relays on this line that cut the points of a site." });
