/**
 * Reads a custom meter definition from a YAML file. As with a configuration, each fault is reported with its
 * line, column, key and fix. The drivers own the grammar of definitions, so the caller passes it in.
 */
import { resolve } from "node:path";
import { readBounded } from "../../input/boundedFile.ts";
import { type FileGrammar, parseFile } from "./yamlFile.ts";

/**
 * Matches a factor such as `toUnit: 1.000`. The zeros are replaced with spaces, so that column numbers stay
 * the same.
 */
const FACTOR_WITH_ZEROS = /(toUnit["']?:\s*\d{1,3})\.000(?![\w.])/g;

/** The schema and rules of a meter definition. */
export type DefinitionGrammar<Parsed> = FileGrammar<Parsed>;

/**
 * Reads and validates the meter definition at `path`.
 *
 * @param use `validate` also rejects an ambiguous factor such as `1.000`. `read` accepts it as 1, because a
 *   gateway may already be running with it.
 * @throws ConfigError `DEFINITION_MISSING`, `DEFINITION_UNREADABLE`, `DEFINITION_TOO_LARGE`,
 *   `DEFINITION_SYNTAX`, `DEFINITION_INVALID`
 */
export function readDefinitionFile<Parsed>(
  path: string,
  grammar: DefinitionGrammar<Parsed>,
  use: "read" | "validate" = "read",
): Parsed {
  const file = resolve(path);
  const text = readBounded(file, "DEFINITION");
  return parseDefinition(
    use === "validate" ? text : text.replace(FACTOR_WITH_ZEROS, "$1    "),
    file,
    grammar,
  );
}

/**
 * Parses and validates the text of a meter definition.
 *
 * @param path the file name for error messages; the file does not have to exist
 * @throws ConfigError `DEFINITION_SYNTAX`, `DEFINITION_INVALID`
 */
export function parseDefinition<Parsed>(
  text: string,
  path: string,
  grammar: DefinitionGrammar<Parsed>,
): Parsed {
  return parseFile(text, path, grammar, "DEFINITION");
}
