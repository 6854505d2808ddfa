/**
 * Loads the keys for a statement of the Regulator or the supplier. Neither can submit a transaction, so the
 * GridAdmin forwards the statement: in the same command, or later from the file that `--out` names.
 */

import type { Command } from "commander";
import type { Signing } from "../../app/admin/signingStreet.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { Identity } from "../../ports/signer.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { hasOneKey } from "../shared/options/authority.ts";
import { adminKeyPlace, loadAdminKey, withAdminKey } from "./adminKey.ts";
import { withSubmitOptions } from "./confirmAndSubmit.ts";
import { type AdminFlags, type AdminSigning, withAdmin } from "./signing.ts";

/** Options of a command that signs a statement for the GridAdmin to forward. */
export type ForwardingFlags = AdminFlags & { readonly keys?: string };

/** The help text of `--keys` for the Regulator. */
export const REGULATOR_KEYS_HELP =
  "directory with the Regulator's keys (default: the GridAdmin's key, if it has both roles)";

/** Adds `--keys` with the given help text, and the options that the GridAdmin needs to forward the statement. */
export function withForwarding(command: Command, keys: string): Command {
  return withSubmitOptions(withAdminKey(command.option("--keys <dir>", keys)));
}

/**
 * Loads the GridAdmin's keys to forward a statement. If one key has both roles, the Regulator's `--keys` are
 * enough.
 *
 * @throws AppError `CLI_USAGE`, and the errors of {@link withAdmin}
 */
export function forwarderOf(
  signing: Signing,
  flags: ForwardingFlags,
  party: "Regulator" | "supplier" | "successor",
  dependencies: CliDependencies,
): Promise<AdminSigning> {
  if (adminKeyPlace(flags, signing.gateway?.dataDirectory ?? null) !== null)
    return withAdmin(signing, flags, dependencies);
  if (party === "Regulator" && flags.keys !== undefined && hasOneKey(signing.charter))
    return withAdmin(signing, { ...flags, adminKeys: flags.keys }, dependencies);
  throw usageError(
    "the GridAdmin's signature is needed to submit this, and the GridAdmin's key was not given",
    "add --admin-key FILE or --admin-keys DIR; or add --out FILE, and send that file to the GridAdmin",
  );
}

/**
 * Loads the keys in `--keys`, for a party that has no default.
 *
 * @throws AppError `CLI_USAGE`
 */
export async function ownKeysOf(
  { keys }: ForwardingFlags,
  party: "Regulator" | "supplier",
  dependencies: CliDependencies,
): Promise<{ readonly identity: Identity; readonly place: string }> {
  if (keys !== undefined) return { identity: await dependencies.loadIdentity(keys), place: keys };
  throw usageError(`the ${party}'s keys were not given`, "add --keys DIR");
}

/** Loads the keys with which the Regulator signs a file: those in `--keys`, or else a given GridAdmin's key. */
export function regulatorKeysOf(
  flags: ForwardingFlags,
  dependencies: CliDependencies,
): Promise<{ readonly identity: Identity; readonly place: string }> {
  return flags.keys === undefined && adminKeyPlace(flags, null) !== null
    ? loadAdminKey(flags, null, dependencies)
    : ownKeysOf(flags, "Regulator", dependencies);
}
