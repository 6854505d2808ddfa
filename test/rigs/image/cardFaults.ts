/** Faulty files that a user might put on the SD card, and what status.txt must say about each. */

export type CardFault = {
  readonly name: string;
  readonly file: Buffer;
  /** status.txt must match each of these patterns. */
  readonly told: readonly RegExp[];
};

const WELL = /^Everything is OK\./;
const ATTENTION = /^(One problem needs|\d+ problems need) your attention/;

/** Returns ten faults. After each, the SSH key `key` must still be able to log in. */
export function cardFaults(key: string): readonly CardFault[] {
  const good = `name = "faults"\n[ssh]\nkeys = ["${key}"]\n`;
  const meter = '[[meter]]\nrole = "consumption"\ndefinition = "eastron-sdm630"\nunit = "1"\n';
  const fault = (name: string, text: string, ...told: RegExp[]): CardFault => ({
    name,
    file: Buffer.from(text),
    told: [ATTENTION, ...told],
  });
  return [
    fault(
      "a wrong Wi-Fi country",
      `${good}[wifi]\nssid = "home"\npassword = "correct horse"\ncountry = "Germany"\n`,
      /line 7 .*Germany/,
      /country = "DE"/,
    ),
    fault("a spelling mistake in a key", `nmae = "faults"\n`, /line 1 .*nmae/, /\bname\b/),
    {
      name: "Windows line ends",
      file: Buffer.from(good.replaceAll("\n", "\r\n")),
      told: [WELL, /1 SSH key/],
    },
    { name: "UTF-16", file: utf16(good), told: [WELL, /1 SSH key/] },
    fault("a meter without its serial number", `${good}${meter}`, /a value is missing for serial/),
    fault(
      "an unknown kind of meter",
      `${good}${meter.replace("sdm630", "sdm631")}serial = "20239801"\n`,
      /eastron-sdm631/,
      /eastron-sdm630/,
    ),
    fault("a name that cannot be one", good.replace("faults", "Haus Müller!"), /line 1 /, /haus-muller/),
    fault(
      "a broken SSH key",
      good.replace(`["`, `["ssh-ed25519 AAAA", "`),
      /SSH key 1 was not added/,
      /1 SSH key/,
    ),
    fault("an unclosed quote", good.replace(`"faults"`, `"faults`), /name cannot be read/),
    { name: "an empty file", file: Buffer.alloc(0), told: [WELL] },
  ];
}

/** Encodes text as Windows Notepad does for "Unicode". */
function utf16(text: string): Buffer {
  return Buffer.from(`\ufeff${text}`, "utf16le");
}
