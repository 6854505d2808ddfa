/** The texts in which the bill of a registered community differs from a site's. */

import type { Bill } from "../../../api/printed/bills.ts";
import { kwhText } from "../../../core/units.ts";
import type { BillDocument } from "../document/billDocument.ts";
import type { BillMessages } from "./billMessages.ts";

type Origin = NonNullable<Bill["operator"]>;

const TEXTS = {
  en: {
    kinds: { local: "Bought from the community", sold: "Sold to the community" },
    keep: "Your grid operator has measured and allocated these quantities. You can compare them with the values in its portal. Your supplier bills only the rest of your energy.",
    provisional: "Some values are provisional, and the grid operator may correct them.",
    imbalance:
      "In the grid operator’s values for this period, the community’s purchases differ from its sales.",
    consumption: "Bought",
    generation: "Sold",
    file: "Operator’s file",
    files: (count: number) => `and ${count} more`,
    decimal: ".",
  },
  de: {
    kinds: { local: "Bezug aus der Gemeinschaft", sold: "Lieferung an die Gemeinschaft" },
    keep: "Ihr Netzbetreiber hat diese Mengen gemessen und zugeordnet. Sie können sie mit den Werten in seinem Portal vergleichen. Ihr Lieferant verrechnet nur Ihre übrige Energie.",
    provisional: "Einige Werte sind vorläufig, und der Netzbetreiber kann sie noch korrigieren.",
    imbalance:
      "In den Werten des Netzbetreibers für diesen Zeitraum weichen Bezug und Lieferung der Gemeinschaft voneinander ab.",
    consumption: "Bezug",
    generation: "Lieferung",
    file: "Datei des Netzbetreibers",
    files: (count: number) => `und ${count} weitere`,
    decimal: ",",
  },
} as const;

/** An operator that sends a file every day would fill a page. The bill's JSON lists them all. */
const MAX_PRINTED_FILES = 3;

/**
 * Replaces the texts that speak of a building and of a ledger.
 *
 * @param doubts those of a bill that states no decisions, as up to release 0.5.0
 */
export function communityMessages(
  w: BillMessages,
  { language }: Bill["style"],
  doubts: Origin["doubts"],
): BillMessages {
  const texts = TEXTS[language];
  const keep = [texts.keep, ...doubts.map((doubt) => texts[doubt])].join(" ");
  return { ...w, keep, kinds: { ...w.kinds, ...texts.kinds }, why: {} };
}

/** Lists the energy of each metering point, and the hashes of the newest files that it comes from. */
export function operatorMarks({ points, files }: Origin, { language }: Bill["style"]): BillDocument["marks"] {
  const texts = TEXTS[language];
  const more = files.length - MAX_PRINTED_FILES;
  return [
    ...points.map(
      ({ point, direction, wh }) =>
        [texts[direction], `${point}: ${kwhText(wh).replace(".", texts.decimal)} kWh`] as const,
    ),
    ...files.slice(-MAX_PRINTED_FILES).map(({ hash }) => [texts.file, hash] as const),
    ...(more > 0 ? [[texts.file, texts.files(more)] as const] : []),
  ];
}
