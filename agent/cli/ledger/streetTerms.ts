/** Reads the street's currency, time zone and policies, which every report about money needs. */

import { headState } from "../../app/ledger/reader/states.ts";
import type { OpenLedger } from "../../app/ledger/source.ts";
import { CODES } from "../../codes/codes.ts";
import { isAgentError } from "../../core/errors.ts";
import { NO_PRICES_TEXT } from "../../core/ledger/reports/policyWarning.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { Currency } from "../../core/market/coins.ts";
import { newestTariff } from "../../core/market/policy.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";

/** The terms of a street as of its newest block. */
export type StreetTerms = {
  readonly currency: Currency;
  readonly timeZone: string | null;
  /** Null if the newest state is damaged. */
  readonly state: LedgerState | null;
};

/** Returns the street's terms. A damaged state only causes a warning, so that the blocks can still be inspected. */
export async function streetTerms(ledger: OpenLedger, terminal: Terminal): Promise<StreetTerms> {
  const state = await headState(ledger).catch((error: unknown) => {
    if (!isAgentError(error) || error.code !== "LEDGER_DAMAGED") throw error;
    const warning = `the newest state cannot be verified (${error.detail.why}), so the street's currency and time zone are not used`;
    terminal.error(
      wrapped(`edso: warning: ${warning}\nnext: run \`edso ledger verify\`\n`, terminal.columns),
    );
    return null;
  });
  const tariff = newestTariff((state?.policies ?? []).map(({ policy }) => policy));
  return { currency: tariff?.currency ?? null, timeZone: tariff?.timeZone ?? null, state };
}

/** Prints a warning on standard error if the street has never had prices. */
export function warnOfNoPrices({ state }: StreetTerms, terminal: Terminal): void {
  if (state?.policies.length !== 0) return;
  terminal.error(
    wrapped(`edso: warning: ${NO_PRICES_TEXT}\nnext: ${CODES.PRICES_NOT_SET.next}\n`, terminal.columns),
  );
}
