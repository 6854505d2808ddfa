/** Formats the facts of a proof as tables for the terminal and the web UI. */
import { coinsText, unitName } from "../../market/coins.ts";
import { lineKindText } from "../reports/lineKindText.ts";
import type { LineKind } from "../reports/statementLine.ts";
import type { ProvenFacts } from "./provenFacts.ts";

/** The column headings of each table. */
export type FactHeadings = Readonly<Record<"readings" | "lines" | "records", readonly string[]>>;

/** The rows of each table. */
export type FactRows = Readonly<Record<keyof FactHeadings, readonly (readonly string[])[]>>;

const UNKNOWN = "–";

/** Returns the column headings in English. */
export function factHeadings({ currency }: Pick<ProvenFacts, "currency">): FactHeadings {
  const unit = unitName(currency);
  return {
    readings: ["reading from (UTC)", "to", "registers Wh", "generated Wh", "consumed Wh"],
    lines: ["time (UTC)", "what", "with", "in Wh", "out Wh", `${unit}/kWh`, unit],
    records: ["record from (UTC)", "to", "CID", "bytes"],
  };
}

/** Returns the table rows for the proven facts. `isoTime` formats Unix milliseconds as ISO 8601. */
export function factRows(
  facts: ProvenFacts,
  isoTime: (unixMs: number) => string,
  kindText: (kind: LineKind) => string = lineKindText,
): FactRows {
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
      kindText(line.kind),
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

/** Explains what may have been left out of a proof that has both readings and statement lines. */
export function omissionText(untradedWh: number): string {
  const traded = untradedWh === 0 ? "all the energy" : `all but ${untradedWh} Wh`;
  return `The trades account for ${traded} in these readings. The proof cannot rule out other payments or corrections.`;
}
