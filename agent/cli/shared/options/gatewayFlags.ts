/**
 * Selects the gateway for a command: `--config FILE`, `--data DIR`, `EDSO_CONFIG`, or the service's
 * configuration. This file does not import the configuration schema, so that commands that need nothing else
 * start faster.
 */

import type { Command } from "commander";
import type { LocalApi } from "../../../api/endpoints.ts";
import {
  CONFIG_FILE_NAME,
  configPath,
  type GatewayFlags,
  SERVICE_CONFIGS,
} from "../../../config/settings/configPath.ts";
import { findGatewayPaths } from "../../../config/settings/findGatewayPaths.ts";
import type { GatewayPaths } from "../../../config/settings/gatewayPaths.ts";
import type { BaseDependencies } from "../dependencies.ts";

export function withGateway(command: Command): Command {
  return command
    .option(
      "--config <file>",
      `configuration file (default: EDSO_CONFIG, then ${SERVICE_CONFIGS.join(", then ")})`,
    )
    .option("--data <dir>", `data directory that contains ${CONFIG_FILE_NAME}`);
}

/** Options that {@link withAgentOptions} adds. */
export type AgentFlags = GatewayFlags & { readonly socket?: string; readonly json?: boolean };

/**
 * Adds the options of a command that queries a running agent. A top-level command gets its description from
 * the table of commands.
 */
export function withAgentOptions(command: Command, description = ""): Command {
  return withGateway(command)
    .description(description)
    .option("--socket <path>", "the agent's socket; no configuration is needed")
    .option("--json", "print the result as JSON");
}

/**
 * Returns the paths of the gateway's files. The schema is loaded only if the configuration is unusual or
 * invalid.
 */
export function findGateway(flags: GatewayFlags, { env }: BaseDependencies): Promise<GatewayPaths> {
  return findGatewayPaths(configPath(flags, env), env);
}

/** Returns a client for the gateway's agent. */
export async function findAgent(flags: AgentFlags, dependencies: BaseDependencies): Promise<LocalApi> {
  return dependencies.agentClient(flags.socket ?? (await findGateway(flags, dependencies)).api.socket);
}
