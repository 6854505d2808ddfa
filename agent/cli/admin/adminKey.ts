/** Loads the GridAdmin's key from a directory, from an encrypted key file, or from a site's data directory. */
import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { type Command, Option } from "commander";
import { MAX_SEALED_BYTES } from "../../app/backup/sealedFile.ts";
import { usageError } from "../../app/failures/appError.ts";
import { SITE_ADMIN_KEYS } from "../../config/stored/siteFiles.ts";
import { readInputFile } from "../../files/inputFile.ts";
import type { Identity } from "../../ports/signer.ts";
import type { BaseDependencies, CliDependencies } from "../shared/dependencies.ts";
import { givenPassphrase, PASSPHRASE_OPTION, type PassphraseFlags } from "../shared/options/passphrase.ts";

/** Options that {@link withAdminKey} adds. */
export type AdminKeyFlags = PassphraseFlags & { readonly adminKeys?: string; readonly adminKey?: string };

/** Adds the options that say where the key is. `whose` names the key in the help. */
export function withAdminKey(command: Command, whose = "the GridAdmin's"): Command {
  return withKeyOptions(command, whose, " (default: those in a site's data directory)");
}

/** Adds the same options to a command that has no default for the key. */
export function withGivenAdminKey(command: Command): Command {
  return withKeyOptions(command, "the GridAdmin's", "");
}

/** Returns the key file or directory to use, or null if none was given and the data directory has none. */
export function adminKeyPlace(flags: AdminKeyFlags, dataDirectory: string | null): string | null {
  const given = flags.adminKey ?? flags.adminKeys;
  if (given !== undefined) return given;
  if (dataDirectory === null || flags.passphraseFile !== undefined) return null;
  const ofSite = join(dataDirectory, SITE_ADMIN_KEYS);
  return existsSync(ofSite) ? ofSite : null;
}

/**
 * Loads the key, and returns it with the place that it came from. A key file is decrypted in memory only.
 *
 * @throws AppError `CLI_USAGE`, `ADMIN_KEY_…`, and any error from reading the key
 */
export async function loadAdminKey(
  flags: AdminKeyFlags,
  dataDirectory: string | null,
  dependencies: CliDependencies,
): Promise<{ readonly identity: Identity; readonly place: string }> {
  const place = adminKeyPlace(flags, dataDirectory);
  if (place === null) throw keyMissing();
  if (flags.adminKey === undefined) return { identity: await dependencies.loadIdentity(place), place };
  const { sealed, passphrase } = await encryptedAdminKey(flags, dependencies);
  return { identity: await dependencies.openAdminKey(sealed, passphrase), place };
}

/**
 * Returns the key as an encrypted file with its passphrase, which is the form that the operations shared with the
 * web UI take. The keys of a directory are encrypted in memory.
 */
export async function encryptedAdminKey(
  flags: AdminKeyFlags,
  dependencies: BaseDependencies,
): Promise<{ readonly sealed: Uint8Array; readonly passphrase: string }> {
  if (flags.adminKeys !== undefined) {
    const passphrase = randomUUID();
    return { sealed: await dependencies.sealAdminKeys(flags.adminKeys, passphrase), passphrase };
  }
  if (flags.adminKey === undefined) throw keyMissing();
  const sealed = await readInputFile(flags.adminKey, MAX_SEALED_BYTES);
  return { sealed, passphrase: await givenPassphrase(flags, dependencies.terminal, "the GridAdmin's key") };
}

function withKeyOptions(command: Command, whose: string, defaultText: string): Command {
  return command
    .option("--admin-key <file>", `${whose} encrypted key file`)
    .option(...PASSPHRASE_OPTION)
    .addOption(
      new Option("--admin-keys <dir>", `directory with ${whose} keys${defaultText}`).conflicts([
        "adminKey",
        "passphraseFile",
      ]),
    );
}

function keyMissing(): Error {
  return usageError("the GridAdmin's key was not given", "add --admin-key FILE or --admin-keys DIR");
}

export function adminKeysOf({ adminKeys }: { readonly adminKeys?: string }, dataDirectory: string): string {
  return adminKeys ?? join(dataDirectory, SITE_ADMIN_KEYS);
}

/** Loads the GridAdmin's key of a site. If the default directory is missing, the error names it. */
export function loadSiteAdminKey(flags: AdminKeyFlags, dataDirectory: string, dependencies: CliDependencies) {
  const usesFile = (flags.adminKey ?? flags.passphraseFile) !== undefined;
  return loadAdminKey(
    usesFile ? flags : { adminKeys: adminKeysOf(flags, dataDirectory) },
    null,
    dependencies,
  );
}
