/** Loads the texts that only the later screens need, so that the first screen stays small. */

import { translated } from "../shared/translated.ts";
import type { LaterTexts } from "./texts/enLater.ts";

export let laterTexts: LaterTexts;

export async function loadLaterTexts(): Promise<void> {
  laterTexts = await translated({
    en: async () => (await import("./texts/enLater.ts")).enLater,
    de: async () => (await import("./texts/deLater.ts")).deLater,
  })();
}
