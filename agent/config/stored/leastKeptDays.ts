/**
 * Decides whether a gateway needs its blocks for bills, and so keeps them longer than the policy requires.
 *
 * @source docs/concepts/data-retention.md, "The treasurer and the deputy"
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { BILLING_KEEP_DAYS } from "../../core/membership/keepDays.ts";

/** The names are repeated here, so that the agent need not load the code that reads these files. */
const BILLING_PATHS = ["bill.yaml", "accounts/bills"];

/** Returns the fewest days of blocks that the gateway keeps, which is 0 unless it has bills or their settings. */
export function leastKeptDaysIn(dataDirectory: string): number {
  return BILLING_PATHS.some((name) => existsSync(join(dataDirectory, name))) ? BILLING_KEEP_DAYS : 0;
}
