/** The part of `edso ledger verify` that checks the daily totals. */

import type { LedgerSource } from "../../app/ledger/source.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { type CheckedTotals, checkTotals } from "../../history/totals/checkTotals.ts";
import { TotalsFiles } from "../../history/totals/totalsFiles.ts";
import { withProgressOver } from "../shared/terminal/progress.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";

/**
 * Checks the daily totals against the blocks. Returns null if the gateway has no totals.
 *
 * @param gateway the data directory and the name of its household
 * @throws TotalsError `TOTALS_WRONG`, `TOTALS_SOURCE`
 */
export async function verifyTotals(
  source: LedgerSource,
  context: LedgerContext,
  gateway: { readonly dataDirectory: string; readonly name: () => string },
  terminal: Terminal,
): Promise<CheckedTotals | null> {
  const head = (await source.head()) ?? { height: 0, base: 0 };
  const files = new TotalsFiles(gateway.dataDirectory);
  if ((await files.names()).length === 0) return null;
  return checkTotals({ ...source, context, head, files, self: gateway.name() }, (days) =>
    withProgressOver(terminal, { label: "Checking totals", total: days.length, unit: "days" }, days),
  );
}

/** Formats the result as one line of the verification report. */
export function totalsText({ checked, unused }: CheckedTotals): string {
  const rest =
    unused === 0 ? "" : `; damaged or outdated files: ${unused} (not used; the agent will replace them)`;
  return `  totals   files that match their blocks: ${checked}${rest}`;
}
