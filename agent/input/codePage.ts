/**
 * Decides whether a file that is not Unicode was saved in Windows-1252 (Western Europe) or Windows-1250 (Central
 * Europe). No mark tells them apart, so the code page that spells fewer unlikely words wins.
 */

export type CodePage = "windows-1252" | "windows-1250";

type Spelling = {
  /** The characters outside ASCII that one word of a language may contain. */
  readonly alphabets: readonly string[];
  /** Sequences that these languages hardly use, but that the other code page's letters turn into. */
  readonly unlikely: RegExp;
};

const GERMAN = "äöüßé";
const SPELLINGS: Readonly<Record<CodePage, Spelling>> = {
  "windows-1252": {
    // German, French, Spanish, Portuguese, Italian, Danish, Swedish, Icelandic, Finnish, and units.
    alphabets: [
      GERMAN,
      "àâçéèêëîïôùûüÿœæ",
      "áéíóúñüºª",
      "áâãàçéêíóôõúºª",
      "àèéìòù",
      "æøåé",
      "åäöé",
      "áðéíóúýþæö",
      "äöšž",
      "¼½¾£",
    ],
    unlikely:
      /[ìòù]\p{L}|[aou]è|è[aeiou]|ø[aiou]|iæ$|ñ(?![aeiouáéíóú])|õ(?!e)|ã(?![oes]|$)|œ(?![uiy])|[ºª¼¾£]\p{L}|^ð/u,
  },
  "windows-1250": {
    // German, Polish, Czech, Slovak, Hungarian, Croatian and Slovene, and Romanian.
    alphabets: [GERMAN, "ąćęłńóśźż", "áčďéěíňóřšťúůýž", "áäčďéíľňóôšťúýž", "áéíóöőúüű", "čćđšž", "ăâîşţ"],
    unlikely: /[^aeiouyáéíóúý]ř[^aeiouyáéěíóúý]|[^aeiouyáéíóúýr]č[^aeiouyáéěíóúý]|ń[aeiou]|ăo|őe/u,
  },
};

/** A sample of this size holds hundreds of names. */
const MAX_SAMPLE_BYTES = 262_144;
/** Matches a run of letters and other characters outside ASCII, in a text with one character for each byte. */
const WORD = /[A-Za-z\x80-\xff]+/g;
/** Matches the characters that both code pages share and that are not part of a word, and the unit m³. */
const NEUTRAL = /[\u00a0€§°«»„“”‘’‚–—…·´©®™]|^k?m[²³]$/gu;

/** Returns the more likely code page. If the text does not settle it, this is Windows-1252. */
export function codePageOf(bytes: Uint8Array): CodePage {
  const sample = Array.from(bytes.subarray(0, MAX_SAMPLE_BYTES), (byte) => String.fromCharCode(byte)).join(
    "",
  );
  const words = [...new Set(sample.match(WORD))]
    .filter((word) => /[\x80-\xff]/.test(word))
    .map((word) => Uint8Array.from(word, (character) => character.charCodeAt(0)));
  const unlikelyIn = (codePage: CodePage): number =>
    words.filter((word) => isUnlikely(decodeCodePage(word, codePage), SPELLINGS[codePage])).length;
  return unlikelyIn("windows-1250") < unlikelyIn("windows-1252") ? "windows-1250" : "windows-1252";
}

/** Decodes bytes of a code page. */
export function decodeCodePage(bytes: Uint8Array, codePage: CodePage): string {
  // Without `stream`, Node 20 reads Windows-1252 as Latin-1, and so turns € and š into control characters.
  return new TextDecoder(codePage).decode(bytes, { stream: true });
}

function isUnlikely(word: string, { alphabets, unlikely }: Spelling): boolean {
  const letters = word.toLowerCase().replace(NEUTRAL, "");
  const special = [...letters.replace(/[a-z]/g, "")];
  return (
    unlikely.test(letters) || !alphabets.some((alphabet) => special.every((one) => alphabet.includes(one)))
  );
}
