/**
 * Turns a folder of Debian packages into a signed APT repository. The repository is flat, so that any place
 * that serves the files of one folder can host it.
 *
 * @source wiki.debian.org/DebianRepository/Format, "Flat Repository Format"
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { DeployError } from "../deployError.ts";
import { runTool } from "../runTool.ts";
import type { ArchiveKey } from "./archiveKey.ts";

/** The public key that a gateway names under `Signed-By`. */
export const KEYRING = "edso-archive-keyring.gpg";

/**
 * Writes and signs the index of every package in `folder`, and returns the names of the new files.
 *
 * @param epochSeconds the date of the index; apt ignores an index that is older than the one it has
 * @throws DeployError `DEPLOY_FILE`, `DEPLOY_TOOL`
 */
export async function writeRepository(
  folder: string,
  key: ArchiveKey,
  epochSeconds: number,
): Promise<readonly string[]> {
  const names = readdirSync(folder)
    .filter((name) => name.endsWith(".deb"))
    .sort();
  if (names.length === 0) {
    const next = "build the packages into that folder first";
    throw new DeployError("DEPLOY_FILE", {
      what: `${folder} has no .deb file`,
      why: "a repository needs a package",
      next,
    });
  }
  const packages = (await Promise.all(names.map((name) => entryOf(folder, name)))).join("\n");
  const indexes = { Packages: Buffer.from(packages), "Packages.gz": gzipSync(packages, { level: 9 }) };
  const architectures = new Set(packages.match(/(?<=^Architecture: )\S+/gm));
  const release = [
    "Origin: edso",
    "Label: edso",
    `Date: ${new Date(epochSeconds * 1000).toUTCString().replace("GMT", "UTC")}`,
    `Architectures: ${[...architectures].join(" ")}`,
    "SHA256:",
    ...Object.entries(indexes).map(([name, bytes]) => ` ${sha256(bytes)} ${bytes.length} ${name}`),
    "",
  ].join("\n");
  const files = { ...indexes, [KEYRING]: key.keyring, InRelease: await key.clearSign(release) };
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(folder, name), bytes);
  return Object.keys(files);
}

async function entryOf(folder: string, name: string): Promise<string> {
  const control = await runTool("dpkg-deb", ["--field", join(folder, name)]);
  const bytes = readFileSync(join(folder, name));
  return `${control}Filename: ${name}\nSize: ${bytes.length}\nSHA256: ${sha256(bytes)}\n`;
}

function sha256(bytes: Buffer): string {
  return createHash("sha256").update(bytes).digest("hex");
}
