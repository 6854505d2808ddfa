/** What a proof says as tables, for the terminal and the page. */
import { coinsText } from "../../market/coins.ts";
import type { ProvenFacts } from "./provenFacts.ts";

/** The columns of each table. */
export const FACT_HEADINGS = {
  readings: ["reading from (UTC)", "to", "registers Wh", "generated Wh", "consumed Wh"],
  lines: ["line of (UTC)", "what", "with", "in Wh", "out Wh", "coins a kWh", "coins"],
  records: ["record from (UTC)", "to", "CID", "bytes"],
} as const;

/** The rows of each table. */
export type FactRows = Readonly<Record<keyof typeof FACT_HEADINGS, readonly (readonly string[])[]>>;

const UNKNOWN = "–";

/** @param facts that are proven @param isoTime writes Unix ms by ISO 8601 @returns their rows */
export function factRows(facts: ProvenFacts, isoTime: (unixMs: number) => string): FactRows {
  const time = (unixMs: number) => isoTime(unixMs).slice(0, 19).replace("T", " ");
  const money = (microCoins: string | null) => (microCoins === null ? UNKNOWN : coinsText(microCoins));
  return {
    readings: facts.readings.map(({ fromMs, toMs, meters, generatedWh, consumedWh }) => [
      time(fromMs),
      time(toMs),
      meters.map(({ startWh, endWh }) => `${startWh.join("/")} → ${endWh.join("/")}`).join(", ") || UNKNOWN,
      String(generatedWh ?? UNKNOWN),
      String(consumedWh ?? UNKNOWN),
    ]),
    lines: facts.lines.map((line) => [
      time(line.fromMs),
      line.kind,
      line.counterparty ?? UNKNOWN,
      String(line.receivedWh),
      String(line.givenWh),
      money(line.priceMicroCoinsPerKwh),
      money(line.changeMicroCoins),
    ]),
    records: facts.records.map(({ fromMs, toMs, cid, bytes }) => [
      time(fromMs),
      time(toMs),
      cid,
      String(bytes),
    ]),
  };
}

/** @param untradedWh of a proof with readings and lines @returns what may have been left out of it */
export function omissionText(untradedWh: number): string {
  const traded = untradedWh === 0 ? "all energy" : `all but ${untradedWh} Wh`;
  return `The trades account for ${traded} of these readings. That there are no further payments or corrections is not proven.`;
}
