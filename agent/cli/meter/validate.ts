/** `edso meter validate` and `edso meter schema`: tools for writing a custom meter definition. */

import { Command } from "commander";
import { ConfigError } from "../../input/configError.ts";
import type { DefinitionSummary } from "../../ports/commissioning.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { figureTable, wrapped } from "../shared/terminal/text.ts";

export function validateCommand(dependencies: MeterDependencies): Command {
  return new Command("validate")
    .description("check a custom meter definition and suggest fixes")
    .argument("<file>", "YAML file")
    .option("--json", "print the result as JSON")
    .action((file: string, flags: { readonly json?: boolean }) =>
      validate(file, flags.json === true, dependencies),
    );
}

export function schemaCommand({ terminal, definitionJsonSchema }: MeterDependencies): Command {
  return new Command("schema")
    .description("print the JSON Schema of a meter definition")
    .action(() => terminal.out(`${JSON.stringify(definitionJsonSchema(), null, 2)}\n`));
}

function validate(file: string, isJson: boolean, { terminal, readDefinition }: MeterDependencies): void {
  const json = (body: object) =>
    terminal.out(`${JSON.stringify({ schema: "edso.definition-check/1", file, ...body })}\n`);
  try {
    const definition = readDefinition(file, "validate");
    if (isJson) json({ ok: true, faults: [], definition });
    else
      terminal.out(
        `${wrapped(`${file}: valid; ${summary(definition)}`, terminal.columns)}\n${factorTable(definition)}\n`,
      );
  } catch (error) {
    if (isJson && error instanceof ConfigError) json({ ok: false, faults: error.faults });
    throw error;
  }
}

function summary(definition: DefinitionSummary): string {
  const { maker, model, status, quantities, sampleReads, allReads } = definition;
  return `${maker} ${model}, ${status}, quantities ${quantities.length}, reads per sample ${sampleReads}, reads for all quantities ${allReads}`;
}

function factorTable({ factors }: DefinitionSummary): string {
  const rows = factors.map(({ quantity, type, address, toUnit, unit }) => [
    `  ${quantity}`,
    type,
    `${address}`,
    `${toUnit} ${unit}`,
  ]);
  return figureTable(["  quantity", "type", "wire address", "scale"], rows, 2).join("\n");
}
