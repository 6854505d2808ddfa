/**
 * Selects the gateway for a command: `--config FILE`, `--data DIR`, `EDSO_CONFIG`, or the service's
 * configuration. This file does not import the configuration schema, so that commands that need nothing else
 * start faster.
 */
import { existsSync, realpathSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import type { LocalApi } from "../../../api/endpoints.ts";
import type { Environment } from "../../../config/settings/environment.ts";
import { findGatewayPaths } from "../../../config/settings/findGatewayPaths.ts";
import type { GatewayPaths } from "../../../config/settings/gatewayPaths.ts";
import type { BaseDependencies } from "../dependencies.ts";

/** The name of the configuration file in a data directory. */
export const CONFIG_FILE_NAME = "edso.yaml";

/**
 * The service's configuration paths in order of precedence: the file that an administrator wrote, then the
 * one that the gateway generated.
 *
 * @source Filesystem Hierarchy Standard 3.0, sections 3.7 and 5.8
 */
const SERVICE_CONFIGS = ["/etc/edso/edso.yaml", "/var/lib/edso/edso.yaml"] as const;

/** Options that {@link withGateway} adds. */
export type GatewayFlags = { readonly config?: string; readonly data?: string };

export function withGateway(command: Command): Command {
  return command
    .option(
      "--config <file>",
      `configuration file (default: EDSO_CONFIG, then ${SERVICE_CONFIGS.join(", then ")})`,
    )
    .option("--data <dir>", `data directory that contains ${CONFIG_FILE_NAME}`);
}

export function configPath(flags: GatewayFlags, env: Environment, isThere = mayBeThere): string {
  if (flags.config !== undefined) return flags.config;
  if (flags.data !== undefined) return join(flags.data, CONFIG_FILE_NAME);
  return env.EDSO_CONFIG ?? SERVICE_CONFIGS.find((path) => isThere(path)) ?? SERVICE_CONFIGS[0];
}

/** Returns the service's configuration that `file` takes precedence over, or null if there is no second file. */
export function configHiddenBy(file: string): string | null {
  const [first, second] = SERVICE_CONFIGS;
  if (file !== first || !existsSync(first) || !existsSync(second)) return null;
  return realpathSync(first) === realpathSync(second) ? null : second;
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

/**
 * Returns whether a file may exist. A path that this user cannot access counts as existing, so that the later
 * error reports a permission problem instead of a missing file.
 */
function mayBeThere(path: string): boolean {
  try {
    return statSync(path, { throwIfNoEntry: false }) !== undefined;
  } catch {
    return true;
  }
}
