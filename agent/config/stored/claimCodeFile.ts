/** Stores a gateway's setup code in the file `claim-code` in its data directory. */
import { existsSync } from "node:fs";
import { lchown, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import {
  readShortCode,
  type ShortCode,
  shortCodeOf,
  showShortCode,
} from "../../core/membership/shortCode.ts";
import { createDurably, removeDurably, replaceDurably } from "../../files/durableFile.ts";

/** The file has one line, which holds the code as it is displayed. */
export const CLAIM_CODE_FILE_NAME = "claim-code";
/** A prepared card's first start stores the label's code here too. The file goes when that code is replaced. */
export const LABEL_CODE_FILE_NAME = "claim-code.label";
const GENESIS_FILE = "genesis.cbor";

/**
 * Returns the gateway's setup code, creating it if necessary. Concurrent callers get the same code.
 *
 * @param draw returns 5 random bytes; called only if there is no valid code
 */
export async function ownClaimCode(dataDirectory: string, draw: () => Uint8Array): Promise<ShortCode> {
  const path = join(dataDirectory, CLAIM_CODE_FILE_NAME);
  const known = await storedClaimCode(dataDirectory);
  if (known !== null)
    return (await hasLabelEnded(dataDirectory, known)) ? renewClaimCode(dataDirectory, draw()) : known;

  const drawn = shortCodeOf(draw());
  if (!(await createDurably(path, lineOf(drawn)))) {
    const made = await storedClaimCode(dataDirectory);
    if (made !== null) return made;
    await replaceDurably(path, lineOf(drawn));
  }
  const owner = await ownerFor(dataDirectory);
  if (owner !== null) await lchown(path, owner.uid, owner.gid);
  return drawn;
}

/** Replaces a used code with a new one that is derived from 5 `random` bytes. */
export async function renewClaimCode(dataDirectory: string, random: Uint8Array): Promise<ShortCode> {
  const code = shortCodeOf(random);
  const owner = await ownerFor(dataDirectory);
  await replaceDurably(join(dataDirectory, CLAIM_CODE_FILE_NAME), lineOf(code), owner ? { owner } : {});

  const label = join(dataDirectory, LABEL_CODE_FILE_NAME);
  if (existsSync(label)) await removeDurably(label);
  return code;
}

/** Returns the stored code, or null if the file is missing or does not contain a valid code. */
export async function storedClaimCode(
  directory: string,
  name = CLAIM_CODE_FILE_NAME,
): Promise<ShortCode | null> {
  const path = join(directory, name);
  const text = await readFile(path, "latin1").catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return "";
    throw error;
  });
  return readShortCode(text);
}

/**
 * A label's code is never valid in a street. It is still stored there after a power cut during the joining, after
 * somebody has copied a genesis by hand, and on a gateway that an earlier release has restored.
 */
async function hasLabelEnded(dataDirectory: string, code: ShortCode): Promise<boolean> {
  const isLabels = code === (await storedClaimCode(dataDirectory, LABEL_CODE_FILE_NAME));
  return isLabels && existsSync(join(dataDirectory, GENESIS_FILE));
}

/** Returns the user to whom root must give the file, so that the web UI can read it. */
async function ownerFor(dataDirectory: string): Promise<Readonly<Record<"uid" | "gid", number>> | null> {
  return process.geteuid?.() === 0 ? stat(dataDirectory) : null;
}

function lineOf(code: ShortCode): string {
  return `${showShortCode(code)}\n`;
}
