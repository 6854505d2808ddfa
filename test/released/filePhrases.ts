/** The settings of the YAML and TOML files that people write, and the environment variables that override them. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { readBillSettings } from "../../agent/config/policy/billSettings.ts";
import { policyJsonSchema } from "../../agent/config/policy/policySchema.ts";
import { environmentSettings } from "../../agent/config/settings/environment.ts";
import { configJsonSchema } from "../../agent/config/settings/schema.ts";
import { SETTINGS } from "../../deploy/firstBoot/sortedEntries.ts";
import { baud, board, fuel, parity, role } from "../../deploy/firstBoot/values.ts";
import { definitionJsonSchema } from "../../drivers/definition/schema.ts";
import { ACTUATOR_DEFINITIONS, METER_KINDS } from "../../drivers/registry.ts";
import { BOARDS } from "../../firmware-config/boards.ts";
import { childPath, type Schema } from "./jsonSchema.ts";
import { rejectingSchema } from "./rejectingSchema.ts";
import { settingPhrases } from "./settingPhrases.ts";
import type { Phrase, Surface } from "./surface.ts";

/** The readers of edso.toml keep their choices private, so each reader is offered these values. */
const CARD_CHOICES = [
  ["line.board", board, BOARDS.map(({ id }) => id)],
  ["line.baud", baud, ["300", "600", "1200", "2400", "4800", "9600", "19200", "38400", "57600", "115200"]],
  ["line.parity", parity, ["none", "even", "odd"]],
  ["meter.role", role, ["generation", "consumption", "grid"]],
  ["meter.fuel", fuel, ["solar", "wind", "hydro", "biogas", "diesel", "battery"]],
] as const;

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
      ...cardPhrases(),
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

function cardPhrases(): readonly Phrase[] {
  const settings = Object.entries(SETTINGS).flatMap(([table, keys]) =>
    keys.map((key): Phrase => [`setting ${childPath(table, key)} of edso.toml`, ""]),
  );
  const choices = CARD_CHOICES.flatMap(([path, read, offered]) =>
    offered
      .filter((choice) => "value" in read(choice))
      .map((choice): Phrase => [`choice "${choice}" for ${path} of edso.toml`, ""]),
  );
  return [...settings, ...choices];
}
