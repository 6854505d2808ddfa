/**
 * Handles the settings that Raspberry Pi Imager leaves on the boot partition. The image does not apply them,
 * and they hold a password hash and a Wi-Fi key that any PC could read.
 *
 * @source raspberrypi/rpi-imager, doc/os_customisation_formats.md and src/downloadthread.cpp
 */
import { existsSync, statSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { textIfAny } from "./durableFile.ts";
import { overwrite } from "./maskValue.ts";
import type { SettingResults } from "./settingResults.ts";

/** The files of Imager's formats: systemd, cloud-init (two files) and rpi-preseed. */
const FILES = ["firstrun.sh", "user-data", "network-config", "rpi-preseed.toml"];
/** Imager writes a few KiB. A much larger file is the user's own, and is left alone. */
const MAX_BYTES = 256 * 1024;
/** The note is a comment in all four formats. */
const NOTE = [
  "# The edso image does not use the settings of Raspberry Pi Imager. It has erased them from this file,",
  "# because they may include passwords. Enter your settings in edso.toml, and then delete this file.",
  "",
].join("\r\n");

/**
 * Erases Imager's settings and reports that they were not applied. The files stay, with a note in them, so
 * that every boot repeats the report until the installer has seen it and deleted them.
 *
 * @param folder the mount point of the boot partition
 */
export async function refuseImagerSettings(folder: string, work: SettingResults): Promise<void> {
  const found = FILES.filter((name) => isSmallFile(join(folder, name)));
  if (found.length === 0) return;
  const names = found.join(" and ");
  work.refusals.push({
    line: null,
    code: "CARD_NOT_APPLIED",
    what: "the settings from Raspberry Pi Imager were not applied",
    why: "this image reads only edso.toml, and erases Imager's settings because they may include passwords",
    next: `enter the name, Wi-Fi, SSH keys and time zone in edso.toml, and delete ${names}`,
  });
  for (const name of found)
    await work.guard(null, `${name} may still contain a password or a Wi-Fi key`, () => {
      eraseFile(join(folder, name), NOTE);
      return undefined;
    });
}

/**
 * Replaces a file's content with a note in ASCII. It overwrites the file in place first, because a replaced or shortened
 * file leaves its old blocks readable.
 */
export function eraseFile(path: string, note: string): void {
  const { size } = statSync(path);
  if (size === note.length && textIfAny(path) === note) return;

  overwrite(path, { offset: 0, bytes: Buffer.from(note.padEnd(size)) });
  truncateSync(path, note.length);
}

function isSmallFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile() && statSync(path).size <= MAX_BYTES;
}
