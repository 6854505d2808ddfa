/**
 * Reads a passphrase from a file, from standard input or from a hidden prompt. A new passphrase is rejected
 * if it is weak.
 */

import { weaknessOf } from "../../../app/backup/passphraseText.ts";
import { AppError, usageError } from "../../../app/failures/appError.ts";
import { readInputFile } from "../../../files/inputFile.ts";
import { MAX_ANSWER_BYTES } from "../terminal/question.ts";
import type { Terminal } from "../terminal/terminal.ts";

export type PassphraseFlags = { readonly passphraseFile?: string };

/** The flag and help text of `--passphrase-file`. */
export const PASSPHRASE_OPTION = [
  "--passphrase-file <file>",
  "read the passphrase from the first line of this file (default: prompt, or standard input)",
] as const;

/** Reads the passphrase of an existing file. `of` names that file in the prompt. */
export async function givenPassphrase(
  flags: PassphraseFlags,
  terminal: Terminal,
  of = "the backup",
): Promise<string> {
  if (flags.passphraseFile !== undefined) return firstLineOf(flags.passphraseFile);
  return (await terminal.ask(`passphrase for ${of}: `, "hidden")).text;
}

/**
 * Reads the passphrase for a new file. A passphrase that is typed must be confirmed.
 *
 * @param name the gateway's name, which is public and so adds no strength to a passphrase
 * @param of names the file in the prompt
 * @throws AppError `BACKUP_PASSPHRASE_WEAK`, `BACKUP_PASSPHRASES_DIFFER`
 */
export async function newPassphrase(
  flags: PassphraseFlags,
  terminal: Terminal,
  name: string,
  of = "the backup",
): Promise<string> {
  if (flags.passphraseFile !== undefined) return strong(await firstLineOf(flags.passphraseFile), name);
  const { text, isTyped } = await terminal.ask(`new passphrase for ${of}: `, "hidden");
  strong(text, name);
  if (isTyped && (await terminal.ask("confirm passphrase: ", "hidden")).text !== text)
    throw new AppError("BACKUP_PASSPHRASES_DIFFER", {
      why: "the confirmation does not match the passphrase",
    });
  return text;
}

function strong(passphrase: string, name: string): string {
  const why = weaknessOf(passphrase, name);
  if (why !== null) throw new AppError("BACKUP_PASSPHRASE_WEAK", { why });
  return passphrase;
}

async function firstLineOf(path: string): Promise<string> {
  const bytes = await readInputFile(path, MAX_ANSWER_BYTES);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes).split(/\r?\n/, 1)[0] ?? "";
  } catch {
    throw usageError(`${path} is not UTF-8`, "save it as UTF-8");
  }
}
