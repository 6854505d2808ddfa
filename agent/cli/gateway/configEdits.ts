/** Reads the arguments of `edso config set` and `edso config unset`. */

import { usageError } from "../../app/failures/appError.ts";
import type { SettingEdit } from "../../app/settings/changeSettings.ts";
import type { SettingPath } from "../../config/settings/editYaml.ts";
import { settingOf } from "../../config/settings/environment.ts";
import { type SettingSchema, settingAt } from "../../config/settings/schema.ts";
import { SECRET_FILE_SETTINGS, SECRET_SETTINGS } from "../../config/settings/secretSettings.ts";
import { keyOf } from "../../input/configError.ts";
import { nearest } from "../../input/nearest.ts";
import { readSource } from "../../input/yamlSource.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";

/** The value that stands for a question on the terminal, or for a line of standard input. */
const ASK = "-";
const KEY = /^[a-z]\w*(\[\d{1,3}\])?(\.[a-z]\w*(\[\d{1,3}\])?)*$/i;

/**
 * Returns the edits for `KEY VALUE...`. A further key may follow the values, because some settings are valid only
 * together.
 *
 * @throws AppError `CLI_USAGE`
 */
export async function editsOf(
  words: readonly string[],
  isAppending: boolean,
  terminal: Terminal,
): Promise<readonly SettingEdit[]> {
  const edits: SettingEdit[] = [];
  for (let rest = words; rest.length > 0;) {
    const [key = "", ...following] = rest;
    const path = pathOf(key);
    const setting = settingAt(path) ?? {};
    const isList = setting.type === "array";
    const end = isList ? following.findIndex((word) => KEY.test(word)) : 1;
    const values = end < 0 ? following : following.slice(0, end);
    if (values.length === 0)
      throw usageError(`${key} has no value`, `give one, or use \`edso config unset ${key}\``);
    if (isAppending && !isList) throw usageError(`${key} is not a list`, "leave out --append");
    if (isList)
      edits.push(
        ...listEdits(
          path,
          values.map((word) => parsed(word, setting.items)),
          isAppending,
        ),
      );
    else edits.push(await editOf(key, path, values[0] ?? "", terminal));
    rest = following.slice(values.length);
  }
  return edits;
}

/**
 * Returns the edits for `KEY...`. Later entries of a list are removed first, so that each index means what the user saw.
 *
 * @throws AppError `CLI_USAGE`
 */
export function removalsOf(keys: readonly string[]): readonly SettingEdit[] {
  return [...new Set(keys)]
    .sort((left, right) => right.localeCompare(left, "en", { numeric: true }))
    .map((key) => ({ kind: "remove", path: pathOf(key) }));
}

/** Converts a key such as `lines[0].baudRate` to a path. A secret's key stands for the setting that names its file. */
function pathOf(key: string): SettingPath {
  // A word in the place of a key may be a part of a password, so only a word in the form of a key is repeated.
  if (!KEY.test(key))
    throw usageError(
      "a value stands where a setting's name was expected",
      "put a value with spaces in quotes",
    );
  const steps = (SECRET_FILE_SETTINGS.get(key) ?? key).split(/[.[\]]+/).filter((step) => step !== "");
  const path = steps.map((step) => (/^\d/.test(step) ? Number(step) : step));
  const unknown = path.findIndex((_, depth) => settingAt(path.slice(0, depth + 1)) === undefined);
  if (unknown < 0) return path;
  const parent = path.slice(0, unknown);
  const meant = nearest(String(path[unknown]), Object.keys(settingAt(parent)?.properties ?? {}));
  const fix =
    meant === undefined
      ? "see docs/reference/configuration.md"
      : `did you mean ${keyOf([...parent, meant])}?`;
  throw usageError(`${key} is not a setting`, fix);
}

async function editOf(
  key: string,
  path: SettingPath,
  word: string,
  terminal: Terminal,
): Promise<SettingEdit> {
  const isSecretFile = SECRET_FILE_SETTINGS.has(key);
  if (word !== ASK && isSecretFile)
    throw usageError(
      `${key} is a secret, and the shell and sudo record their arguments`,
      `write \`${key} -\` and type it when asked`,
    );
  if (word !== ASK && SECRET_SETTINGS.includes(key))
    terminal.error(
      `edso: warning: ${key} is a secret, which the shell and sudo may record; \`${key} -\` asks for it\n`,
    );
  const text = word === ASK ? (await terminal.ask(`${key}: `, "hidden")).text : word;
  if (text === "") throw usageError(`${key} is empty`, `give a value, or use \`edso config unset ${key}\``);
  return isSecretFile
    ? { kind: "secret", path, text }
    : { kind: "set", path, value: parsed(text, settingAt(path)) };
}

function listEdits(
  path: SettingPath,
  values: readonly unknown[],
  isAppending: boolean,
): readonly SettingEdit[] {
  return isAppending
    ? values.map((value) => ({ kind: "append", path, value }))
    : [{ kind: "set", path, value: values }];
}

/** Converts a word to the setting's type. A map is written in YAML. The validation reports what does not fit. */
function parsed(word: string, { type }: SettingSchema = {}): unknown {
  return type === "object" || type === undefined
    ? (readSource(word).value ?? word)
    : settingOf({ type }, word);
}
