/**
 * Schemas for the individual registers in a meter definition: measured values, identification, transformer
 * ratios and settings.
 */
import * as z from "zod";
import { QUANTITY_NAMES } from "./quantity.ts";

/** The highest register number that a manual can print, which is register 65536 in the 400001 notation. */
const MAX_PRINTED_ADDRESS = 465_536;
/** Maximum number of registers, such as tariffs or phases, that are added to or subtracted from one value. */
const MAX_TERMS = 8;
const MAX_TEXT = 300;
/** Control characters are not allowed, because text from a definition file is printed to a terminal. */
const PRINTABLE = /^[^\p{Cc}\p{Cf}]+$/u;
/** Maximum length of a text that is read from a meter, in registers. */
const MAX_TEXT_REGISTERS = 32;

const FACTOR_FORM = "a whole number above 0, or the reciprocal of one, such as 0.1 or 0.001";

/** Builds the schema of one line of printable text. */
export const text = (description: string, example: string) =>
  z
    .string()
    .min(1)
    .max(MAX_TEXT)
    .regex(PRINTABLE)
    .meta({ description, form: "a string without control characters", examples: [example] });
/** Builds the schema of a source citation. */
export const source = () =>
  text("Source of this information: the manual, its version, and the page or register number.", "page 12");
/** Builds the schema of a register's Modbus table. */
export const table = () =>
  z.enum(["input", "holding"]).meta({
    description: "Modbus register table: input is read with function code 4, holding with function code 3.",
    examples: ["input"],
  });
/** Builds the schema of a register's encoding. */
export const registerType = () =>
  z.enum(["u16", "i16", "u32", "i32", "u64", "i64", "f32", "f64"]).meta({
    description:
      "Data type of the value: unsigned (u), signed (i) or floating point (f), followed by its size in bits.",
    form: "i16, i32 or i64 if signed, u16, u32 or u64 if unsigned, or f32 or f64 if floating point",
    examples: ["f32"],
  });
const address = () =>
  z
    .int()
    .min(0)
    .max(MAX_PRINTED_ADDRESS)
    .meta({
      description: "Register address. addressOffset is added to it to get the address sent on the wire.",
      examples: [0],
    });
/** Builds the schema of the raw values that mark a value as missing. */
export const absent = () =>
  z
    .array(z.enum(["all-ones", "greatest", "least", "zero", "nan32"]))
    .min(1)
    .max(5)
    .meta({
      description:
        "Raw values that mean `not available`: all-ones (0xFFFF), greatest (0x7FFF) and least (0x8000), each extended to the width of the type; zero; and nan32 (0xFFC00000 in either half).",
      examples: [["all-ones"]],
    });
const readAlone = () =>
  z.boolean().meta({
    description: "Set to true if the register has this meaning only when it is read on its own.",
  });
const toUnit = () =>
  z
    .number()
    .positive()
    .max(1_000_000)
    .optional()
    .meta({
      description:
        "Factor that converts the register value to the quantity's unit (Wh, varh, W, VA, var, V, A or Hz), such as 1000 for kWh.",
      form: FACTOR_FORM,
      examples: [1000],
    });

/** Builds the schema of one measured value. */
export const registerSchema = () =>
  z
    .strictObject({
      quantity: z
        .enum(QUANTITY_NAMES)
        .meta({ description: "Quantity that the register measures.", examples: ["activePower"] }),
      table: table().optional(),
      address: address(),
      type: registerType().optional(),
      toUnit: toUnit(),
      absent: absent().optional(),
      positiveIs: z.enum(["import", "export"]).optional().meta({
        description:
          "Direction that a positive value means, for a signed quantity such as power. The default is import.",
      }),
      optional: z.enum(["marked", "refused"]).optional().meta({
        description:
          "Set this if some variants of the meter lack the register: marked if they return an absent value, refused if they reject the read.",
      }),
      plus: z.array(address()).min(1).max(MAX_TERMS).optional().meta({
        description:
          "Addresses of registers of the same type to add to this value, such as other tariffs or phases.",
      }),
      minus: z.array(address()).min(1).max(MAX_TERMS).optional().meta({
        description:
          "Addresses of registers of the same type to subtract from this value, such as an unsigned export power.",
      }),
      secondWordAt: address().optional().meta({
        description:
          "Address of the second word of a 32-bit value, if it does not directly follow the first.",
      }),
      magnitude: z.boolean().optional().meta({
        description: "Set to true to ignore the sign of a counter that some meters count downwards from 0.",
      }),
      scaleFactorAt: address().optional().meta({
        description:
          "Address of the scale factor: a signed 16-bit power of ten by which the value is multiplied.",
      }),
      source: source().optional(),
    })
    .meta({ description: "One measured value and its register." });

const identityShape = () => ({
  table: table(),
  address: address(),
  type: z.enum([...registerType().options, "text"]).meta({
    description: "Data type of the serial number or model code: an integer type or text.",
    examples: ["u32"],
  }),
  registers: z
    .int()
    .min(1)
    .max(MAX_TEXT_REGISTERS)
    .optional()
    .meta({ description: "Length of a text value in registers.", examples: [8] }),
  characters: z.enum(["two-a-register", "one-a-register"]).optional().meta({
    description:
      "Packing of a text value: two-a-register (the default), or one-a-register with each character in the low byte.",
  }),
  readAlone: readAlone().optional(),
  absent: absent().optional(),
  source: source(),
});

/** Builds the schema of the registers that identify a meter. */
export const identificationSchema = () =>
  z
    .strictObject({
      meterSerial: z
        .strictObject(identityShape())
        .optional()
        .meta({ description: "Register that holds the meter's serial number." }),
      model: z
        .strictObject({
          ...identityShape(),
          matches: z
            .array(
              z
                .strictObject({
                  value: z.union([z.int().min(0).max(0xffffffff), z.string().min(1).max(64)]).meta({
                    description: "Model code that the register holds.",
                    form: "a whole number, or a string if the register's type is text",
                    examples: [1],
                  }),
                  name: text("Name of the model that has this code.", "ABC1"),
                })
                .meta({ description: "One model code and its model name." }),
            )
            .min(1)
            .max(32)
            .meta({ description: "Codes of the models that this definition supports." }),
        })
        .optional()
        .meta({ description: "Register that holds the meter's model code." }),
    })
    .meta({ description: "Registers that identify the meter." });

/** Builds the schema of a CT or VT ratio that the meter stores but does not apply to its values. */
export const ratioSchema = () =>
  z
    .strictObject({
      of: z
        .enum(["current", "voltage"])
        .meta({ description: "Type of ratio: current for a CT ratio, voltage for a VT ratio." }),
      table: table(),
      address: address(),
      type: z.enum(["u16", "u32"]).default("u16").meta({ description: "Data type of the ratio." }),
      per: z
        .int()
        .min(1)
        .max(1000)
        .default(1)
        .meta({ description: "Register value that corresponds to a ratio of 1." }),
      source: source(),
    })
    .meta({ description: "One CT or VT ratio and its register." });

const ruledOutRoles = () =>
  z
    .array(z.enum(["consumption", "generation", "grid"]))
    .min(1)
    .max(3)
    .optional()
    .meta({
      description:
        "Roles in which the meter counts wrongly while the setting is incorrect. In such a role it fails the test, and a running gateway shows a fault.",
    });

/** Builds the schema of a meter setting that changes the meaning of the counters. */
export const settingSchema = () =>
  z
    .strictObject({
      table: table(),
      address: address(),
      type: registerType().default("u16"),
      mask: z
        .int()
        .min(1)
        .max(0xffff)
        .optional()
        .meta({ description: "Bit mask that is applied to the register before it is compared with values." }),
      wrongIf: z.enum(["one-of", "none-of"]).meta({
        description:
          "When the setting is incorrect: if the register holds one of the listed values (one-of), or none of them (none-of).",
      }),
      values: z
        .array(z.int())
        .min(1)
        .max(MAX_TERMS)
        .meta({ description: "Values that the register is compared with, according to wrongIf." }),
      voids: z
        .array(z.enum(["activeEnergyImport", "activeEnergyExport"]))
        .max(2)
        .default([])
        .meta({
          description:
            "Counters that are ignored while the setting is incorrect. If empty, edso only shows a warning.",
        }),
      rulesOut: ruledOutRoles(),
      identifies: z.boolean().optional().meta({
        description:
          "Set to true if an incorrect value means that the device is of another kind. A scan then does not offer the definition.",
      }),
      means: text(
        "Message that explains the incorrect setting and how to fix it.",
        "The meter counts in MWh. Set it to kWh.",
      ),
      source: source(),
    })
    .meta({ description: "One meter setting to check, and its register." });
