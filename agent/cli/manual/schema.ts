/** `edso schema` prints the JSON Schema of a command's --json output. */
import { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { nearest } from "../../input/nearest.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";

export function schemaCommand({ terminal, outputJsonSchemas }: BaseDependencies): Command {
  return new Command()
    .argument("[name]", "a schema, such as status or edso.status/1 (default: list the names)")
    .action(async (given: string | undefined) => {
      const schemas = await outputJsonSchemas();
      const names = [...schemas.keys()].sort();
      const text =
        given === undefined ? names.join("\n") : JSON.stringify(schemas.get(meant(given, names)), null, 2);
      terminal.out(`${text}\n`);
    });
}

function meant(given: string, names: readonly string[]): string {
  const found = names.find((name) => name === given || shortName(name) === given);
  if (found !== undefined) return found;
  const near = nearest(given, [...names, ...names.map(shortName)]);
  throw usageError(
    `unknown schema ${given}`,
    near ? `did you mean ${near}?` : "run `edso schema` to list them",
  );
}

function shortName(name: string): string {
  return name.replace(/^edso\.|\/\d+$/g, "");
}
