/** Looks up a built-in or custom meter definition, and returns the warnings to show when it is used. */

import { answerTimeoutMs, TELEGRAM_KINDS, telegramBaudRate } from "../../config/settings/lineSettings.ts";
import { isDefinitionFile, type LineConfig } from "../../config/settings/schema.ts";
import { ConfigError, faultText } from "../../input/configError.ts";
import type { MeterDefinitionInfo } from "../../ports/commissioning.ts";
import type { MeterAccess, MeterTarget } from "../dependencies.ts";

/**
 * Looks up a definition by id or file path. Returns undefined for an unknown id.
 *
 * @throws ConfigError `DEFINITION_…` if the file is not a valid definition
 */
export function chosenDefinition(
  definition: string,
  dependencies: Pick<MeterAccess, "meterDefinitions" | "readDefinition">,
): MeterDefinitionInfo | undefined {
  if (isDefinitionFile(definition)) return dependencies.readDefinition(definition);
  return dependencies.meterDefinitions().find(({ id }) => id === definition);
}

/** Returns one line that says why a definition file is invalid, or undefined if it is valid. */
export function faultOfDefinition(
  path: string,
  dependencies: Pick<MeterAccess, "readDefinition">,
): string | undefined {
  try {
    dependencies.readDefinition(path);
    return undefined;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const [first] = error.faults;
    if (first === undefined)
      return [error.code, error.detail.why, error.detail.fix].filter(Boolean).join(", ");
    const more = error.faults.length > 1 ? `, and ${Number(error.detail.faults) - 1} more` : "";
    return `${faultText(first, path)}${more}`;
  }
}

/**
 * Returns a definition's warnings, one per line: that it is experimental, if it is, and then its cautions.
 *
 * @param withCautions false omits the cautions, which matter only to the installer
 */
export function definitionWarning(
  { id, status, cautions }: MeterDefinitionInfo,
  withCautions = true,
): readonly string[] {
  const warning = `warning: ${id} is experimental: no second source confirms its registers; compare every value with the meter's display`;
  return [
    ...(status === "confirmed" ? [] : [warning]),
    ...(withCautions ? cautions.map((caution) => `note: ${id}: ${caution}`) : []),
  ];
}

/** Fills in a target's timeout, and the baud rate of a telegram meter, from its definition. */
export function withDefinitionDefaults(target: MeterTarget, dependencies: MeterAccess): MeterTarget {
  const kind = chosenDefinition(target.definition, dependencies);
  const timeoutMs = answerTimeoutMs(target.timeoutMs, kind?.answerTimeoutMs);
  if (!kind?.factory || !TELEGRAM_KINDS.includes(target.definition)) return { ...target, timeoutMs };
  const baudRate = telegramBaudRate(target.baudRate, kind.factory.baudRate) as LineConfig["baudRate"];
  // Seven data bits with parity are received as eight without.
  const parity =
    target.parity === "none" && kind.factory.dataBits !== 7 ? kind.factory.parity : target.parity;
  return { ...target, timeoutMs, baudRate, parity };
}
