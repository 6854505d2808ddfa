/** Detects the user's language and formats power values. */

const isGerman = navigator.language.toLowerCase().startsWith("de");
/**
 * The locale for numbers and dates. It falls back to English together with the texts, so that both always
 * match.
 */
export const locale =
  isGerman || navigator.language.toLowerCase().startsWith("en") ? navigator.language : "en";

export const language = isGerman ? "de" : "en";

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
