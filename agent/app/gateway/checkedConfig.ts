/** Loads the full configuration of the gateway that a command refers to. */

import type { MeterDependencies } from "../../cli/shared/dependencies.ts";
import { configPath, type GatewayFlags } from "../../cli/shared/options/gatewayFlags.ts";
import { loadConfig } from "../../config/settings/load.ts";
import type { Config } from "../../config/settings/schema.ts";
import { faultOfDefinition } from "../meters/definitionChoice.ts";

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
