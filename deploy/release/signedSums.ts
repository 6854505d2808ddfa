/** SHA256SUMS of a release's files and its signature: what `sha256sum --check` and `openssl pkeyutl` read. */
import { createHash, type KeyObject, sign, verify } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DeployError } from "../deployError.ts";

const SUMS = "SHA256SUMS";
const SIGNATURE = "SHA256SUMS.sig";
const LINE = /^([0-9a-f]{64}) {2}([^/\s]+)$/;

/** @param folder with the files @param names of them */
export function writeSums(folder: string, names: readonly string[]): void {
  const lines = [...names].sort().map((name) => `${sha256(join(folder, name))}  ${name}\n`);
  writeFileSync(join(folder, SUMS), lines.join(""));
}

/** @param folder with the files @param names of them @param key private */
export function signSums(folder: string, names: readonly string[], key: KeyObject): void {
  writeSums(folder, names);
  signListed(folder, key);
}

/** @param folder with files and their sums @param key private @returns their names @throws DeployError `RELEASE_NOT_SIGNED` when one has changed */
export function signListed(folder: string, key: KeyObject): readonly string[] {
  const sums = readOf(folder, SUMS);
  const names = unchangedFiles(folder, sums);
  writeFileSync(join(folder, SIGNATURE), sign(null, sums, key));
  return names;
}

/**
 * @param folder with a release
 * @param key public
 * @returns names of its files, each as it was signed
 * @throws DeployError `RELEASE_NOT_SIGNED`
 */
export function verifySums(folder: string, key: KeyObject): readonly string[] {
  const [sums, signature] = [SUMS, SIGNATURE].map((name) => readOf(folder, name));
  if (sums === undefined || signature === undefined || !verify(null, sums, key, signature))
    throw notSigned(join(folder, SUMS), "this key did not sign it");
  return unchangedFiles(folder, sums);
}

function unchangedFiles(folder: string, sums: Buffer): readonly string[] {
  const lines = sums.toString().split("\n").slice(0, -1);
  if (lines.length === 0) throw notSigned(folder, `${SUMS} names no file`);
  return lines.map((line) => {
    const [, sum, name = ""] = LINE.exec(line) ?? [];
    readOf(folder, name);
    if (sum !== sha256(join(folder, name))) throw notSigned(join(folder, name), "it has another checksum");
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
  const next = "do not install or publish it; fetch the release anew, or build it again";
  return new DeployError("RELEASE_NOT_SIGNED", { what: `${path} is not what was signed`, why, next });
}
