/** The texts in which a street's bill differs from a site's. */

import type { Bill } from "../../../api/printed/bills.ts";
import type { BillMessages } from "./billMessages.ts";

const TEXTS = {
  en: {
    kinds: { local: "Bought from neighbours", sold: "Sold to neighbours", late: "Settled late" },
    late: "This energy was reported after its interval had closed. It was measured, not estimated.",
    keep: "Your own gateway keeps the same accounts. Its dashboard shows the amounts for each month under Money.",
    unregistered:
      "Your street was not registered with the grid operator, so your supplier also bills this energy.",
  },
  de: {
    kinds: { local: "Kauf von Nachbarn", sold: "Verkauf an Nachbarn", late: "Nachträglich abgerechnet" },
    late: "Diese Energie wurde erst nach Ablauf ihres Intervalls gemeldet. Sie ist gemessen, nicht geschätzt.",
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
