/** Loads the full configuration of the gateway that a command refers to. */

import { configPath, type GatewayFlags } from "../../config/settings/configPath.ts";
import { loadConfig } from "../../config/settings/load.ts";
import type { Config } from "../../config/settings/schema.ts";
import type { MeterAccess } from "../dependencies.ts";
import { faultOfDefinition } from "./definitionChoice.ts";

/**
 * Loads the configuration with the same validation as `edso start`.
 *
 * @throws ConfigError
 */
export function configOf(
  flags: GatewayFlags,
  dependencies: Pick<MeterAccess, "env" | "meterDefinitions" | "readDefinition">,
): Config {
  const definitions = dependencies.meterDefinitions().map(({ id }) => id);
  const definitionFault = (path: string) => faultOfDefinition(path, dependencies);
  return loadConfig(configPath(flags, dependencies.env), dependencies.env, { definitions, definitionFault });
}
