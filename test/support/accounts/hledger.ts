/** Lets hledger check an exported journal. */

import { execFileSync } from "node:child_process";

/** Runs hledger with its strict checks, and throws if it refuses the journal. */
export function hledger(journal: string, ...words: readonly string[]): string {
  const env = { ...process.env, LC_ALL: "C.UTF-8" };
  return execFileSync("hledger", ["--file=-", "--strict", ...words], {
    input: journal,
    env,
    stdio: "pipe",
  }).toString();
}

/** Returns the balances that are not 0, such as `{ "Assets:Bank": "12.00 EUR" }`. */
export function hledgerBalances(journal: string, ...query: readonly string[]): Record<string, string> {
  const csv = hledger(journal, "balance", "--no-total", "--output-format=csv", ...query);
  const rows = csv.trim().split("\n").slice(1);
  return Object.fromEntries(rows.map((row) => JSON.parse(`[${row}]`)));
}
