/** Finds the user's language and formats power values. */

const STORED_CHOICE = "edso-language";
/** The locale of each language for a browser that is set to another one. */
const USUAL_LOCALES = { en: "en-GB", de: "de-DE" } as const;

/** The language that the user has chosen on this device, or else the browser's. */
export const language = /^de/i.test(storedChoice() ?? navigator.language) ? "de" : "en";

/** The locale for numbers and dates. It always belongs to the language of the texts. */
export const locale = navigator.language.toLowerCase().startsWith(language)
  ? navigator.language
  : USUAL_LOCALES[language];

/** Stores the choice and reloads the page, because each page loads only the texts of one language. */
export function chooseLanguage(chosen: typeof language): void {
  window.localStorage.setItem(STORED_CHOICE, chosen);
  location.reload();
}

/**
 * Formats power in steps of 10 W, as watts below 1 kW and as kilowatts from there on. Live readings fluctuate
 * too much for more precision.
 */
export function powerText(watts: number): { readonly value: string; readonly unit: string } {
  const isSmall = Math.abs(watts) < 995;
  const digits = isSmall ? 0 : 2;
  const value = isSmall ? Math.round(watts / 10) * 10 : watts / 1000;
  const format = new Intl.NumberFormat(locale, {
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  });
  return { value: format.format(value === 0 ? 0 : value).replace("-", "−"), unit: isSmall ? "W" : "kW" };
}

function storedChoice(): string | null {
  try {
    return window.localStorage.getItem(STORED_CHOICE);
  } catch {
    // A browser that blocks cookies also blocks its storage.
    return null;
  }
}
