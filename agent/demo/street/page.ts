/**
 * The web UIs of the demo's gateways. The demo serves them, so that each stays up and can show that its gateway
 * has stopped.
 */

import { randomBytes } from "node:crypto";
import { join } from "node:path";
import type { CliDependencies } from "../../cli/shared/dependencies.ts";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import { DEFAULT_PAGE_PORT } from "../../config/settings/pageSchema.ts";
import { OwnerFiles } from "../../config/stored/ownerFiles.ts";
import type { GatewayPlace } from "./setup.ts";

export type DemoPage = { readonly text: string; stop(): Promise<void> };

/**
 * Starts the web UI of the first gateway on loopback, and for the showcase also that of a home that only buys.
 * Simulated readings are not private, so any local user may view them without signing in.
 */
export async function demoPages(
  places: readonly GatewayPlace[],
  isShowcase: boolean,
  offerPage: CliDependencies["offerPage"],
): Promise<readonly DemoPage[]> {
  const buyer = isShowcase ? places.find(({ household }) => household.isConsumerOnly) : undefined;
  const pages: DemoPage[] = [];
  for (const place of [places[0], buyer]) {
    if (place === undefined) continue;
    const role = isShowcase ? `, which ${place === buyer ? "buys" : "sells"}` : "";
    pages.push(await demoPage(place, role, DEFAULT_PAGE_PORT + pages.length, offerPage));
  }
  return pages;
}

async function demoPage(
  { directory, household }: GatewayPlace,
  role: string,
  port: number,
  offerPage: CliDependencies["offerPage"],
): Promise<DemoPage> {
  const files = new OwnerFiles(directory, randomBytes);
  await files.choose({ isOpen: true });
  const code = await files.newCode();
  const configFile = join(directory, CONFIG_FILE_NAME);
  const { url, stop } = await offerPage({
    configFile,
    port,
    isLoopback: true,
    logLevel: null,
  });
  return {
    text: url === null ? "" : `Live dashboard of ${household.name}${role}: ${url} (owner code ${code})\n`,
    stop,
  };
}
