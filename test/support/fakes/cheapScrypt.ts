import type { ScryptCost } from "../../../agent/app/backup/scryptCost.ts";

/** The cost of the backups and key files that tests write. It protects nothing, and takes no time. */
export const CHEAP_SCRYPT: ScryptCost = { log2N: 4, r: 8, p: 1 };
