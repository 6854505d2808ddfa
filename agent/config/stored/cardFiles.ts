/**
 * Reads what the first start of a prepared SD card has recorded about that card. The files lie beside the service's
 * data directory, so they outlast a reset of the gateway.
 *
 * @source deploy/card/files/install.sh
 */
import { existsSync } from "node:fs";
import { resolve } from "node:path";

/** Returns true if the gateway in `dataDirectory` runs on a card that was prepared for a real-time clock. */
export function hasRtcFromCard(dataDirectory: string): boolean {
  return existsSync(resolve(dataDirectory, "../edso-card/rtc"));
}
