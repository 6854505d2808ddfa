/** Lists the currencies that the web UI offers, and suggests one from the browser's settings. */

/**
 * The current national currencies. Each code begins with the ISO 3166 code of its country. The browser's own
 * list is not used, because it includes withdrawn currencies.
 *
 * @source ISO 4217
 */
const NATIONAL =
  `AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BHD BIF BMD BND BOB BRL BSD BTN BWP BYN BZD CAD
  CDF CHF CLP CNY COP CRC CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB FJD FKP GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL
  HTG HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP LKR LRD LSL LYD MAD MDL
  MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD OMR PAB PEN PGK PHP PKR PLN PYG QAR RON
  RSD RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SYP SZL THB TJS TMT TND TOP TRY TTD TWD TZS UAH UGX
  USD UYU UZS VES VND VUV WST YER ZAR ZMW`.split(/\s+/);

/** The countries that use a currency whose code does not name them. */
const SHARED: Readonly<Record<string, string>> = {
  EUR: "AD AT BE BG CY DE EE ES FI FR GR HR IE IT LT LU LV MC ME MT NL PT SI SK SM VA XK",
  XAF: "CF CG CM GA GQ TD",
  XOF: "BF BJ CI GW ML NE SN TG",
  XCD: "AG DM GD KN LC VC",
  XPF: "NC PF WF",
  USD: "EC PR SV TL ZW",
  CHF: "LI",
};

const BY_COUNTRY = new Map([
  ...NATIONAL.map((code) => [code.slice(0, 2), code] as const),
  ...Object.entries(SHARED).flatMap(([code, all]) =>
    all.split(" ").map((country) => [country, code] as const),
  ),
]);

/** The ISO 4217 codes that the web UI offers. */
export const CURRENCIES: readonly string[] = [...new Set(BY_COUNTRY.values())].sort();

/** Browsers provide a country's time zones by a method, by a property, or not at all. */
type Country = { getTimeZones?(): readonly string[] | undefined; readonly timeZones?: readonly string[] };

/**
 * Returns the currency of the country that has this time zone, or else of the language's country, or else an
 * empty string. The time zone comes first, because many people use an English browser in another country.
 */
export function suggestedCurrency(timeZone: string, language: string): string {
  const hasZone = (code: string) => {
    const country = new Intl.Locale(`und-${code}`) as Country;
    return (country.getTimeZones?.() ?? country.timeZones)?.includes(timeZone) === true;
  };
  const country = [...BY_COUNTRY.keys()].find(hasZone) ?? new Intl.Locale(language).maximize().region;
  return BY_COUNTRY.get(country ?? "") ?? "";
}
