/** `edso start`, as a program that has no other command. */
import { definitionSummary, kindInfo } from "../../drivers/commissioning/definitionSummary.ts";
import { METER_KINDS } from "../../drivers/registry.ts";
import manifest from "../../package.json" with { type: "json" };
import { programOf, runProgram } from "../cli/commandLine.ts";
import { type StartDependencies, startCommand } from "../cli/gateway/start.ts";
import { processTerminal } from "../cli/terminal/terminal.ts";
import { ownDefinition } from "./lines.ts";

/** No machine code for what runs once an interval, and a heap that is collected before it grows. */
const SMALL_HEAP = "--no-sparkplug --optimize-for-size";

export const startDependencies: StartDependencies = {
  version: manifest.version,
  env: process.env,
  terminal: processTerminal(process.env),
  startAgent: async (config) => {
    const agent = await (await import("./runGateway.ts")).superviseAgent(config);
    // Only now: with other flags V8 refuses all bytecode, that of Node's own modules too.
    (await import("node:v8")).setFlagsFromString(SMALL_HEAP);
    return agent;
  },
  offerPage: async (offer) => (await import("./offerPage.ts")).offerPage(offer),
  meterDefinitions: () => METER_KINDS.map(kindInfo),
  readDefinition: (path, use) => definitionSummary(ownDefinition(path, use)),
};

/** @param argv as in `process.argv` @returns the exit code */
export function runCommand(argv: readonly string[]): Promise<number> {
  const program = programOf([startCommand(startDependencies)], startDependencies);
  return runProgram(program, argv, startDependencies.terminal);
}
