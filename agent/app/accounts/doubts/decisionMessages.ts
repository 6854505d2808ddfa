/** The sentences with which a bill states the decisions about its doubts. */

import type { Bill } from "../../../api/printed/bills.ts";
import type { BillMessages } from "../bills/billMessages.ts";
import { CAUSE_TEXTS } from "./causeMessages.ts";
import { takesBack } from "./findings.ts";

const TEXTS = {
  en: {
    extent: (extent: string) => `This concerns ${extent}.`,
    keep: () => "The issuer has decided to change nothing.",
    credit: (amount: string) => `The issuer has decided to credit ${amount}.`,
    charge: (amount: string) => `The issuer has decided to charge ${amount} more.`,
    small: () => "The amount in question is small, so it is settled in your favour.",
    negligible: () => "The amount in question is small, so the bill is unchanged.",
  },
  de: {
    extent: (extent: string) => `Das betrifft ${extent}.`,
    keep: () => "Der Aussteller hat entschieden, nichts zu ändern.",
    credit: (amount: string) => `Der Aussteller hat entschieden, ${amount} gutzuschreiben.`,
    charge: (amount: string) => `Der Aussteller hat entschieden, ${amount} nachzufordern.`,
    small: () => "Der fragliche Betrag ist gering und wird daher zu Ihren Gunsten abgerechnet.",
    negligible: () => "Der fragliche Betrag ist gering, daher bleibt die Rechnung unverändert.",
  },
} as const;

/** Says for each doubt of a bill why and when it arose, and what was decided. */
export function decisionRemarks(w: BillMessages, { doubts = [], style, cancels }: Bill): readonly string[] {
  return (cancels === undefined ? doubts : []).map((doubt) => {
    const { cause, wh, cents, decidedBy } = doubt;
    const isSmall = decidedBy === "threshold" && !takesBack(cause);
    const decided = cents === 0 ? "keep" : cents < 0 ? "credit" : "charge";
    const kind = isSmall ? (cents === 0 ? "negligible" : "small") : decided;
    const extent = wh === null ? w.span(doubt) : `${w.kwh(wh)} (${w.span(doubt)})`;
    const texts = TEXTS[style.language];

    // A bill prints its remarks as one paragraph, so each begins with its cause and not with a date.
    return `${CAUSE_TEXTS[style.language][cause][0]} ${texts.extent(extent)} ${texts[kind](w.money(Math.abs(cents)))}`;
  });
}

/** Wiring losses do not explain a metering difference that was large enough for a doubt. */
export function largeDifferenceNote({ doubts = [], style }: Bill): string | undefined {
  const doubt = doubts.find(({ cause }) => cause === "metering-difference");
  return doubt && CAUSE_TEXTS[style.language][doubt.cause][0];
}
