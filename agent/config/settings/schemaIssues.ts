/** Converts schema validation issues into faults that say what was found and how to fix it. */

import type * as z from "zod";
import { type ConfigFault, type ConfigFaultCode, type FaultAdvice, keyOf } from "../../input/configError.ts";
import { nearest } from "../../input/nearest.ts";
import { numberTypo } from "../../input/numberTypo.ts";
import { oddCharacter } from "../../input/oddCharacter.ts";
import type { ConfigSource } from "../../input/yamlSource.ts";
import { type SettingSchema, settingAt } from "./schema.ts";
import { valueTypo } from "./valueTypo.ts";

type Issue = z.core.$ZodIssue;
type Path = readonly PropertyKey[];
/** Looks up the schema of a setting. */
type Lookup = (path: Path) => SettingSchema | undefined;

/** Maximum length of a key or value that is quoted in a message. */
const MAX_SHOWN_CHARACTERS = 60;

/**
 * Returns one fault for each invalid key. Only the first issue of a key is reported, because the others
 * follow from it.
 *
 * @param issues the schema's issues, including the rejected inputs
 * @param lookup finds a setting's schema; the default uses the configuration schema
 */
export function faultsOfIssues(
  issues: readonly Issue[],
  source: ConfigSource,
  lookup: Lookup = settingAt,
): readonly ConfigFault[] {
  const faults = new Map<string, ConfigFault>();
  for (const fault of issues.flatMap((issue) => faultsOfIssue(issue, source, lookup)))
    if (!faults.has(fault.key)) faults.set(fault.key, fault);
  return [...faults.values()];
}

/** Describes the values that a setting accepts, for use in messages. */
export function allowedValuesText(setting: SettingSchema | undefined): string {
  if (setting === undefined) return "a different value";
  const unit = setting.unit === undefined ? "" : ` ${setting.unit}`;
  if (setting.form !== undefined) return setting.form;
  if (setting.enum !== undefined) return `one of ${setting.enum.join(", ")}${unit}`;
  switch (setting.type) {
    case "integer":
      return `a whole number from ${setting.minimum} to ${setting.maximum}${unit}`;
    case "boolean":
      return "true or false";
    case "array":
      return `a list of ${setting.minItems ?? 0} to ${setting.maxItems} entries`;
    case "object":
      return `a map with the keys ${(setting.propertyNames?.enum ?? Object.keys(setting.properties ?? {})).join(", ")}`;
    default:
      return "a string";
  }
}

function faultsOfIssue(issue: Issue, source: ConfigSource, lookup: Lookup): readonly ConfigFault[] {
  const { path, input } = issue;
  if (issue.code === "unrecognized_keys")
    return issue.keys.map((key) => unknownKey(path, key, source, lookup));
  if (issue.code === "invalid_key")
    return [{ ...unknownKey(path.slice(0, -1), String(path.at(-1)), source, lookup), code: "CONFIG_FORM" }];
  const setting = lookup(path);
  if (input === undefined) return [missingKey(path, source, setting)];
  const { code, message } = refusal(issue, setting);
  const written = source.textAt(path);
  // Catches a thousands separator, such as 9.600 where a whole number is expected.
  const fraction = isFraction(issue) || code === "CONFIG_CHOICE" ? written : undefined;
  const typo =
    (typeof input === "string" ? valueTypo(input, setting) : numberTypo(fraction ?? "", true)) ??
    (issue.code === "custom" ? (issue.params as FaultAdvice | undefined) : undefined);
  const advice = typo ?? { message, fix: fixOf(code, input, setting, written) };
  return [{ ...source.positionOf(path), key: keyOf(path), code, ...advice }];
}

function unknownKey(path: Path, key: string, source: ConfigSource, lookup: Lookup): ConfigFault {
  const { message, fix } = oddCharacter(key) ?? unknownKeyAdvice(shortened(key), path, lookup);
  const place = source.keyPositionOf(path, key);
  return { ...place, key: keyOf([...path, shortened(key)]), code: "CONFIG_UNKNOWN_KEY", message, fix };
}

/**
 * Explains an unknown key. Removing the key is the last resort, because the intended setting would be lost.
 */
function unknownKeyAdvice(key: string, path: Path, lookup: Lookup): FaultAdvice {
  const { properties = {}, propertyNames } = lookup(path) ?? {};
  if (propertyNames?.form !== undefined)
    return { message: "is not a valid key here", fix: `use ${propertyNames.form}` };
  if (/^[\w-]+:\S/.test(key))
    return { message: "is missing a space after the colon", fix: `write ${key.replace(":", ": ")}` };
  const known = propertyNames?.enum?.map(String) ?? Object.keys(properties);
  const message = "is not a known setting here";
  const meant = nearest(key, known);
  if (meant !== undefined) return { message, fix: `did you mean ${meant}?` };
  const has = (setting?: SettingSchema) => Object.hasOwn((setting?.items ?? setting)?.properties ?? {}, key);
  const inner = known.filter((name) => has(properties[name]));
  if (inner.length > 0) return { message, fix: `indent it under ${inner.join(" or ")}` };
  if (path.some((_, depth) => has(lookup(path.slice(0, depth)))))
    return { message, fix: "it belongs at a higher level, so indent it less" };
  return { message, fix: `remove it; the valid settings here are ${known.join(", ")}` };
}

function missingKey(path: Path, source: ConfigSource, setting: SettingSchema | undefined): ConfigFault {
  const example = setting?.examples?.[0];
  const sample =
    example === undefined ? `set to ${allowedValuesText(setting)}` : `for example ${JSON.stringify(example)}`;
  return {
    ...source.positionOf(path),
    key: keyOf(path),
    code: "CONFIG_MISSING_KEY",
    message: `is missing: ${setting?.description ?? "this setting is required"}`,
    fix: `add ${String(path.at(-1) ?? "it")}, ${sample}`,
  };
}

function refusal(
  issue: Issue,
  setting: SettingSchema | undefined,
): { code: ConfigFaultCode; message: string } {
  const seen = seenAs(issue.input);
  switch (issue.code) {
    case "invalid_type":
      if (isFraction(issue)) return { code: "CONFIG_TYPE", message: `is ${seen}, not a whole number` };
      return { code: "CONFIG_TYPE", message: `is ${seen}, not ${kindOf(setting)}` };
    case "invalid_value":
      return { code: "CONFIG_CHOICE", message: `has the invalid value ${seen}` };
    case "too_small":
      return { code: "CONFIG_RANGE", message: `is ${seen}, but the minimum is ${issue.minimum}` };
    case "too_big":
      return { code: "CONFIG_RANGE", message: `is ${seen}, but the maximum is ${issue.maximum}` };
    default:
      return { code: "CONFIG_FORM", message: `is ${seen}, which has an invalid format` };
  }
}

function fixOf(
  code: ConfigFaultCode,
  input: unknown,
  setting: SettingSchema | undefined,
  text: string | undefined,
): string {
  const isUnquoted = setting?.type === "string" && setting.enum === undefined && typeof input !== "string";
  if (
    code === "CONFIG_TYPE" &&
    isUnquoted &&
    text !== undefined &&
    text !== "" &&
    new RegExp(setting.pattern ?? "").test(text)
  ) {
    return `put it in quotes: "${text}"`;
  }
  const meant = nearest(String(input), (setting?.enum ?? []).map(String));
  if (meant !== undefined) return `did you mean ${meant}?`;
  return `use ${allowedValuesText(setting)}`;
}

function kindOf(setting: SettingSchema | undefined): string {
  if (setting?.type === "string") return "a string";
  if (setting?.type === "array") return "a list";
  if (setting?.type === "object") return "a map";
  return allowedValuesText(setting);
}

function isFraction(issue: Issue): boolean {
  return typeof issue.input === "number" && issue.code === "invalid_type" && issue.expected === "int";
}

function seenAs(input: unknown): string {
  if (input === null) return "empty";
  if (Array.isArray(input)) return `a list of length ${input.length}`;
  if (typeof input === "object") return "a map";
  return shortened(typeof input === "string" ? JSON.stringify(input) : String(input));
}

function shortened(text: string): string {
  return text.length > MAX_SHOWN_CHARACTERS ? `${text.slice(0, MAX_SHOWN_CHARACTERS - 1)}…` : text;
}
