/**
 * Binds a passphrase to one policy before it is encrypted. Someone who records the request on the network
 * therefore cannot use the encrypted passphrase to sign other prices, or for any other action.
 */

/** Returns the text that the browser encrypts. */
export function boundPassphrase(policyHash: string, passphrase: string): string {
  return `${policyHash}\n${passphrase}`;
}

/** Returns the passphrase in a decrypted text, or null if the text is not bound to this policy. */
export function passphraseFor(policyHash: string, bound: string): string | null {
  const prefix = boundPassphrase(policyHash, "");
  return bound.startsWith(prefix) ? bound.slice(prefix.length) : null;
}
