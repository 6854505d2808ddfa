/** Searches an image's file systems for secrets, which must never be the same on two gateways. */
import { execFile } from "node:child_process";
import { open, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { readPartitions } from "./card.ts";

const run = promisify(execFile);
const PART_BYTES = 64 * 1024 * 1024;
/** Every file begins at a block boundary of the file system. */
const BLOCK_BYTES = 4_096;
/** The overlap is longer than any search text, so that no match is split between two reads. */
const OVERLAP_BYTES = BLOCK_BYTES;
const SHADOW = "/etc/shadow";
const MUST_BE_ABSENT = [
  "/var/lib/edso/keys",
  "/var/lib/edso/claim-code",
  "/etc/ssh/ssh_host_ed25519_key",
] as const;

/** The patterns with which secrets begin. */
const MARKS: readonly (readonly [what: string, mark: RegExp])[] = [
  // The pattern includes the start of the key itself, because programs that read keys contain the header line.
  ["a private key", /-----BEGIN (?:OPENSSH |RSA |EC |ENCRYPTED )?PRIVATE KEY-----\r?\n[A-Za-z0-9+/=]{40}/g],
  ["a token for a package registry", /_authToken=[A-Za-z0-9_-]{16}/g],
  ["a token for a code forge", /\bgh[pousr]_[A-Za-z0-9]{36}/g],
];

/** Describes each secret found in an image. Files are extracted to `directory`. */
export async function secretsIn(image: string, directory: string): Promise<readonly string[]> {
  return [...(await marksIn(image)), ...(await filesIn(image, directory))];
}

/** Returns the users in the text of /etc/shadow who could log in with a password. */
export function usersWithPassword(text: string): readonly string[] {
  return text
    .split("\n")
    .map((line) => line.split(":"))
    .filter(([user, password = "*"]) => user !== "" && !/^[!*]/.test(password))
    .map(([user = ""]) => user);
}

/**
 * Returns the kinds of secret that occur at the beginning of a file or within text. It skips keys that follow a zero
 * byte in the middle of a file, because cryptographic libraries embed published keys for their self-tests.
 *
 * @param bytes a part of an image that begins at a block boundary
 */
export function marksOf(bytes: Buffer): readonly string[] {
  const text = bytes.toString("latin1");
  const isInText = (at: number) => at % BLOCK_BYTES === 0 || bytes[at - 1] !== 0;
  return MARKS.filter(([, mark]) => [...text.matchAll(mark)].some(({ index }) => isInText(index))).map(
    ([what]) => what,
  );
}

async function marksIn(image: string): Promise<readonly string[]> {
  const file = await open(image);
  const found = new Set<string>();
  try {
    const part = Buffer.alloc(PART_BYTES);
    for (let at = 0; ; at += PART_BYTES - OVERLAP_BYTES) {
      const { bytesRead } = await file.read(part, 0, PART_BYTES, at);
      for (const what of marksOf(part.subarray(0, bytesRead))) found.add(`${what}, near byte ${at}`);
      if (bytesRead < PART_BYTES) return [...found];
    }
  } finally {
    await file.close();
  }
}

async function filesIn(image: string, directory: string): Promise<readonly string[]> {
  const [, root] = await readPartitions(image);
  if (root === undefined) throw new Error("the image has no root partition");
  const shadow = join(directory, "shadow");
  await debugfs(image, root.startBytes, `dump ${SHADOW} ${shadow}`);
  const { stdout } = await run("cat", [shadow]);
  await rm(shadow);
  const users = usersWithPassword(stdout).map((user) => `a password of ${user}`);
  const machineId = await debugfs(image, root.startBytes, "cat /etc/machine-id");
  const identity = /^[0-9a-f]{32}/.test(machineId) ? ["a machine-id"] : [];
  const files: string[] = [];
  for (const path of MUST_BE_ABSENT)
    if (/^Inode: /m.test(await debugfs(image, root.startBytes, `stat ${path}`))) files.push(path);
  return [...users, ...identity, ...files];
}

/** @source debugfs(8); `?offset=` as in ext2fs's unix_io */
async function debugfs(image: string, startBytes: number, request: string): Promise<string> {
  return (await run("debugfs", ["-R", request, `${image}?offset=${startBytes}`])).stdout;
}
