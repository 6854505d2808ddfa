/**
 * Validates a hand-written YAML file against a grammar, and reports each fault with its line, column, key and
 * fix.
 */
import type * as z from "zod";
import { ConfigError, type ConfigFault, type ConfigFaultCode, keyOf } from "../../input/configError.ts";
import { readSource } from "../../input/yamlSource.ts";
import { type SettingSchema, settingIn } from "./schema.ts";
import { faultsOfIssues } from "./schemaIssues.ts";

/** The schema and rules of one kind of file. */
export type FileGrammar<Parsed> = {
  readonly schema: z.ZodType<Parsed>;
  readonly jsonSchema: SettingSchema;
  /** Checks that the fields are consistent with each other. */
  readonly rules: (parsed: Parsed) => readonly {
    readonly path: readonly PropertyKey[];
    readonly code: ConfigFaultCode;
    readonly message: string;
    readonly fix: string;
  }[];
};

/**
 * Parses and validates YAML text.
 *
 * @param path the file name for error messages; the file does not have to exist
 * @param kind the kind of file, which is also the prefix of the error codes
 * @throws ConfigError `…_SYNTAX`, `…_INVALID`
 */
export function parseFile<Parsed>(
  text: string,
  path: string,
  grammar: FileGrammar<Parsed>,
  kind: "CONFIG" | "DEFINITION" | "POLICY_FILE",
): Parsed {
  const source = readSource(text);
  if (source.value === undefined) throw new ConfigError(`${kind}_SYNTAX`, path, source.faults);
  const parsed = grammar.schema.safeParse(source.value, { reportInput: true });
  const issues = faultsOfIssues(parsed.error?.issues ?? [], source, (keys) =>
    settingIn(grammar.jsonSchema, keys),
  );
  const broken = (parsed.success ? grammar.rules(parsed.data) : []).map(
    ({ path: keys, ...fault }): ConfigFault => ({ ...source.positionOf(keys), key: keyOf(keys), ...fault }),
  );
  const faults = [...source.faults, ...issues, ...broken].sort(
    (left, right) => left.line - right.line || left.column - right.column,
  );
  if (!parsed.success || faults.length > 0) throw new ConfigError(`${kind}_INVALID`, path, faults);
  return parsed.data;
}
