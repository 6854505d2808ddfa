import type { Command } from "commander";
import { CODES } from "../../../codes/codes.ts";
import { configHiddenBy, configPath } from "../../../config/settings/configPath.ts";
import type { BaseDependencies } from "../dependencies.ts";
import type { AgentFlags } from "./gatewayFlags.ts";

/** Warns if a command's configuration hides another. It does so before the command runs, because such a file is often invalid. */
export function warnOfHiddenConfig(command: Command, { env, terminal }: BaseDependencies): void {
  const flags = command.opts<AgentFlags>();
  // With --json, stderr has only the JSON of a failure.
  if (flags.json || flags.socket || !command.options.some(({ long }) => long === "--config")) return;
  const { what, next } = CODES.CONFIG_HIDDEN;
  if (configHiddenBy(configPath(flags, env)) !== null) terminal.error(`edso: warning: ${what}; ${next}\n`);
}
