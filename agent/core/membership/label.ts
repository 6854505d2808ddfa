/** Converts free text into valid names for gateways and streets. */

/** The length limit of a member name and of a street name. */
export const MAX_LABEL = 32;
/** The letters that need transliteration rather than just the removal of an accent. */
const SPELT_OUT: Readonly<Record<string, string>> = {
  ä: "ae",
  ö: "oe",
  ü: "ue",
  ß: "ss",
  æ: "ae",
  ø: "o",
  å: "a",
  ł: "l",
};

/**
 * Converts text into a name: "Haus 5 (Müller)" becomes `haus-5-mueller`. The result is empty if no usable
 * character remains.
 */
export function labelOf(typed: string): string {
  const spelt = typed.toLowerCase().replace(/[äöüßæøåł]/g, (letter) => SPELT_OUT[letter] ?? letter);
  const plain = spelt.normalize("NFD").replace(/\p{M}/gu, "");
  return plain
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-+/, "")
    .slice(0, MAX_LABEL)
    .replace(/-+$/, "");
}

/** Matches default host names, which nobody has chosen. */
const UNNAMED = /^(edso(-[0-9a-f]{4})?|raspberrypi|localhost)$/;

/**
 * Suggests a name for a home from its gateway's host name, such as one set in Raspberry Pi Imager. The result is empty
 * for a default host name.
 */
export function suggestedHome(hostname: string): string {
  const label = labelOf(hostname.split(".")[0] ?? "");
  return UNNAMED.test(label) ? "" : label;
}
