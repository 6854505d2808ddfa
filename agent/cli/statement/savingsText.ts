/** Formats the amounts of a period that are not part of the balance. */
import type { PeriodView } from "../../api/printed/statement.ts";
import type { Currency } from "../../core/market/coins.ts";
import { roundedAmount, signedSumText, sumText } from "../shared/terminal/money.ts";
import { figureTable } from "../shared/terminal/text.ts";

const DIRECT = [
  ["directBought", "bought"],
  ["directFedIn", "exported"],
  ["directLate", "reported late"],
  ["networkCharge", "network charge on shared energy"],
] as const;

/** Returns the lines on what the household settles with its own supplier and what it saved, if there are any. */
export function savingsLines({ offLedger = {} }: PeriodView, currency: Currency): readonly string[] {
  const direct = DIRECT.flatMap(([name, label]) => {
    const amount = offLedger[name];
    return amount === undefined
      ? []
      : [[`    ${label}`, `${signedSumText(roundedAmount(amount, currency), currency)} ${currency}`]];
  });
  const { saved, wouldSave } = offLedger;
  return [
    ...(direct.length === 0
      ? []
      : [
          "  with your own supplier (estimated, and not part of the balance)",
          ...figureTable(["", ""], direct).slice(1),
          "",
        ]),
    ...(saved === undefined
      ? []
      : [
          `  saved compared with the supplier alone  ${sumText(roundedAmount(saved, currency), currency)} ${currency}`,
          "",
        ]),
    ...(wouldSave === undefined
      ? []
      : [
          `  would have saved as a registered community  ${sumText(roundedAmount(wouldSave, currency), currency)} ${currency}`,
          "",
        ]),
  ];
}

/** Returns the net amount of a period that the household settles with its own supplier, in micro-units. */
export function directSum({ offLedger = {} }: PeriodView): bigint {
  return DIRECT.reduce((sum, [name]) => sum + BigInt(offLedger[name] ?? 0), 0n);
}
