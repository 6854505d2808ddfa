/**
 * Stores the three secret keys of a gateway, one per file: ledger (P-256), transport (Ed25519) and records
 * (X25519).
 *
 * A file holds 64 lower-case hexadecimal digits and a newline, belongs to the agent's user and has mode 0600.
 * Any other file is refused and never repaired, because a key that another user could read may be
 * compromised.
 */
import { createPrivateKey, createPublicKey, randomBytes } from "node:crypto";
import { constants } from "node:fs";
import { type FileHandle, mkdir, open, stat, unlink } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { equalBytes, fromHex, toHex } from "../../core/bytes.ts";
import { isSecretKey } from "../../core/signature.ts";
import { syncDirectories } from "../../files/durableFile.ts";
import { SignerError } from "./signerError.ts";

const SECRET_BYTES = 32;
/**
 * The DER encoding of a PKCS #8 X25519 private key, up to the secret.
 *
 * @source RFC 8410, section 10.3
 */
const X25519_PREFIX = fromHex("302e020100300506032b656e04220420");
const FILE_MODE = 0o600;
const DIRECTORY_MODE = 0o700;
const GROUP_AND_OTHER = 0o077;
const WRITE_BY_GROUP_OR_OTHER = 0o022;
/** Opens a file without following a symbolic link, and without blocking on a named pipe. */
const READ_FLAGS = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;
const CREATE_FLAGS = constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL | constants.O_NOFOLLOW;
const SECRET_LINE = /^[0-9a-f]{64}\n?$/;

/** The file of each key. The ledger key is written last, so its presence means that the set is complete. */
const FILE_NAMES = { transport: "transport.key", records: "records.key", ledger: "ledger.key" } as const;

type KeyName = keyof typeof FILE_NAMES;
const KEY_NAMES: readonly KeyName[] = ["transport", "records", "ledger"];

/** The files without which a gateway cannot start. */
export const KEY_FILES: readonly string[] = Object.values(FILE_NAMES);

/** The secret keys of one gateway. Each has 32 bytes, and all are different. */
export type GatewayKeys = {
  /** The P-256 secret key, in [1, n). It signs readings, votes and transactions. */
  readonly ledger: Uint8Array;
  /** The Ed25519 seed, which is this gateway's identity on the network. */
  readonly transport: Uint8Array;
  /** The X25519 secret key. Data that is shared with this household is encrypted for this key. */
  readonly records: Uint8Array;
};

/**
 * Durably stores the keys of a new gateway, and returns them.
 *
 * @param directory created with mode 0700 if it does not exist
 * @param keys by default, new keys are generated
 * @throws SignerError `KEY_FILE_EXISTS` if any of the files exists, `KEY_FILE_MODE`, `KEY_FILE_IO`
 */
export async function createKeys(
  directory: string,
  keys: GatewayKeys = generateKeys(),
): Promise<GatewayKeys> {
  const root = resolve(directory);
  const createdFrom = await mkdir(root, { recursive: true, mode: DIRECTORY_MODE }).catch((cause) => {
    throw ioError(root, cause);
  });
  await refuseForeignDirectory(root, ownUid());

  // A part of the keys would block the next attempt, so a failure removes what this call has written.
  const written: string[] = [];
  try {
    for (const name of KEY_NAMES) {
      const path = join(root, FILE_NAMES[name]);
      const file = await openNew(path);
      written.push(path);
      await writeSecret(file, path, keys[name]);
    }
    await syncDirectories(root, createdFrom === undefined ? root : dirname(createdFrom)).catch((cause) => {
      throw ioError(root, cause);
    });
  } catch (error) {
    await Promise.all(written.map((path) => unlink(path).catch(() => {})));
    throw error;
  }

  return keys;
}

/**
 * Returns the 32-byte public key for the X25519 secret key of {@link GatewayKeys}. Others encrypt data for
 * this key.
 */
export function recordsPublicKey(secret: Uint8Array): Uint8Array {
  const der = Buffer.concat([X25519_PREFIX, secret]);
  const publicKey = createPublicKey(createPrivateKey({ key: der, format: "der", type: "pkcs8" }));
  return Uint8Array.from(publicKey.export({ format: "der", type: "spki" }).subarray(-SECRET_BYTES));
}

/**
 * Reads the keys that {@link createKeys} stored in `directory`.
 *
 * @param ownerUid the user who must own the directory and its files; by default, the user of this process
 * @throws SignerError `KEY_FILE_MISSING`, `KEY_FILE_MODE`, `KEY_FILE_MALFORMED`, `KEY_FILE_IO`
 */
export async function loadKeys(directory: string, ownerUid: number = ownUid()): Promise<GatewayKeys> {
  const root = resolve(directory);
  await refuseForeignDirectory(root, ownerUid);
  const keys = {
    ledger: await readSecret(join(root, FILE_NAMES.ledger), ownerUid),
    transport: await readSecret(join(root, FILE_NAMES.transport), ownerUid),
    records: await readSecret(join(root, FILE_NAMES.records), ownerUid),
  };
  if (!isSecretKey(keys.ledger))
    throw malformed(join(root, FILE_NAMES.ledger), "not in the range [1, n) of P-256");
  if (!areDistinct(keys)) throw malformed(root, "two files hold the same secret");
  return keys;
}

/** Generates new keys without storing them. */
export function generateKeys(): GatewayKeys {
  let ledger = randomBytes(SECRET_BYTES);
  while (!isSecretKey(ledger)) ledger = randomBytes(SECRET_BYTES);
  return {
    ledger: Uint8Array.from(ledger),
    transport: Uint8Array.from(randomBytes(SECRET_BYTES)),
    records: Uint8Array.from(randomBytes(SECRET_BYTES)),
  };
}

function areDistinct(keys: GatewayKeys): boolean {
  return (
    !equalBytes(keys.ledger, keys.transport) &&
    !equalBytes(keys.ledger, keys.records) &&
    !equalBytes(keys.transport, keys.records)
  );
}

async function openNew(path: string): Promise<FileHandle> {
  try {
    return await open(path, CREATE_FLAGS, FILE_MODE);
  } catch (cause) {
    if (errnoOf(cause) !== "EEXIST") throw ioError(path, cause);
    const fix =
      "keep this file, because a gateway's keys are permanent; only if the same folder has no ledger.key was " +
      "`edso init` interrupted, and you can then remove the leftover files and run it again";
    throw new SignerError("KEY_FILE_EXISTS", { path, fix }, cause);
  }
}

async function writeSecret(file: FileHandle, path: string, secret: Uint8Array): Promise<void> {
  try {
    await file.chmod(FILE_MODE);
    await file.writeFile(`${toHex(secret)}\n`);
    await file.sync();
  } catch (cause) {
    throw ioError(path, cause);
  } finally {
    await file.close();
  }
}

async function refuseForeignDirectory(path: string, ownerUid: number): Promise<void> {
  const found = await stat(path).catch((cause) => {
    throw errnoOf(cause) === "ENOENT" ? missing(path, cause) : ioError(path, cause);
  });
  if (!found.isDirectory()) throw malformed(path, "not a directory");
  if (found.uid !== ownerUid) throw wrongOwner(path, found.uid, ownerUid);
  if ((found.mode & WRITE_BY_GROUP_OR_OTHER) !== 0) throw wrongMode(path, found.mode, DIRECTORY_MODE);
}

async function readSecret(path: string, ownerUid: number): Promise<Uint8Array> {
  const file = await openExisting(path);
  // The checks use the open file, so that it cannot be exchanged between the check and the read.
  try {
    const found = await file.stat();
    if (!found.isFile()) throw malformed(path, "not a regular file");
    if (found.uid !== ownerUid) throw wrongOwner(path, found.uid, ownerUid);
    if ((found.mode & GROUP_AND_OTHER) !== 0) throw wrongMode(path, found.mode, FILE_MODE);

    const longest = 2 * SECRET_BYTES + 1;
    if (found.size > longest) throw malformed(path, `${found.size} bytes long, not ${longest}`);
    const line = await file.readFile("latin1");
    if (!SECRET_LINE.test(line)) throw malformed(path, "not 64 lower-case hexadecimal digits and a newline");
    return fromHex(line.trimEnd());
  } catch (error) {
    throw error instanceof SignerError ? error : ioError(path, error);
  } finally {
    await file.close();
  }
}

async function openExisting(path: string): Promise<FileHandle> {
  try {
    return await open(path, READ_FLAGS);
  } catch (cause) {
    const code = errnoOf(cause);
    if (code === "ENOENT") throw missing(path, cause);
    if (code === "ELOOP") throw malformed(path, "a symbolic link");
    throw ioError(path, cause);
  }
}

function missing(path: string, cause: unknown): SignerError {
  const fix =
    "check the path; for a gateway, run `edso init` or restore its backup; for the GridAdmin, run `edso admin unseal`";
  return new SignerError("KEY_FILE_MISSING", { path, fix }, cause);
}

function malformed(path: string, reason: string): SignerError {
  const fix = "restore the file from this gateway's backup";
  return new SignerError("KEY_FILE_MALFORMED", { path, reason, fix });
}

function wrongMode(path: string, mode: number, wanted: number): SignerError {
  const octal = (bits: number) => (bits & 0o7777).toString(8).padStart(4, "0");
  const fix = `run chmod ${octal(wanted)} ${path}, and replace this gateway's keys if someone else may have read them`;
  return new SignerError("KEY_FILE_MODE", { path, mode: octal(mode), fix });
}

function wrongOwner(path: string, uid: number, wantedUid: number): SignerError {
  // Giving the keys to root would lock the service out of them.
  const other =
    wantedUid === 0 ? "for example with `sudo -u edso edso …`" : `or run chown ${wantedUid} ${path}`;
  const fix = `run edso as the user with uid ${uid}, ${other}`;
  return new SignerError("KEY_FILE_MODE", { path, ownerUid: uid, wantedUid, fix });
}

function ioError(path: string, cause: unknown): SignerError {
  const fix = "check that the user running edso can access this path and that the disk has free space";
  return new SignerError("KEY_FILE_IO", { path, errno: errnoOf(cause) ?? null, fix }, cause);
}

function errnoOf(cause: unknown): string | undefined {
  return cause instanceof Error && "code" in cause ? String(cause.code) : undefined;
}

function ownUid(): number {
  return process.geteuid?.() ?? 0;
}
