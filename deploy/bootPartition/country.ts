/** Validates the country code for Wi-Fi regulations, which is two letters from ISO 3166-1. */

const LETTERS = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];
/**
 * Region codes that Unicode defines but that are not ISO 3166-1 countries.
 *
 * @source Unicode CLDR 48, region validity
 */
const NO_COUNTRIES = new Set([
  "AC",
  "CP",
  "CQ",
  "DG",
  "EA",
  "EU",
  "EZ",
  "IC",
  "QO",
  "TA",
  "UN",
  "XA",
  "XB",
  "XK",
  "ZZ",
]);

const named = new Intl.DisplayNames(["en"], { type: "region", fallback: "none" });

/** Returns true if `code` is two capital letters that identify a country. */
export function isCountry(code: string): boolean {
  return /^[A-Z]{2}$/.test(code) && !NO_COUNTRIES.has(code) && ownCode(code) && named.of(code) !== undefined;
}

/**
 * Guesses the country code that the user meant, or returns undefined.
 *
 * @param text a country's name in English or in its own language, or a code that is not officially assigned
 */
export function countryMeant(text: string): string | undefined {
  const wanted = text.trim().toLowerCase();
  if (/^[a-z]{2}$/.test(wanted)) {
    const region = canonical(wanted.toUpperCase());
    return region !== undefined && isCountry(region) ? region : undefined;
  }
  return LETTERS.flatMap((first) => LETTERS.map((second) => first + second)).find(
    (code) => isCountry(code) && namesOf(code).includes(wanted),
  );
}

/** Returns true if the code is canonical. Codes such as UK and DD are only aliases, for GB and DE. */
function ownCode(code: string): boolean {
  return canonical(code) === code;
}

function canonical(code: string): string | undefined {
  return new Intl.Locale(`und-${code}`).region;
}

function namesOf(code: string): readonly string[] {
  const { language } = new Intl.Locale(`und-${code}`).maximize();
  const own = new Intl.DisplayNames([language], { type: "region", fallback: "none" });
  return [named.of(code), own.of(code)].map((name) => name?.toLowerCase() ?? "");
}
