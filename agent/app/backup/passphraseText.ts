/** Explains why a passphrase is refused. */

import { MIN_PASSPHRASE, passphraseWeakness } from "../../config/stored/passphraseWeakness.ts";

/**
 * Returns why a passphrase is too easy to guess, or null if it is strong enough. `name` is the gateway's
 * name.
 */
export function weaknessOf(passphrase: string, name: string): string | null {
  const weakness = passphraseWeakness(passphrase, name);
  switch (weakness) {
    case null:
      return null;
    case "short":
      return `it has ${[...passphrase].length} characters and needs at least ${MIN_PASSPHRASE}`;
    case "guessable":
      return "it consists mostly of repeated characters, sequences such as 1234, or common words";
    default:
      return weakness satisfies never;
  }
}
