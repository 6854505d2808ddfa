/**
 * Puts the decisions about doubts on a bill: a record of each, and a line for each amount.
 *
 * @source docs/reference/doubts.md, "What a bill states"
 */

import { isDeepStrictEqual } from "node:util";
import type { Bill } from "../../../api/printed/bills.ts";
import type { DecidedDoubt } from "../../../api/printed/doubts.ts";
import { microCoinsPerCent, saleTaxPercentOf, taxPercentOf } from "../bills/figures.ts";
import { DECISION, isDecision } from "../bills/lineOrigin.ts";
import type { Line } from "../bills/ownLines.ts";
import type { Part } from "../bills/runParts.ts";
import { CAUSE_TEXTS } from "./causeMessages.ts";

/** A correction keeps the decisions of the bill that it replaces, and adds those that are new. */
export function statedDoubts({ kept }: Part, decided: readonly DecidedDoubt[] = []): Pick<Bill, "doubts"> {
  const before = kept?.doubts ?? [];
  const doubts = [
    ...before,
    ...decided.filter((one) => !before.some((other) => isDeepStrictEqual(one, other))),
  ];
  return doubts.length === 0 ? {} : { doubts };
}

/** Returns the lines of a part's decisions. They have the form of adjustments, which every release keeps off the ledger. */
export function decisionLines(
  { kept, settings }: Part,
  { doubts = [], taxDetails, style }: Bill,
): readonly Line[] {
  const added = doubts.slice(kept?.doubts?.length ?? 0).filter(({ cents }) => cents !== 0);
  return [
    ...(kept?.figures.lines.filter(isDecision) ?? []),
    ...added.map(
      ({ cause, isSale, cents }): Line => ({
        kind: "adjustment",
        wh: 0,
        cents,
        microCoins: `${BigInt(cents) * microCoinsPerCent(style)}`,
        taxPercent: isSale
          ? saleTaxPercentOf(settings, "sold", taxDetails?.status ?? "private")
          : taxPercentOf(settings, "adjustment"),
        ...(isSale && { isSale }),
        adjustment: { number: DECISION, text: CAUSE_TEXTS[style.language][cause][0] },
      }),
    ),
  ];
}
