/**
 * Writes and verifies a release's SHA256SUMS and its signature, in the formats that `sha256sum --check` and
 * `openssl pkeyutl` read.
 */
import { createHash, type KeyObject, sign, verify } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DeployError } from "../deployError.ts";

const SUMS = "SHA256SUMS";
const SIGNATURE = "SHA256SUMS.sig";
const LINE = /^([0-9a-f]{64}) {2}([^/\s]+)$/;

/** Writes SHA256SUMS for the named files in `folder`, and signs it with the private key. */
export function signSums(folder: string, names: readonly string[], key: KeyObject): void {
  const lines = [...names].sort().map((name) => `${sha256(join(folder, name))}  ${name}\n`);
  const sums = Buffer.from(lines.join(""));

  writeFileSync(join(folder, SUMS), sums);
  writeFileSync(join(folder, SIGNATURE), sign(null, sums, key));
}

/**
 * Verifies the signature of SHA256SUMS with the public key, checks each listed file, and returns the file
 * names.
 *
 * @throws DeployError `RELEASE_NOT_SIGNED`
 */
export function verifySums(folder: string, key: KeyObject): readonly string[] {
  const [sums, signature] = [SUMS, SIGNATURE].map((name) => readOf(folder, name));
  if (sums === undefined || signature === undefined || !verify(null, sums, key, signature))
    throw notSigned(join(folder, SUMS), "it was not signed with this key");
  return unchangedFiles(folder, sums);
}

function unchangedFiles(folder: string, sums: Buffer): readonly string[] {
  const lines = sums.toString().split("\n").slice(0, -1);
  if (lines.length === 0) throw notSigned(folder, `${SUMS} lists no files`);
  return lines.map((line) => {
    const [, sum, name = ""] = LINE.exec(line) ?? [];
    readOf(folder, name);
    if (sum !== sha256(join(folder, name)))
      throw notSigned(join(folder, name), "its checksum does not match");
    return name;
  });
}

function readOf(folder: string, name: string): Buffer {
  const path = join(folder, name);
  if (name === "" || !existsSync(path)) throw notSigned(path, "there is no such file");
  return readFileSync(path);
}

function sha256(path: string): string {
  return createHash("sha256").update(readFileSync(path)).digest("hex");
}

function notSigned(path: string, why: string): DeployError {
  const next = "do not install or publish it; download the release again, or rebuild it";
  return new DeployError("RELEASE_NOT_SIGNED", { what: `${path} failed signature verification`, why, next });
}
