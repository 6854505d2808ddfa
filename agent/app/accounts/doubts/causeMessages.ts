/** The words for each cause of a doubt. Bills, the command and the web UI all use them. */

import type { DoubtCause } from "../../../api/printed/doubts.ts";

/** `what` names the cause. `advice` tells the treasurer how the proposal arises, and what to check. */
type CauseTexts = Readonly<Record<DoubtCause, readonly [what: string, advice: string]>>;

// biome-ignore format: a row a cause
const EN: CauseTexts = {
  "above-rating": ["The meter counted more energy than the connection can carry.", "The proposal credits the excess at the supplier’s price. If the connection is in fact stronger, keep the bill as it is, and have its rating corrected."],
  "export-above-rating": ["More energy was fed in than the connection’s rating allows, and the excess was not paid.", "The proposal pays it at the feed-in price. If the plant is that large, have the rating corrected."],
  implausible: ["A meter reported an impossible amount of energy, which was left out.", "The true energy is not known, so the proposal changes nothing. Compare the bill with the utility’s meter."],
  scale: ["A meter’s counter disagreed with the power that it measured.", "The proposal corrects the energy to what the power implies, at the mean price of that time. Compare it with the utility’s meter, and tell the installer."],
  direction: ["A meter counted in the opposite direction to the power that it measured.", "The bill is right if only the power was wrong, so the proposal changes nothing. Ask the installer which of the two was wrong."],
  exchanged: ["A meter’s counters for import and export had changed places.", "The proposal exchanges the two amounts of energy. Tell the installer."],
  uncounted: ["A meter’s counter missed some energy.", "The amount is not known here, so the proposal changes nothing. Health on that home’s gateway has an estimate, unless the counter has caught up."],
  "unreadable-reports": ["The reports about wrong meters could not be read.", "Restart this gateway, which then fetches them again. The proposal bills without them."],
  "unsettled-gap": ["The energy of a time without readings was never settled.", "The proposal settles it at the supplier’s prices. It comes from the counters before and after that time, or else from the usual use."],
  "long-gap": ["There were no readings for more than 35 days, so the times of the energy are estimated.", "The energy itself was measured, so the proposal changes nothing."],
  "missing-blocks": ["Energy that was reported late has the least favourable prices, because the records of its time are missing.", "Wait if this gateway is still fetching them from its neighbours. The proposal keeps those prices."],
  "late-price": ["Energy that was reported late has the least favourable prices of its time.", "The proposal credits the difference from the mean price."],
  "after-community": ["Some energy was reported only after the homes had changed to their own supplier contracts.", "No later bill can include it, so the proposal adds it to this one."],
  "metering-difference": ["The main meter differed from the sum of the other meters by more than a tenth.", "A flat or an appliance probably has no meter on the list, or a meter is wrong. The proposal takes this account’s share off the bill, so that the house bears it."],
  "no-prices": ["Energy flowed while no prices were set, so it was not billed.", "The proposal bills it at the next prices that were set. If there are none yet, set them first."],
  "no-market-prices": ["The day-ahead prices were missing, so the weekly prices applied.", "The proposal keeps the weekly prices."],
  "no-answer": ["The street had not said whether its homes share one supplier contract.", "If they do not, the supplier bills the shared energy too. The proposal bills it only if the street has since confirmed one joint contract in its prices."],
  provisional: ["The grid operator’s values are provisional.", "The proposal bills them as they are. If you import corrected values later, a later bill settles the difference."],
  imbalance: ["In the grid operator’s values, the community’s purchases differ from its sales.", "A file or a metering point may be missing. The proposal bills the values as they are."],
};

// biome-ignore format: a row a cause
const DE: CauseTexts = {
  "above-rating": ["Der Zähler hat mehr Energie gezählt, als der Anschluss übertragen kann.", "Der Vorschlag schreibt die Mehrmenge zum Preis des Versorgers gut. Ist der Anschluss tatsächlich stärker, lassen Sie die Rechnung unverändert und die Anschlussleistung korrigieren."],
  "export-above-rating": ["Es wurde mehr eingespeist, als die Anschlussleistung zulässt, und die Mehrmenge wurde nicht vergütet.", "Der Vorschlag vergütet sie zum Einspeisepreis. Ist die Anlage so groß, lassen Sie die Anschlussleistung korrigieren."],
  implausible: ["Ein Zähler hat eine unmögliche Energiemenge gemeldet, die nicht abgerechnet wurde.", "Die wahre Menge ist unbekannt, daher ändert der Vorschlag nichts. Vergleichen Sie die Rechnung mit dem Zähler des Netzbetreibers."],
  scale: ["Ein Zählerstand passte nicht zur gemessenen Leistung.", "Der Vorschlag korrigiert die Energie anhand der Leistung, zum Durchschnittspreis dieser Zeit. Vergleichen Sie mit dem Zähler des Netzbetreibers, und informieren Sie den Installateur."],
  direction: ["Ein Zähler hat entgegen der Richtung der gemessenen Leistung gezählt.", "War nur die Leistung falsch, stimmt die Rechnung. Der Vorschlag ändert daher nichts. Fragen Sie den Installateur, welcher Wert falsch war."],
  exchanged: ["Die Zählerstände für Bezug und Einspeisung waren vertauscht.", "Der Vorschlag tauscht die beiden Energiemengen. Informieren Sie den Installateur."],
  uncounted: ["Ein Zähler hat einen Teil der Energie nicht gezählt.", "Die Menge ist hier unbekannt, daher ändert der Vorschlag nichts. Das Gateway dieses Haushalts zeigt eine Schätzung, sofern der Zähler nicht aufgeholt hat."],
  "unreadable-reports": ["Die Meldungen über fehlerhafte Zähler waren nicht lesbar.", "Starten Sie dieses Gateway neu, damit es sie erneut abruft. Der Vorschlag rechnet ohne sie ab."],
  "unsettled-gap": ["Die Energie einer Zeit ohne Messwerte wurde nie abgerechnet.", "Der Vorschlag rechnet sie zu den Preisen des Versorgers ab. Sie ergibt sich aus den Zählerständen davor und danach, sonst aus dem üblichen Verbrauch."],
  "long-gap": ["Mehr als 35 Tage lang fehlten Messwerte, daher sind die Zeiten der Energie geschätzt.", "Die Energie selbst ist gemessen, daher ändert der Vorschlag nichts."],
  "missing-blocks": ["Nachgemeldete Energie hat die ungünstigsten Preise, weil die Aufzeichnungen ihrer Zeit fehlen.", "Warten Sie, falls dieses Gateway sie noch von den Nachbarn abruft. Der Vorschlag behält diese Preise bei."],
  "late-price": ["Nachgemeldete Energie hat die ungünstigsten Preise ihrer Zeit.", "Der Vorschlag schreibt die Differenz zum Durchschnittspreis gut."],
  "after-community": ["Ein Teil der Energie wurde erst gemeldet, als die Haushalte schon eigene Stromverträge hatten.", "Keine spätere Rechnung kann sie enthalten, daher setzt der Vorschlag sie auf diese."],
  "metering-difference": ["Der Hauptzähler wich um mehr als ein Zehntel von der Summe der übrigen Zähler ab.", "Vermutlich fehlt der Zähler einer Wohnung oder eines Geräts in der Liste, oder ein Zähler misst falsch. Der Vorschlag nimmt den Anteil dieses Kontos von der Rechnung, sodass das Haus ihn trägt."],
  "no-prices": ["Energie ist geflossen, während keine Preise festgelegt waren, und wurde daher nicht abgerechnet.", "Der Vorschlag rechnet sie zu den danach festgelegten Preisen ab. Gibt es noch keine, legen Sie diese zuerst fest."],
  "no-market-prices": ["Die Börsenpreise fehlten, daher galten die Wochenpreise.", "Der Vorschlag behält die Wochenpreise bei."],
  "no-answer": ["Die Gemeinschaft hatte nicht angegeben, ob die Haushalte einen gemeinsamen Stromvertrag haben.", "Ohne ihn berechnet auch der Versorger die geteilte Energie. Der Vorschlag rechnet sie nur ab, wenn die Gemeinschaft seither bei ihren Preisen einen gemeinsamen Vertrag bestätigt hat."],
  provisional: ["Die Werte des Netzbetreibers sind vorläufig.", "Der Vorschlag rechnet sie unverändert ab. Importieren Sie später korrigierte Werte, gleicht eine spätere Rechnung die Differenz aus."],
  imbalance: ["In den Werten des Netzbetreibers weichen Bezug und Lieferung der Gemeinschaft voneinander ab.", "Möglicherweise fehlt eine Datei oder ein Zählpunkt. Der Vorschlag rechnet die Werte unverändert ab."],
};

export const CAUSE_TEXTS = { en: EN, de: DE } as const;
