/** The settings of the YAML and TOML files that people write, and the environment variables that override them. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { readBillSettings } from "../../agent/config/policy/billSettings.ts";
import { policyJsonSchema } from "../../agent/config/policy/policySchema.ts";
import { environmentSettings } from "../../agent/config/settings/environment.ts";
import { configJsonSchema } from "../../agent/config/settings/schema.ts";
import { SETTINGS } from "../../deploy/bootPartition/cardSettings.ts";
import { definitionJsonSchema } from "../../drivers/definition/schema.ts";
import { ACTUATOR_DEFINITIONS, METER_KINDS } from "../../drivers/registry.ts";
import type { Schema } from "./jsonSchema.ts";
import { rejectingSchema } from "./rejectingSchema.ts";
import { settingPhrases } from "./settingPhrases.ts";
import type { Phrase, Surface } from "./surface.ts";

/**
 * Returns the phrases of every such file, and the identifiers of the built-in definitions that the files may name.
 * @param directory a directory for a scratch file
 */
export async function filePhrases(directory: string): Promise<Surface> {
  return {
    ...settingPhrases(configJsonSchema() as Schema, "edso.yaml"),
    ...settingPhrases(definitionJsonSchema(), "a meter definition"),
    ...settingPhrases(policyJsonSchema() as Schema, "a policy file"),
    ...settingPhrases(await billSchema(directory), "bill.yaml"),
    ...Object.fromEntries([
      ...SETTINGS.map((key): Phrase => [`setting wifi.${key} of edso.toml`, ""]),
      ...environmentSettings().map(({ variable, path }) => [`variable ${variable}`, path.join(".")]),
      ...METER_KINDS.map(({ id }) => [`definition ${id} of a meter`, ""]),
      ...ACTUATOR_DEFINITIONS.map(({ id }) => [`definition ${id} of an actuator`, ""]),
    ]),
  };
}

async function billSchema(directory: string): Promise<Schema> {
  await writeFile(join(directory, "bill.yaml"), "[]\n");
  return (await rejectingSchema(() => readBillSettings(directory, {}))) ?? {};
}
