/**
 * Reads and writes the header of an update file (a bundle). Three lines of text are followed by the Debian package:
 *
 *     edso-update 1
 *     {"package":"edso","version":"0.2.0","architecture":"arm64","size":40385832,"sha256":"…"}
 *     9f86d081884c7d65 <ed25519 signature of the two lines above, base64>
 *
 * The header is verified before any other part of the file is stored.
 */
import { createHash, createPublicKey, type KeyObject, sign, verify } from "node:crypto";
import { CODES } from "../../agent/codes/codes.ts";
import { UpdateError } from "./updateError.ts";

/** The file name extension of a bundle. */
export const BUNDLE_SUFFIX = ".edso-update";
const FORMAT = "edso-update 1";
const LINES = 3;
/** Enough for the three header lines with names ten times as long as edso's. */
const MAX_HEAD_BYTES = 4_096;
/** About six times the size of edso's package. */
const MAX_PACKAGE_BYTES = 256 * 1024 * 1024;
const KEY_ID_DIGITS = 16;
const LINE_FEED = 10;
const SIGNATURE = /^([0-9a-f]{16}) ([A-Za-z0-9+/]{86}==)$/;
/**
 * Matches the characters that Debian allows. A name or version cannot start like a command-line option.
 *
 * @source Debian Policy 5.6.1, 5.6.12
 */
const NAME = /^[a-z0-9][a-z0-9+.-]{1,63}$/;
const VERSION = /^\d[A-Za-z0-9.+~-]{0,63}$/;
const SHA256 = /^[0-9a-f]{64}$/;

/** The signed metadata of a package. */
export type BundleFacts = {
  /** The package name. */
  readonly package: string;
  readonly version: string;
  /** The Debian architecture name. */
  readonly architecture: string;
  /** The size of the .deb in bytes. */
  readonly size: number;
  /** The hash of the .deb in hex. */
  readonly sha256: string;
};

/** The verified header of a bundle. */
export type BundleHead = {
  readonly facts: BundleFacts;
  /** The length of the header in bytes, which is the offset of the package. */
  readonly length: number;
};

/** Returns the hex id by which a signature identifies its key. It accepts the public or the private key. */
export function keyId(key: KeyObject): string {
  const spki = (key.type === "private" ? createPublicKey(key) : key).export({ type: "spki", format: "der" });
  return createHash("sha256").update(spki).digest("hex").slice(0, KEY_ID_DIGITS);
}

/**
 * Returns a bundle's signed header.
 *
 * @param key a private Ed25519 key
 */
export function bundleHead(facts: BundleFacts, key: KeyObject): Buffer {
  const { package: name, version, architecture, size, sha256 } = facts;
  const signed = `${FORMAT}\n${JSON.stringify({ package: name, version, architecture, size, sha256 })}\n`;
  const signature = sign(null, Buffer.from(signed), key).toString("base64");
  return Buffer.from(`${signed}${keyId(key)} ${signature}\n`);
}

/**
 * Parses and verifies a bundle's header. Returns null if more bytes are needed.
 *
 * @param bytes the bytes of the bundle that have been received so far
 * @param keys the trusted public keys
 * @throws UpdateError `UPDATE_NO_BUNDLE`, `UPDATE_UNSIGNED`, `UPDATE_TAMPERED`
 */
export function readHead(bytes: Buffer, keys: readonly KeyObject[]): BundleHead | null {
  const begun = bytes.subarray(0, FORMAT.length + 1).toString("latin1");
  if (!`${FORMAT}\n`.startsWith(begun)) throw noBundle(begun);
  const ends = lineEnds(bytes);
  const [, signedEnd, end] = ends;
  if (signedEnd === undefined || end === undefined) {
    if (bytes.length >= MAX_HEAD_BYTES) throw tampered("its header is too long");
    return null;
  }
  const signed = bytes.subarray(0, signedEnd);
  validateSignature(signed, bytes.toString("latin1", signedEnd, end - 1), keys);
  return { facts: factsIn(signed.toString("utf8").split("\n")[1] ?? ""), length: end };
}

/** Creates the error for a bundle that does not match its signature. */
export function tampered(why: string): UpdateError {
  const { what, next } = CODES.UPDATE_TAMPERED;
  return new UpdateError("UPDATE_TAMPERED", { what, why, next });
}

/** Returns the offset after the line feed of each header line. */
function lineEnds(bytes: Buffer): readonly number[] {
  const ends: number[] = [];
  for (let at = 0; ends.length < LINES;) {
    const found = bytes.subarray(0, MAX_HEAD_BYTES).indexOf(LINE_FEED, at);
    if (found === -1) break;
    at = found + 1;
    ends.push(at);
  }
  return ends;
}

function validateSignature(signed: Buffer, line: string, keys: readonly KeyObject[]): void {
  const [, id, signature] = SIGNATURE.exec(line) ?? [];
  if (id === undefined || signature === undefined) throw unsigned("it has no signature", keys);
  const key = keys.find((trusted) => keyId(trusted) === id);
  if (key === undefined) throw unsigned(`it is signed with the key ${id}`, keys);
  if (!verify(null, signed, key, Buffer.from(signature, "base64")))
    throw tampered(`the signature from the key ${id} does not match its header`);
}

function factsIn(text: string): BundleFacts {
  const { package: name, version, architecture, size, sha256 } = parsed(text);
  if (
    isText(name, NAME) &&
    isText(version, VERSION) &&
    isText(architecture, NAME) &&
    isText(sha256, SHA256) &&
    Number.isSafeInteger(size) &&
    Number(size) > 0 &&
    Number(size) <= MAX_PACKAGE_BYTES
  )
    return { package: name, version, architecture, size: Number(size), sha256 };
  throw new UpdateError("UPDATE_NO_BUNDLE", {
    what: "the update's metadata is invalid",
    why: `the signed metadata is ${text}`,
    next: "report this to the publisher of the release",
  });
}

function parsed(text: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? { ...value } : {};
  } catch {
    return {};
  }
}

function isText(value: unknown, form: RegExp): value is string {
  return typeof value === "string" && form.test(value);
}

function noBundle(begun: string): UpdateError {
  const isPackage = begun.startsWith("!<arch>");
  const isLater = begun.startsWith("edso-update ");
  return new UpdateError("UPDATE_NO_BUNDLE", {
    what: "this is not an update file that edso can read",
    why: isLater
      ? "it has a newer format"
      : `it is ${isPackage ? "a Debian package, which has no signature of its own" : "a different kind of file"}`,
    next: isLater
      ? "update to an earlier release first"
      : `specify the file from the same release that ends in ${BUNDLE_SUFFIX}`,
  });
}

function unsigned(why: string, keys: readonly KeyObject[]): UpdateError {
  return new UpdateError("UPDATE_UNSIGNED", {
    what: CODES.UPDATE_UNSIGNED.what,
    why: `${why}; trusted keys: ${keys.map(keyId).join(" and ")}`,
    next: CODES.UPDATE_UNSIGNED.next,
  });
}
