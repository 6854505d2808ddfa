/**
 * Encrypts a private key as PKCS #8 with scrypt. Node.js and OpenSSL read that format, but Node.js writes only PBKDF2
 * with 2,048 rounds.
 *
 * @source RFC 5958, section 3; RFC 8018, appendices A.4 and B.2.5; RFC 7914, section 7
 */
import { createCipheriv, type KeyObject, randomBytes, scryptSync } from "node:crypto";

/**
 * OpenSSL refuses a key file that needs more than 32 MiB. The source lists this cost as equal to that of a backup.
 *
 * @source OWASP Password Storage Cheat Sheet, "scrypt"
 */
const COST = { N: 2 ** 14, r: 8, p: 5 } as const;
const SALT_BYTES = 16;
const KEY_BYTES = 32;
const IV_BYTES = 16;
/** The contents of the object identifiers 1.2.840.113549.1.5.13, 1.3.6.1.4.1.11591.4.11 and 2.16.840.1.101.3.4.1.42. */
const PBES2 = "2a864886f70d01050d";
const SCRYPT = "2b06010401da47040b";
const AES_256_CBC = "60864801650304012a";
const TAGS = { integer: 0x02, octets: 0x04, identifier: 0x06, sequence: 0x30 } as const;

/** Returns the encrypted ed25519 key in the PEM format. */
export function encryptKey(key: KeyObject, passphrase: string): string {
  const salt = randomBytes(SALT_BYTES);
  const iv = randomBytes(IV_BYTES);
  const cipher = createCipheriv("aes-256-cbc", scryptSync(passphrase, salt, KEY_BYTES, COST), iv);
  const encrypted = [cipher.update(key.export({ type: "pkcs8", format: "der" })), cipher.final()];

  const cost = [COST.N, COST.r, COST.p].map(integer);
  const derivation = algorithm(SCRYPT, element("sequence", element("octets", salt), ...cost));
  const scheme = element("sequence", derivation, algorithm(AES_256_CBC, element("octets", iv)));
  const info = element("sequence", algorithm(PBES2, scheme), element("octets", ...encrypted));

  const lines = info.toString("base64").replace(/.{1,64}/g, "$&\n");
  return `-----BEGIN ENCRYPTED PRIVATE KEY-----\n${lines}-----END ENCRYPTED PRIVATE KEY-----\n`;
}

function algorithm(identifier: string, parameters: Buffer): Buffer {
  return element("sequence", element("identifier", Buffer.from(identifier, "hex")), parameters);
}

/** Encodes a number below 32,768. */
function integer(value: number): Buffer {
  return element("integer", Buffer.from(value < 0x80 ? [value] : [value >> 8, value & 0xff]));
}

/** Encodes an element of fewer than 256 bytes in DER. */
function element(tag: keyof typeof TAGS, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const length = content.length < 0x80 ? [content.length] : [0x81, content.length];
  return Buffer.concat([Buffer.from([TAGS[tag], ...length]), content]);
}
