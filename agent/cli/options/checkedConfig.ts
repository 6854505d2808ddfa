/** Loads the full configuration of the gateway that a command refers to. */
import { CODES } from "../../codes/codes.ts";
import { loadConfig } from "../../config/settings/load.ts";
import type { Config } from "../../config/settings/schema.ts";
import type { MeterDependencies } from "../dependencies.ts";
import { faultOfDefinition } from "./definitionChoice.ts";
import { configHiddenBy, configPath, type GatewayFlags } from "./gatewayFlags.ts";

/**
 * Loads the configuration with the same validation as `edso start`.
 *
 * @throws ConfigError
 */
export function configOf(
  flags: GatewayFlags,
  dependencies: Pick<MeterDependencies, "env" | "meterDefinitions" | "readDefinition">,
): Config {
  const definitions = dependencies.meterDefinitions().map(({ id }) => id);
  const definitionFault = (path: string) => faultOfDefinition(path, dependencies);
  return loadConfig(configPath(flags, dependencies.env), dependencies.env, { definitions, definitionFault });
}

/** Warns if the command's configuration hides another. Call it before loading, because such a file is often invalid. */
export function warnOfHiddenConfig(
  flags: GatewayFlags,
  { env, terminal }: Pick<MeterDependencies, "env" | "terminal">,
): void {
  const { what, next } = CODES.CONFIG_HIDDEN;
  if (configHiddenBy(configPath(flags, env)) !== null) terminal.error(`edso: warning: ${what}; ${next}\n`);
}
