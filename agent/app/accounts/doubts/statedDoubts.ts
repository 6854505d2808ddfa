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

/** A correction keeps the decisions of the bill that it replaces. */
export function statedDoubts({ kept }: Part, decided: readonly DecidedDoubt[] = []): Pick<Bill, "doubts"> {
  const before = kept?.doubts ?? [];

  // A ledger's billed time is judged again only after a move, which takes back all amounts, even if their sum is 0.
  const inForce = before.filter(({ cents }) => cents === 0 || kept?.ledger === undefined);
  const doubts = [
    ...before,
    ...decided.filter((one) => !inForce.some((other) => isDeepStrictEqual(one, other))),
  ];
  return doubts.length === 0 ? {} : { doubts };
}

/** Returns the lines of a part's decisions. They have the form of adjustments, which every release keeps off the ledger. */
export function decisionLines(part: Part, draft: Bill): readonly Line[] {
  const { doubts = [], style } = draft;
  const added = doubts.slice(part.kept?.doubts?.length ?? 0).filter(({ cents }) => cents !== 0);
  return [
    ...decisionsToday(part, draft),
    ...added.map(
      ({ cause, isSale, cents }): Line => ({
        kind: "adjustment",
        wh: 0,
        cents,
        microCoins: `${BigInt(cents) * microCoinsPerCent(style)}`,
        taxPercent: rateOf(part, draft, isSale),
        ...(isSale && { isSale }),
        adjustment: { number: DECISION, text: CAUSE_TEXTS[style.language][cause][0] },
      }),
    ),
  ];
}

/** Returns the lines of an issued bill's decisions, each with the tax rate that applies to it today. */
export function decisionsToday(part: Part, draft: Bill): readonly Line[] {
  const lines = part.kept?.figures.lines.filter(isDecision) ?? [];
  return lines.map((line) => ({ ...line, taxPercent: rateOf(part, draft, line.isSale) }));
}

function rateOf({ settings }: Part, { taxDetails }: Bill, isSale = false): number {
  return isSale
    ? saleTaxPercentOf(settings, "sold", taxDetails?.status ?? "private")
    : taxPercentOf(settings, "adjustment");
}
