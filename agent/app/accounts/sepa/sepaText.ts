/**
 * Converts text into the basic Latin character set that every SEPA bank accepts.
 *
 * @source EPC217-08 for the character set; ISO 843 and ICAO Doc 9303 for the Greek and Cyrillic letters
 */

/** The limits of the SEPA schemes. @source EPC130-08, EPC132-08 */
export const MAX = {
  name: 70,
  text: 140,
  street: 70,
  postcode: 16,
  town: 35,
  cents: 99_999_999_999,
} as const;

const ALLOWED = /^[a-zA-Z0-9/?:().,'+ -]*$/;

/** Lower-case characters that do not become Latin by losing an accent, each followed by its spelling. */
const SPELLINGS: ReadonlyMap<string, string> = new Map(
  [
    "äae öoe üue ßss æae œoe øoe åaa łl đd ðd þth ıi ħh ŋn ŧt əe",
    "αa βv γg δd εe ζz ηi θth ιi κk λl μm νn ξx οo πp ρr σs ςs τt υy φf χch ψps ωo",
    "аa бb вv гg дd еe жzh зz иi йi кk лl мm нn оo пp рr сs тt уu фf хkh цts чch шsh щshch ъie ыy ь эe юiu яia",
    "іi єie ґg ђd јj љlj њnj ћc џdz ѕdz",
    "&+ _- –- —- ’' ‘' ʼ' \"' „' “' ”' ;, !. [( ]) ⁄/ €EUR",
  ].flatMap((line) => line.split(" ").map((entry) => [entry.slice(0, 1), entry.slice(1)] as const)),
);

/** A text for a SEPA file. `isWhole` is false if it was cut, or if a character became a full stop. */
export type SepaText = { readonly text: string; readonly isWhole: boolean };

/** Spells a text in the SEPA character set, in at most `most` characters. */
export function sepaText(written: string, most: number): SepaText {
  const composed = written.normalize("NFC").replace(/\s+/g, " ").trim();
  // The Greek digraph ου is one vowel.
  const spelt = [...composed.replace(/(?<=[οΟ])[υύ]/g, "u").replace(/(?<=Ο)[ΥΎ]/g, "U")].map(spellingOf);
  const text = spelt.map((part) => part ?? ".").join("");
  return { text: text.slice(0, most).trim(), isWhole: text.length <= most && !spelt.includes(null) };
}

function spellingOf(character: string): string | null {
  if (ALLOWED.test(character)) return character;
  const lower = character.toLowerCase();
  const bare = [...lower.normalize("NFKD").replace(/\p{M}/gu, "")];
  const spelt = SPELLINGS.get(lower) ?? bare.map((letter) => SPELLINGS.get(letter) ?? letter).join("");
  if (!ALLOWED.test(spelt)) return null;
  return lower === character ? spelt : `${spelt.slice(0, 1).toUpperCase()}${spelt.slice(1)}`;
}
