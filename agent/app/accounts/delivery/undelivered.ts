/** Tells the treasurer which bills have not reached their households' gateways. */

import { readDeliveredBills } from "../../../config/stored/deliveredBillsFiles.ts";
import { isInForce } from "../../../core/ledger/state/protocolVersion.ts";
import type { Accounting } from "../accounting.ts";

/** Returns the numbers of the current bills that no gateway has confirmed, or null if gateways fetch no bills. */
export function undeliveredBills(accounting: Accounting): readonly number[] | null {
  if (accounting.kind !== "street") return null;
  const { street, issued, dataDirectory } = accounting;
  if (!isInForce("treasurer", street.genesis, street.state)) return null;
  return street.households.flatMap(({ account, keys }) => {
    const confirmed = new Set([...keys].flatMap((key) => readDeliveredBills(dataDirectory, key)));
    return issued.current(account).flatMap(({ number, hash }) => (confirmed.has(hash) ? [] : number));
  });
}
