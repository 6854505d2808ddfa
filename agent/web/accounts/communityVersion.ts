/** Tells when the state of a community's screens may have changed, without opening its accounts. */

import { readRevision } from "../../config/stored/accountsStore.ts";
import { isCommunity, isHandedOver } from "../../config/stored/communityFile.ts";

/** The state also depends on the day, and every local midnight falls on a quarter hour. */
const QUARTER_HOUR_MS = 900_000;

/** Returns null if the directory holds no open community. @throws FileError */
export async function communityVersion(dataDirectory: string, nowMs: number): Promise<string | null> {
  if (!isCommunity(dataDirectory) || isHandedOver(dataDirectory)) return null;
  return `${(await readRevision(dataDirectory)).text} ${Math.floor(nowMs / QUARTER_HOUR_MS)}`;
}
