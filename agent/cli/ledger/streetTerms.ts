/** Reads the street's currency, time zone and policies, which every report about money needs. */

import { nullForOlderAgent } from "../../app/ledger/blocks.ts";
import type { OpenLedger } from "../../app/ledger/source.ts";
import { CODES } from "../../codes/codes.ts";
import { NO_PRICES_TEXT } from "../../core/ledger/reports/policyWarning.ts";
import { genesisState } from "../../core/ledger/state/context.ts";
import { type LedgerState, readState } from "../../core/ledger/state/state.ts";
import type { Currency } from "../../core/market/coins.ts";
import { newestTariff } from "../../core/market/policy.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";

/** The terms of a street as of its newest block. */
export type StreetTerms = {
  readonly currency: Currency;
  readonly timeZone: string | null;
  /** Null if the source does not provide its newest state, as an agent of the first release does not. */
  readonly state: LedgerState | null;
};

/** Reading the newest state is retried, because a block can be committed between the two requests. */
const TRIES = 3;

/** Returns the street's terms. The state is not verified, so no amount may be computed from it. */
export async function streetTerms(ledger: OpenLedger): Promise<StreetTerms> {
  const state = await newestState(ledger);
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

async function newestState({ source, context }: OpenLedger): Promise<LedgerState | null> {
  for (let tries = 0; tries < TRIES; tries++) {
    const head = await source.head();
    if (head === null) return genesisState(context);
    const encoded = await source.history.stateAfter(head.height).catch(nullForOlderAgent);
    const read = encoded === null ? null : readState(encoded);
    if (read?.kind === "accept") return read.value;
  }
  return null;
}
