/** Finds `edso` command lines in shell text, and parses them with the real commands without running them. */
import type { Command } from "commander";
import { createProgram } from "../../../agent/cli/program.ts";
import type { BaseDependencies } from "../../../agent/cli/shared/dependencies.ts";
import type { RegionDependencies } from "../../../agent/region/cli/dependencies.ts";
import { regionProgram } from "../../../agent/region/cli/program.ts";

const WORD = /(?:"[^"]*"|'[^']*'|[^\s"'])+/g;
const ENDS_COMMAND = /^(\||\|\||&&?|;|\d?>|<|#)/;

/** Builds the whole command tree without anything behind it. */
export function inertProgram(): Promise<Command> {
  const terminal = { out: () => {}, error: () => {} };
  const loaders = { loadVerify: async () => null, loadMeterCatalog: async () => ({}) };
  return createProgram({ version: "0.0.0", env: {}, terminal, ...loaders } as unknown as BaseDependencies);
}

/** Returns the arguments of each `edso` command, also after `sudo`, `ssh` or `npx`. */
export function edsoArguments(script: string): readonly (readonly string[])[] {
  return script
    .replaceAll("\\\n", " ")
    .split("\n")
    .flatMap((line) => {
      const words: string[] = line.replace(/(^|\s)#.*/, "").match(WORD) ?? [];
      if (!/^(edso|sudo|ssh|npx|\w+=.*)$/.test(words[0] ?? "")) return [];
      const start = words.findIndex(
        (word, at) => word === "edso" && (at === 0 || /^(sudo|edso|npx|\w+=.*)$/.test(words[at - 1] ?? "")),
      );
      if (start === -1) return [];
      const rest = words.slice(start + 1);
      const end = rest.findIndex((word) => ENDS_COMMAND.test(word));
      return [rest.slice(0, end === -1 ? undefined : end).map((word) => word.replace(/["']/g, ""))];
    });
}

/** Returns commander's complaint about a command line, or null if it parses. `isRegional` selects the regional service's program. */
export async function usageFault(
  words: readonly string[],
  isRegional = words[0] === "region",
): Promise<string | null> {
  if (words[0] === "help") return null;
  const program = await (isRegional ? inertRegionProgram() : inertProgram());
  disarm(program);
  try {
    await program.parseAsync(words, { from: "user" });
    return null;
  } catch (error) {
    const { exitCode, message } = error as { exitCode?: number; message: string };
    return exitCode === 0 ? null : message;
  }
}

function inertRegionProgram(): Promise<Command> {
  const terminal = { out: () => {}, error: () => {} };
  return regionProgram({ version: "0.0.0", env: {}, terminal } as unknown as RegionDependencies);
}

function disarm(command: Command): void {
  // Commander has no public way to ask whether a command has an action.
  if ((command as { _actionHandler?: unknown })._actionHandler) command.action(() => {});
  command.commands.forEach(disarm);
}
