/** The texts in which a street's bill differs from a site's. */

import type { Bill } from "../../../api/printed/bills.ts";
import type { BillMessages } from "./billMessages.ts";
import { centsOf } from "./figures.ts";

const TEXTS = {
  en: {
    kinds: { local: "Bought from neighbours", sold: "Sold to neighbours", late: "Settled late" },
    late: "This energy was reported after its interval had closed. It was measured, not estimated.",
    own: "The lines include energy that your gateway reported late, at the prices of the time in which it flowed.",
    estimated: (energy: string) =>
      `Your meters measured ${energy} without readings for each interval, so the times of that energy are estimated.`,
    neighbours: (amount: string) =>
      `Readings from your neighbours arrived late, so those intervals were traded again. That changed the total by ${amount}.`,
    provisional:
      "This bill is provisional, because some readings had not arrived by the end of its period. A later bill will include any difference.",
    revision: "Revision of the final settlement",
    keep: "Your own gateway keeps the same accounts. Its dashboard shows the amounts for each month under Money.",
    unregistered:
      "Your street was not registered with the grid operator, so your supplier also bills this energy.",
  },
  de: {
    kinds: { local: "Kauf von Nachbarn", sold: "Verkauf an Nachbarn", late: "Nachträglich abgerechnet" },
    late: "Diese Energie wurde erst nach Ablauf ihres Intervalls gemeldet. Sie ist gemessen, nicht geschätzt.",
    own: "Die Positionen enthalten Energie, die Ihr Gateway nachgemeldet hat, zu den Preisen der Zeit, in der sie geflossen ist.",
    estimated: (energy: string) =>
      `Ihre Zähler haben ${energy} ohne Messwerte für die einzelnen Intervalle gemessen. Die Zeiten dieser Energie sind daher geschätzt.`,
    neighbours: (amount: string) =>
      `Messwerte Ihrer Nachbarn kamen verspätet an, daher wurden diese Intervalle neu gehandelt. Das hat die Summe um ${amount} verändert.`,
    provisional:
      "Diese Rechnung ist vorläufig, weil am Ende ihres Zeitraums noch Messwerte fehlten. Eine spätere Rechnung enthält die Differenz.",
    revision: "Revision der Endabrechnung",
    keep: "Ihr eigenes Gateway führt dieselben Konten. Sein Dashboard zeigt die Beträge für jeden Monat.",
    unregistered:
      "Ihre Gemeinschaft war nicht beim Netzbetreiber registriert. Ihr Versorger berechnet diese Energie daher ebenfalls.",
  },
} as const;

/** Replaces the texts that speak of a building. */
export function streetMessages(w: BillMessages, { style, isUnregistered }: Bill): BillMessages {
  const { kinds, late, keep, unregistered } = TEXTS[style.language];
  return {
    ...w,
    keep,
    kinds: { ...w.kinds, ...kinds },
    why: { late, ...(isUnregistered && { local: unregistered }) },
  };
}

/** Returns the sentences that say why the final settlement has changed a bill, or may change a later one. */
export function settlementRemarks(
  w: BillMessages,
  { style, finalSettlement, cancels }: Bill,
): readonly string[] {
  if (finalSettlement === undefined || cancels !== undefined) return [];
  const { ownMicroCoins, neighbourMicroCoins = "0", estimatedWh, isProvisional } = finalSettlement;
  const texts = TEXTS[style.language];
  const neighbourCents = centsOf(BigInt(neighbourMicroCoins), style);
  return [
    ownMicroCoins !== undefined && texts.own,
    estimatedWh !== undefined && texts.estimated(w.kwh(estimatedWh)),
    neighbourCents !== 0 && texts.neighbours(w.money(neighbourCents)),
    isProvisional && texts.provisional,
  ].flatMap((text) => text || []);
}

/** Returns the label and the value that name the rules of a bill's final settlement. */
export function settlementMarks({ style, finalSettlement }: Bill): readonly (readonly [string, string])[] {
  return finalSettlement ? [[TEXTS[style.language].revision, `${finalSettlement.revision}`]] : [];
}
