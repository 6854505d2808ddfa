/**
 * Erases the installer's secrets from a prepared card's boot partition, which any PC can read, and takes a new
 * installer's SSH key from it. edso-wifi.service erases the Wi-Fi key there, once NetworkManager has it.
 *
 * @source docs/reference/access.md, "The installer's access"
 */

import { existsSync, mkdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { syncDirectory } from "../../agent/files/durableFile.ts";
import { readCardText, savedNames } from "../bootPartition/cardText.ts";
import { eraseFile } from "../bootPartition/eraseFile.ts";
import { textIfAny, writeWhole } from "../bootPartition/smallFiles.ts";
import { sshKeys } from "../bootPartition/values.ts";
import { loginTimes, SUPPORT_TIMER, storeLoginTimes } from "./loginTimes.ts";
import { controlUnit, setEnabled } from "./system.ts";

const BOOT = "boot/firmware";
/** @source canonical/cloud-init, tools/ds-identify and systemd/cloud-init.target (commit 04eacd06) */
const CLOUD_INIT_DISABLED = "etc/cloud/cloud-init.disabled";
const USER_DATA_NOTE = [
  "#cloud-config",
  "# edso has erased Imager's settings from this file, because they include the hash of a password.",
  "# The gateway no longer reads it. To add an SSH key, save the public key beside it as ssh-key.pub.",
  "",
].join("\r\n");
const NEW_KEY = "ssh-key.pub";
const NEW_KEY_RESULT = "ssh-key.txt";
/** Matches a line of an earlier result. Notepad can save a key under the result's name, or below such a line. */
const RESULT_LINE = /^(The|No) key from .*$/gm;
/** This holds more keys than {@link sshKeys} accepts. */
const MAX_KEY_FILE_BYTES = 65_536;
const EMPTY = "the file is empty";
const PUBLIC_MODE = 0o644;

/** Turns cloud-init off, and erases the settings that it has applied. `root` is the folder that stands for `/`. */
export async function retireCloudInit(root: string): Promise<void> {
  // If cloud-init ever took the card for a new one, it would create its default user and drop the network's settings.
  await writeWhole(join(root, CLOUD_INIT_DISABLED), "", PUBLIC_MODE);

  const userData = join(root, BOOT, "user-data");
  if (existsSync(userData)) eraseFile(userData, USER_DATA_NOTE);
}

/** Lets the keys in `ssh-key.pub` log in as root, and writes the result beside that file. */
export async function takeSshKey(root: string, nowMs: number): Promise<void> {
  const folder = join(root, BOOT);
  const results: string[] = [];
  for (const name of savedNames(folder, NEW_KEY)) {
    const keys = readKeys(join(folder, name));
    if (keys === EMPTY && name.toLowerCase() === NEW_KEY_RESULT) continue;

    if (typeof keys === "string") {
      results.push(`No key from ${name} was added, because ${keys}.\r\n`);
      continue;
    }
    await admit(root, keys, nowMs);
    results.push(`The key from ${name} was added. Log in with it as root.\r\n`);

    // If the file stayed, the next start would undo the household's removal of this key.
    rmSync(join(folder, name));
    await syncDirectory(folder);
  }

  if (results.length > 0) await writeWhole(join(folder, NEW_KEY_RESULT), results.join(""), PUBLIC_MODE);
}

async function admit(root: string, keys: readonly string[], nowMs: number): Promise<void> {
  await authorise(root, keys);

  // A household that has lost its password and its recovery code cannot open support in the browser.
  if (loginTimes(root, nowMs).kind !== "always") {
    await storeLoginTimes(root, "open", nowMs);
    controlUnit(root, "restart", SUPPORT_TIMER);
  }
}

/** Returns the keys, or why the file is refused. */
function readKeys(path: string): readonly string[] | string {
  const found = statSync(path);
  if (!found.isFile() || found.size > MAX_KEY_FILE_BYTES) return "it is not a file with a public key";

  const keys: string[] = [];
  for (const key of sshKeys(readCardText(readFileSync(path)).replace(RESULT_LINE, ""))) {
    if (!("value" in key)) return `${key.fault.why}; ${key.fault.next}`;
    keys.push(key.value);
  }
  return keys.length === 0 ? EMPTY : keys;
}

/** The key is root's, because a removed account has no password left for sudo. */
async function authorise(root: string, keys: readonly string[]): Promise<void> {
  const folder = join(root, "root/.ssh");
  const path = join(folder, "authorized_keys");
  const known = (textIfAny(path) ?? "").split("\n").filter((line) => line !== "");
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  await writeWhole(path, `${[...new Set([...known, ...keys])].join("\n")}\n`, 0o600);

  // Imager turns SSH on only if the installer has chosen it.
  setEnabled(root, "enable", "ssh.service");
  controlUnit(root, "start", "ssh.service");
}
