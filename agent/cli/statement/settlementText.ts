/** Says how the final settlement affects a statement. */

import type { StatementView } from "../../api/printed/statement.ts";
import { unitName } from "../../core/market/coins.ts";
import { signedSumText } from "../shared/terminal/money.ts";

export const PROVISIONAL =
  "The amounts are provisional, because the street still awaits readings for this period. Any difference counts on the day on which they arrive.";

export function settlementLines({
  differencesMicroCoins,
  isProvisional,
  currency,
}: Pick<StatementView, "differencesMicroCoins" | "isProvisional" | "currency">): readonly string[] {
  const amount = `${signedSumText(differencesMicroCoins ?? 0n, currency ?? null)} ${unitName(currency)}`;
  const differences = `The amounts include ${amount} from the final settlement of late energy. Bills and \`edso dues\` include that too. The balances here are the ledger's, which include it once the treasurer has posted it.`;
  return [differencesMicroCoins !== undefined && differences, isProvisional && PROVISIONAL].flatMap((text) =>
    text ? [text, ""] : [],
  );
}
