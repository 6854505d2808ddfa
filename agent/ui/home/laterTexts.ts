/** Loads the texts that only the later screens need, so that the first screen stays small. */
import { language } from "../shared/locale.ts";
import type { LaterTexts } from "./texts/enLater.ts";

export let laterTexts: LaterTexts;

export async function loadLaterTexts(): Promise<void> {
  laterTexts =
    language === "de"
      ? (await import("./texts/deLater.ts")).deLater
      : (await import("./texts/enLater.ts")).enLater;
}
