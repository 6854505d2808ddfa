/** The texts of "Best time today" for a tenant, who lives in a building instead of a street. */

import { deBestTime } from "../bestTime/texts/de.ts";
import { enBestTime } from "../bestTime/texts/en.ts";
import { translated } from "../shared/translated.ts";

const EN = {
  ...enBestTime("building"),
  credit: (source: string) => `These prices are derived from day-ahead prices. Source: ${source}`,
};

const DE: typeof EN = {
  ...deBestTime("Hausgemeinschaft"),
  credit: (source) => `Diese Preise sind aus Day-Ahead-Preisen abgeleitet. Quelle: ${source}`,
};

export const bestTimeTexts = translated({ en: EN, de: DE });
