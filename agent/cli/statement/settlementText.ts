/** Leads from a statement's balances, which are the ledger's, to the amounts of the bills and the dashboard. */

import type { StatementView } from "../../api/printed/statement.ts";
import { unitName } from "../../core/market/coins.ts";
import { roundedAmount, signedSumText, sumText } from "../shared/terminal/money.ts";

export const PROVISIONAL =
  "The amounts are provisional, because the street still awaits readings for this period. Any difference counts on the day on which they arrive.";

/** The amounts that agree with the bills, in micro-coins. A cost or a debt is negative. */
export type Billed = {
  /** The period's energy and fees. */
  readonly total: bigint;
  /** The household's current balance, if it is known and is not the ledger's. */
  readonly balance: string | null;
};

export function settlementLines(
  view: Pick<StatementView, "differencesMicroCoins" | "isProvisional" | "currency">,
  { total, balance }: Billed,
): readonly string[] {
  const { differencesMicroCoins: differences, isProvisional, currency = null } = view;
  const unit = unitName(currency);
  return [
    differences !== undefined &&
      `The energy and the street fees of this period come to ${signedSumText(roundedAmount(total, currency), currency)} ${unit}, as on the bill and in \`edso dues\`. That includes ${signedSumText(differences, currency)} ${unit} from the final settlement of late energy. The balances above are the ledger's, which include it once the treasurer has posted it.`,
    balance !== null &&
      `Your current balance is ${sumText(balance, currency)} ${unit}, as on the dashboard. It follows your bills, whereas the balances above are the ledger's.`,
    isProvisional && PROVISIONAL,
  ].flatMap((text) => (text ? [text, ""] : []));
}
