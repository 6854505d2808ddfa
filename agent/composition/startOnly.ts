/** `edso start`, as a program that has no other command. */
import { definitionSummary, kindInfo } from "../../drivers/commissioning/definitionSummary.ts";
import { METER_KINDS } from "../../drivers/registry.ts";
import manifest from "../../package.json" with { type: "json" };
import { programOf, runProgram } from "../cli/commandLine.ts";
import { type StartDependencies, startCommand } from "../cli/gateway/start.ts";
import { processTerminal } from "../cli/terminal/terminal.ts";
import { ownDefinition } from "./lines.ts";

export const startDependencies: StartDependencies = {
  version: manifest.version,
  env: process.env,
  terminal: processTerminal(process.env),
  startAgent: async (config) => (await import("./runGateway.ts")).superviseAgent(config),
  offerPage: async (offer) => (await import("./offerPage.ts")).offerPage(offer),
  meterDefinitions: () => METER_KINDS.map(kindInfo),
  readDefinition: (path, use) => definitionSummary(ownDefinition(path, use)),
};

/** @param argv as in `process.argv` @returns the exit code */
export function runCommand(argv: readonly string[]): Promise<number> {
  const program = programOf([startCommand(startDependencies)], startDependencies);
  return runProgram(program, argv, startDependencies.terminal);
}
