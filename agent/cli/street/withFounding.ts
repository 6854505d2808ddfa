/** The options and the founding service that the `edso street` commands share. */

import type { Command } from "commander";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import type { Founding } from "../../ports/founding.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { placesOf } from "../shared/options/gatewayOption.ts";

/** Options of every `edso street` command. */
export type StreetFlags = GatewayFlags & { readonly json?: boolean };

/** Adds the description, `--json` and the options that select a gateway. */
export function withStreetCommandOptions(command: Command, description: string): Command {
  return withGateway(command).description(description).option("--json", "print the result as JSON");
}

/** Starts the founding service for the duration of `act`, and always stops it afterwards. */
export async function withFounding<Result>(
  flags: StreetFlags,
  dependencies: BaseDependencies,
  act: (founding: Founding) => Promise<Result>,
): Promise<Result> {
  const { founding, stop } = await dependencies.openFounding(placesOf(flags, dependencies).dataDirectory);
  try {
    return await act(founding);
  } finally {
    await stop();
  }
}
