/** Finds the currencies in which a ledger's prices were stated. */

import type { LedgerState } from "../../../core/ledger/state/state.ts";
import { newestTariff } from "../../../core/market/policy.ts";
import type { PolicyTariff } from "../../../core/membership/tariff.ts";
import { policiesHeld } from "../../ledger/reader/policies.ts";
import type { LedgerStates } from "../../ledger/reader/states.ts";
import type { Currencies } from "./runParts.ts";

/** Returns the currencies and time zones of the time that the ledger holds. */
export async function currenciesOf(ledger: LedgerStates): Promise<Currencies> {
  const policies = await policiesHeld(
    ledger,
    (last, { tariff }) =>
      last?.tariff?.currency !== tariff?.currency || last?.tariff?.timeZone !== tariff?.timeZone,
  );
  return policies.flatMap(({ from, tariff }) =>
    tariff
      ? {
          from,
          currency: tariff.currency,
          timeZone: tariff.timeZone,
          hasBegun: from <= ledger.head.nextInterval,
        }
      : [],
  );
}

/** Returns the tariff that applies now, so that scheduled prices change no currency and no time zone before their time. */
export function tariffInForce({ policies, nextInterval }: LedgerState): PolicyTariff | null {
  const all = policies.map(({ policy }) => policy);
  return newestTariff(all.filter(({ from }) => from <= nextInterval)) ?? newestTariff(all);
}
