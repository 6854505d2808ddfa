/**
 * Reads the meter settings that change the meaning of its registers: CT and VT ratios, units, and the
 * quantity that a counter measures.
 */
import type { MeterDefinition } from "../definition/definition.ts";
import { type Quantity, quantityFacts } from "../definition/quantity.ts";
import { DriverError } from "../driverError.ts";
import { decodeNumber, decodeWhole, type Fraction } from "./decode.ts";
import { type AnsweredRead, planReads, wordsOf } from "./plan.ts";
import type { ReadRegisters } from "./registerAccess.ts";

/** The units that each type of transformer ratio does not affect. */
const UNTRANSFORMED: Readonly<Record<"current" | "voltage", readonly string[]>> = {
  current: ["V", "Hz", "1"],
  voltage: ["A", "Hz", "1"],
};

/** One setting that a definition checks. */
export type MeterSetting = MeterDefinition["settings"][number];

/**
 * Reads a definition's settings and returns those that are incorrect. A setting that the meter does not
 * return counts as correct.
 *
 * @throws any error that `read` throws
 */
export async function wrongSettings(
  definition: MeterDefinition,
  read: ReadRegisters,
): Promise<readonly MeterSetting[]> {
  const answers: AnsweredRead[] = [];
  for (const planned of planReads(definition, definition.settings)) {
    const words = await read(planned);
    if (words !== null) answers.push({ read: planned, words });
  }

  return definition.settings.filter((setting) => {
    const words = wordsOf(answers, setting);
    const value = words === null ? null : decodeNumber(setting, words, definition.wordOrder);
    if (value === null) return false;

    const isListed = setting.values.includes(setting.mask === undefined ? value : value & setting.mask);
    return isListed === (setting.wrongIf === "one-of");
  });
}

/**
 * Returns the combined CT and VT ratio by which a quantity must be multiplied.
 *
 * @param answers responses that include the meter's ratio registers
 * @throws DriverError `DRIVER_BAD_VALUE` if a ratio is 0
 */
export function ratioOf(
  definition: MeterDefinition,
  quantity: Quantity,
  answers: readonly AnsweredRead[],
): Fraction {
  let times = 1n;
  let per = 1n;
  for (const ratio of definition.ratios) {
    if (UNTRANSFORMED[ratio.of].includes(quantityFacts(quantity).unit)) continue;
    times *= decodeWhole(ratio, wordsOf(answers, ratio) ?? [], definition.wordOrder) ?? 0n;
    per *= BigInt(ratio.per);
  }

  // A ratio of 0 would turn every counter into 0, which looks like a valid reading.
  if (times > 0n) return [times, per];
  const hint = "the meter's CT or VT ratio is 0: set it on the meter, or use the definition without a ratio";
  throw new DriverError("DRIVER_BAD_VALUE", { meter: definition.id, quantity, why: "ratio", hint });
}
