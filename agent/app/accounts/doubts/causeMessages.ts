/** The words for each cause of a doubt. Bills, the command and the web UI all use them. */

import type { DoubtCause } from "../../../api/printed/doubts.ts";

/** `what` names the cause. `advice` tells the treasurer how the proposal arises, and what to check. */
type CauseTexts = Readonly<Record<DoubtCause, readonly [what: string, advice: string]>>;

// biome-ignore format: a row a cause
const EN: CauseTexts = {
  "above-rating": ["The meter counted more energy than the connection can carry.", "The proposal credits the excess at the supplier’s price. If the main fuse is in fact larger, keep the bill as it is, and ask the administrator to raise the connection’s rating."],
  "export-above-rating": ["More energy was fed in than the connection’s rating allows, and the excess was not paid.", "If the plant is that large, accept the proposal, which pays the excess at the feed-in price, and ask the administrator to raise the rating. Otherwise keep the bill as it is."],
  implausible: ["A meter reported an impossible amount of energy, which was left out.", "The true energy is not known, so the proposal changes nothing. If the utility’s meter shows another amount for the period, credit or charge the difference."],
  scale: ["A meter’s counter disagreed with the power that it measured.", "It has probably counted too much or too little. The proposal bills the energy that follows from the power, at the mean price of that time. Tell the installer, who can compare it with the utility’s meter."],
  direction: ["A meter counted in the opposite direction to the power that it measured.", "Ask the installer whether the counter or only the power was wrong. If only the power was, the bill is right, so accept the proposal. Otherwise enter an amount for each case."],
  exchanged: ["A meter’s counters for import and export had changed places.", "Energy that was used was billed as fed in, and the other way round. The proposal corrects both amounts. Tell the installer."],
  uncounted: ["A meter’s counter missed some energy.", "The amount is not known here, so the proposal changes nothing, which is right if the counter has caught up. Otherwise ask that household for the estimate on its gateway’s Health page, and enter an amount."],
  "neighbour-meter": ["Energy was traded with a neighbour whose meter counted wrongly.", "The proposal adjusts these trades to the neighbour’s real energy, and settles the difference at the supplier’s prices. If you keep the neighbour’s bill as it is, keep this one too."],
  "unreadable-reports": ["The reports about wrong meters could not be read.", "edso therefore cannot tell whether a meter has counted wrongly. Restart this gateway, which then fetches them again. If that does not help, the proposal bills without them."],
  "unsettled-gap": ["The energy of a time without readings was never settled.", "The proposal bills it at the supplier’s prices. The amount of energy comes from the counters before and after that time, or else from the usual use."],
  "settled-gap": ["Energy that an earlier bill estimated has since been settled from the meter’s counters.", "It would be billed twice, so the proposal takes back the amount that was decided for that time."],
  "long-gap": ["There were no readings for more than 35 days, so the times of the energy are estimated.", "The energy itself was measured, so the proposal changes nothing."],
  "missing-blocks": ["Energy that was reported late has the least favourable prices, because the records of its time are missing.", "Wait if this gateway is still fetching them from its neighbours. If this case remains, the proposal keeps those prices."],
  "late-price": ["Energy that was reported late has the least favourable prices of its time.", "edso does not know in which hours it flowed. The proposal bills it at the mean price instead."],
  "after-community": ["Some energy was reported only after the homes had changed to their own supplier contracts.", "No later bill can include it, so the proposal adds it to this one."],
  "awaited-readings": ["A home’s readings from before the change to separate supplier contracts were still missing.", "They can change this bill, and no later bill can include them, so wait until that home’s gateway has sent them. The proposal bills without them."],
  "metering-difference": ["The main meter differed from the sum of the other meters by more than a tenth.", "A flat or an appliance probably has no meter on the list, or a meter is wrong. The proposal takes this account’s share off the bill, so that the house bears it."],
  moved: ["A move was recorded for a time about which an earlier bill states a decision.", "The proposal takes back the amount of that decision. The doubts that remain for the account’s present time are listed again."],
  "no-prices": ["Energy flowed while no prices were set, so it was not billed.", "The proposal bills it at the next prices that were set. If there are none yet, first ask the administrator to set them."],
  "no-market-prices": ["The day-ahead prices were missing, so the weekly prices applied.", "The proposal keeps the prices that the street has set for such times. If the supplier has charged much more or less, enter the difference."],
  "no-answer": ["The street had not said whether its homes share one supplier contract.", "If they do not, the supplier bills the shared energy too, so the proposal takes it off the bills of buyers and sellers. If they do, first ask the administrator to say so under “Change prices”. The proposal then keeps the bills as they are."],
  provisional: ["The grid operator’s values are provisional.", "The proposal bills them as they are. If you import corrected values later, a later bill settles the difference."],
  imbalance: ["In the grid operator’s values, the community’s purchases differ from its sales.", "A file or a metering point may be missing, so check that first. The proposal bills the values as they are."],
};

// biome-ignore format: a row a cause
const DE: CauseTexts = {
  "above-rating": ["Der Zähler hat mehr Energie gezählt, als der Anschluss übertragen kann.", "Der Vorschlag schreibt die Mehrmenge zum Preis des Versorgers gut. Ist die Hauptsicherung tatsächlich größer, lassen Sie die Rechnung unverändert, und bitten Sie die Verwaltung, die Anschlussleistung zu erhöhen."],
  "export-above-rating": ["Es wurde mehr eingespeist, als die Anschlussleistung zulässt, und die Mehrmenge wurde nicht vergütet.", "Ist die Anlage so groß, nehmen Sie den Vorschlag an, der die Mehrmenge zum Einspeisepreis vergütet, und bitten Sie die Verwaltung, die Anschlussleistung zu erhöhen. Lassen Sie die Rechnung sonst unverändert."],
  implausible: ["Ein Zähler hat eine unmögliche Energiemenge gemeldet, die nicht abgerechnet wurde.", "Die wahre Menge ist unbekannt, daher ändert der Vorschlag nichts. Zeigt der Zähler des Netzbetreibers für den Zeitraum eine andere Menge, schreiben Sie die Differenz gut oder fordern Sie sie nach."],
  scale: ["Ein Zählerstand passte nicht zur gemessenen Leistung.", "Der Zähler hat vermutlich zu viel oder zu wenig gezählt. Der Vorschlag rechnet die Energie ab, die sich aus der Leistung ergibt, zum Durchschnittspreis dieser Zeit. Informieren Sie den Installateur, der mit dem Zähler des Netzbetreibers vergleichen kann."],
  direction: ["Ein Zähler hat entgegen der Richtung der gemessenen Leistung gezählt.", "Fragen Sie den Installateur, ob der Zählerstand oder nur die Leistung falsch war. War es nur die Leistung, stimmt die Rechnung, und Sie können den Vorschlag annehmen. Geben Sie sonst für jeden Fall einen Betrag ein."],
  exchanged: ["Die Zählerstände für Bezug und Einspeisung waren vertauscht.", "Bezogene Energie wurde als eingespeist abgerechnet und umgekehrt. Der Vorschlag korrigiert beide Beträge. Informieren Sie den Installateur."],
  uncounted: ["Ein Zähler hat einen Teil der Energie nicht gezählt.", "Die Menge ist hier unbekannt, daher ändert der Vorschlag nichts. Das ist richtig, wenn der Zähler aufgeholt hat. Fragen Sie sonst den Haushalt nach der Schätzung unter „Status“ auf seinem Gateway, und geben Sie einen Betrag ein."],
  "neighbour-meter": ["Es wurde Energie mit einem Haushalt gehandelt, dessen Zähler falsch gezählt hat.", "Der Vorschlag passt diesen Handel an die tatsächliche Energie des Haushalts an und rechnet die Differenz zu den Preisen des Versorgers ab. Lassen Sie dessen Rechnung unverändert, gilt das auch für diese."],
  "unreadable-reports": ["Die Meldungen über fehlerhafte Zähler waren nicht lesbar.", "edso kann daher nicht erkennen, ob ein Zähler falsch gezählt hat. Starten Sie dieses Gateway neu, damit es sie erneut abruft. Hilft das nicht, rechnet der Vorschlag ohne sie ab."],
  "unsettled-gap": ["Die Energie einer Zeit ohne Messwerte wurde nie abgerechnet.", "Der Vorschlag rechnet sie zu den Preisen des Versorgers ab. Die Menge ergibt sich aus den Zählerständen davor und danach, sonst aus dem üblichen Verbrauch."],
  "settled-gap": ["Energie, die eine frühere Rechnung geschätzt hat, wurde inzwischen nach den Zählerständen abgerechnet.", "Sie würde doppelt abgerechnet. Der Vorschlag nimmt daher den Betrag zurück, der für diese Zeit beschlossen wurde."],
  "long-gap": ["Mehr als 35 Tage lang fehlten Messwerte, daher sind die Zeiten der Energie geschätzt.", "Die Energie selbst ist gemessen, daher ändert der Vorschlag nichts."],
  "missing-blocks": ["Nachgemeldete Energie hat die ungünstigsten Preise, weil die Aufzeichnungen ihrer Zeit fehlen.", "Warten Sie, falls dieses Gateway sie noch von den Nachbarn abruft. Bleibt der Fall bestehen, behält der Vorschlag diese Preise bei."],
  "late-price": ["Nachgemeldete Energie hat die ungünstigsten Preise ihrer Zeit.", "edso weiß nicht, in welchen Stunden sie geflossen ist. Der Vorschlag rechnet sie stattdessen zum Durchschnittspreis ab."],
  "after-community": ["Ein Teil der Energie wurde erst gemeldet, als die Haushalte schon eigene Stromverträge hatten.", "Keine spätere Rechnung kann sie enthalten, daher setzt der Vorschlag sie auf diese."],
  "awaited-readings": ["Messwerte eines Haushalts aus der Zeit vor dem Wechsel zu eigenen Stromverträgen fehlten noch.", "Sie können diese Rechnung ändern, und keine spätere kann sie enthalten. Warten Sie daher, bis das Gateway dieses Haushalts sie gesendet hat. Der Vorschlag rechnet ohne sie ab."],
  "metering-difference": ["Der Hauptzähler wich um mehr als ein Zehntel von der Summe der übrigen Zähler ab.", "Vermutlich fehlt der Zähler einer Wohnung oder eines Geräts in der Liste, oder ein Zähler misst falsch. Der Vorschlag nimmt den Anteil dieses Kontos von der Rechnung, sodass das Haus ihn trägt."],
  moved: ["Für eine Zeit, zu der eine frühere Rechnung eine Entscheidung nennt, wurde ein Umzug erfasst.", "Der Vorschlag nimmt den Betrag dieser Entscheidung zurück. Zweifel, die für die jetzige Mietzeit bleiben, werden erneut aufgeführt."],
  "no-prices": ["Energie ist geflossen, während keine Preise festgelegt waren, und wurde daher nicht abgerechnet.", "Der Vorschlag rechnet sie zu den danach festgelegten Preisen ab. Gibt es noch keine, bitten Sie zuerst die Verwaltung, sie festzulegen."],
  "no-market-prices": ["Die Börsenpreise fehlten, daher galten die Wochenpreise.", "Der Vorschlag behält die Preise bei, die die Gemeinschaft für solche Zeiten festgelegt hat. Hat der Versorger deutlich mehr oder weniger berechnet, geben Sie die Differenz ein."],
  "no-answer": ["Die Gemeinschaft hatte nicht angegeben, ob die Haushalte einen gemeinsamen Stromvertrag haben.", "Ohne ihn berechnet auch der Versorger die geteilte Energie, daher nimmt der Vorschlag sie von den Rechnungen der Käufer und Verkäufer. Gibt es ihn, bitten Sie zuerst die Verwaltung, das unter „Preise ändern“ anzugeben. Der Vorschlag lässt die Rechnungen dann unverändert."],
  provisional: ["Die Werte des Netzbetreibers sind vorläufig.", "Der Vorschlag rechnet sie unverändert ab. Importieren Sie später korrigierte Werte, gleicht eine spätere Rechnung die Differenz aus."],
  imbalance: ["In den Werten des Netzbetreibers weichen Bezug und Lieferung der Gemeinschaft voneinander ab.", "Prüfen Sie zuerst, ob eine Datei oder ein Zählpunkt fehlt. Der Vorschlag rechnet die Werte unverändert ab."],
};

export const CAUSE_TEXTS = { en: EN, de: DE } as const;
