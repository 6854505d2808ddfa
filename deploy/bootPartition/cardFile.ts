/** Finds edso.toml on the boot partition, even if the PC that saved it has changed its name. */
import { closeSync, openSync, readSync } from "node:fs";
import { join } from "node:path";
import { MAX_CARD_BYTES } from "./cardSettings.ts";
import { readCardText, savedNames } from "./cardText.ts";
import { readEntries } from "./entries.ts";
import type { Refusal } from "./refusal.ts";

/** The settings file that is used, and the names of other files that also contain settings. */
export type CardFile = {
  readonly name: string;
  readonly text: string;
  readonly isTooLarge: boolean;
  readonly others: readonly string[];
};

/**
 * Returns the file that contains settings, preferring edso.toml. Returns undefined if there is no settings
 * file at all.
 *
 * @param folder the mount point of the boot partition
 */
export function findCardFile(folder: string): CardFile | undefined {
  const names = savedNames(folder, "edso.toml");
  const files = names.map((name) => ({ name, ...boundedText(join(folder, name)) }));
  const filled = files.filter(({ text }) => hasSettings(text));
  const [chosen = files[0], ...others] = filled;
  return chosen === undefined ? undefined : { ...chosen, others: others.map(({ name }) => name) };
}

/** Reports a settings file that is too large, and the other files that were ignored for it. */
export function faultsOfFile({ name, isTooLarge, others }: CardFile): readonly Refusal[] {
  const large: Refusal = {
    line: null,
    code: "CARD_TOO_LARGE",
    what: `${name} was ignored`,
    why: "it is larger than 64 KiB, which is too large for a settings file",
    next: "delete it, and fill in the empty file that the gateway writes at its next start",
  };
  const ignored = others.map(
    (other): Refusal => ({
      line: null,
      code: "CARD_DUPLICATE",
      what: `${other} was ignored`,
      why: `${name} also contains settings, and takes precedence`,
      next: "put all settings in one of the two files, and delete the other",
    }),
  );
  return [...(isTooLarge ? [large] : []), ...ignored];
}

function hasSettings(text: string): boolean {
  const { entries, refusals } = readEntries(text);
  return refusals.length > 0 || entries.some(({ value }) => value !== "" && String(value) !== "");
}

function boundedText(path: string): Pick<CardFile, "text" | "isTooLarge"> {
  const file = openSync(path, "r");
  try {
    const bytes = Buffer.alloc(MAX_CARD_BYTES + 1);
    const length = readSync(file, bytes, 0, bytes.length, 0);
    const isTooLarge = length > MAX_CARD_BYTES;
    return { text: readCardText(isTooLarge ? new Uint8Array() : bytes.subarray(0, length)), isTooLarge };
  } finally {
    closeSync(file);
  }
}
