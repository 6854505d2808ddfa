/** Applies edits to a configuration's text in memory, and validates the result. */
import { editYaml, type SettingPath, type YamlEdit } from "../../config/settings/editYaml.ts";
import { variablesOver } from "../../config/settings/environment.ts";
import type { Config } from "../../config/settings/schema.ts";
import { ConfigError, keyOf, MAX_CONFIG_BYTES } from "../../input/configError.ts";
import { type ConfigAccess, validConfig } from "./readSettings.ts";
import { secretFileName } from "./secretFiles.ts";
import { SettingsError } from "./settingsError.ts";

/** A `secret` is written to a file in the data directory, and the setting at `path` gets that file's name. */
export type SettingEdit =
  YamlEdit | { readonly kind: "secret"; readonly path: SettingPath; readonly text: string };

export type EditedSettings = {
  readonly text: string;
  /** It has the edited values, even where a variable overrides them. */
  readonly config: Config;
  /** The new secrets, by the names of their files. */
  readonly secrets: ReadonlyMap<string, string>;
  /** The environment variables that override an edited setting. */
  readonly variables: readonly string[];
};

/** @throws ConfigError; SettingsError `SETTINGS_UNEDITABLE` */
export function editedSettings(
  old: string,
  edits: readonly SettingEdit[],
  file: string,
  access: ConfigAccess,
): EditedSettings {
  const secrets = new Map<string, string>();
  let text = old;
  for (const edit of edits) {
    const name = secretFileName(edit.path);
    if (edit.kind === "secret") secrets.set(name, edit.text);
    const next = editYaml(
      text,
      edit.kind === "secret" ? { kind: "set", path: edit.path, value: name } : edit,
    );
    if (next === null) throw new SettingsError("SETTINGS_UNEDITABLE", { setting: keyOf(edit.path) });
    text = next;
  }
  if (Buffer.byteLength(text) > MAX_CONFIG_BYTES) throw new ConfigError("CONFIG_TOO_LARGE", file);
  const variables = [...new Set(edits.flatMap(({ path }) => variablesOver(path, access.env)))];
  const env = Object.fromEntries(Object.entries(access.env).filter(([name]) => !variables.includes(name)));
  return { text, config: validConfig(text, file, { ...access, env }), secrets, variables };
}
