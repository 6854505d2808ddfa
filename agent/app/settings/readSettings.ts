/** Reads a gateway's settings together with what is needed to change them. */
import { isConfigWritable, previousConfigPath, revisionOf } from "../../config/settings/configFile.ts";
import { parseConfig } from "../../config/settings/load.ts";
import type { Config } from "../../config/settings/schema.ts";
import { readSettingsChange, type SettingsChange } from "../../config/stored/settingsChangeFile.ts";
import { readBounded } from "../../input/boundedFile.ts";
import type { MeterAccess } from "../dependencies.ts";
import { faultOfDefinition } from "../meters/definitionChoice.ts";

/** What the validation of a whole configuration needs. */
export type ConfigAccess = Pick<MeterAccess, "env" | "meterDefinitions" | "readDefinition">;

export type StoredSettings = {
  readonly config: Config;
  /** A change that is based on these settings names this revision. */
  readonly revision: string;
  /** False if the file belongs to another user, such as root's /etc/edso/edso.yaml. */
  readonly isWritable: boolean;
  /** The change that led to this file, or whose undo did. Null if the file was edited since. */
  readonly lastChange: SettingsChange | null;
};

/** @throws ConfigError */
export function readSettings(file: string, access: ConfigAccess): StoredSettings {
  const text = readBounded(file, "CONFIG");
  const config = validConfig(text, file, access);
  const revision = revisionOf(text);
  const change = readSettingsChange(config.dataDirectory);
  const isCurrent =
    change?.revisions.includes(revision) || (change?.state === "undone" && change.previous === revision);
  return { config, revision, isWritable: isConfigWritable(file), lastChange: isCurrent ? change : null };
}

/**
 * Validates a configuration's text as `edso start` does.
 *
 * @throws ConfigError
 */
export function validConfig(text: string, file: string, access: ConfigAccess): Config {
  const definitions = access.meterDefinitions().map(({ id }) => id);
  const definitionFault = (path: string) => faultOfDefinition(path, access);
  return parseConfig(text, file, { definitions, definitionFault }, access.env);
}

/** Returns the stored change if it led to `text` and no agent has run with that text. */
export function untriedChange(dataDirectory: string, text: string): SettingsChange | null {
  const change = readSettingsChange(dataDirectory);
  return change !== null && change.state !== "applied" && change.revisions.includes(revisionOf(text))
    ? change
    : null;
}

/** Returns the text that an undo of `change` puts back, or null if it is no longer stored. */
export function previousText(file: string, change: SettingsChange): string | null {
  try {
    const text = readBounded(previousConfigPath(file), "CONFIG");
    return revisionOf(text) === change.previous ? text : null;
  } catch {
    return null;
  }
}
