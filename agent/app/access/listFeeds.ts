/** Lists the servers that receive a household's data whatever its password is. */

import { join } from "node:path";
import type { Environment } from "../../config/settings/environment.ts";
import { loadFeeds } from "../../config/settings/partialLoad.ts";
import { COMMUNITY_DIRECTORY } from "../../config/stored/communityFile.ts";
import { readMailServer } from "../../config/stored/mailFiles.ts";

export type Feed = {
  readonly kind: "mqtt" | "notify" | "evcc" | "region" | "objectStore" | "ipfs" | "mail";
  /** The rest of an address may be secret. */
  readonly host: string;
};

/** @throws ConfigError; FileError `CLI_FILE_UNREADABLE` */
export async function listFeeds(
  configFile: string,
  dataDirectory: string,
  env: Environment,
): Promise<readonly Feed[]> {
  const { surplus, ...others } = loadFeeds(configFile, env);
  const feeds: Feed[] = [];
  for (const [kind, server] of Object.entries({ ...others, evcc: surplus?.evcc }))
    if (server !== undefined) feeds.push({ kind: kind as Feed["kind"], host: new URL(server.url).host });
  for (const accounts of [dataDirectory, join(dataDirectory, COMMUNITY_DIRECTORY)]) {
    const server = await readMailServer(accounts);
    if (server !== null) feeds.push({ kind: "mail", host: server.host });
  }
  return feeds;
}
