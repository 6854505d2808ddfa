/** The options that select a gateway, with synchronous lookups in its configuration. */

import type { LocalApi } from "../../../api/endpoints.ts";
import { configPath, type GatewayFlags } from "../../../config/settings/configPath.ts";
import { type GatewayPaths, loadGatewayPaths, loadName } from "../../../config/settings/partialLoad.ts";
import type { BaseDependencies } from "../dependencies.ts";
import type { AgentFlags } from "./gatewayFlags.ts";

export function agentOf(flags: AgentFlags, dependencies: BaseDependencies): LocalApi {
  return dependencies.agentClient(flags.socket ?? placesOf(flags, dependencies).api.socket);
}

/** Returns the paths of the gateway's files, without reading the rest of its configuration. */
export function placesOf(flags: GatewayFlags, { env }: BaseDependencies): GatewayPaths {
  return loadGatewayPaths(configPath(flags, env), env);
}

export function configuredName(flags: GatewayFlags, { env }: BaseDependencies): string {
  return loadName(configPath(flags, env), env);
}
