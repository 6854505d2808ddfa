/** Opens the owner's files of the gateway that a command refers to. */

import { randomBytes } from "node:crypto";
import { statSync } from "node:fs";
import { type Audit, auditIn } from "../../../app/access/audit.ts";
import type { OwnerAccess } from "../../../app/access/ownerAccess.ts";
import { usageError } from "../../../app/failures/appError.ts";
import type { GatewayFlags } from "../../../config/settings/configPath.ts";
import { OwnerFiles } from "../../../config/stored/ownerFiles.ts";
import { DEVICE_NAME, DEVICE_NAME_FORM } from "../../../core/surplus/deviceNames.ts";
import type { BaseDependencies } from "../dependencies.ts";
import { errnoOf } from "../terminal/files.ts";
import { placesOf } from "./gatewayOption.ts";

/**
 * Returns the files with the owner's password and API keys.
 *
 * @param command the words after `edso`, for the message if another user must run it
 */
export function ownerAccessOf(
  flags: GatewayFlags,
  dependencies: BaseDependencies,
  command: string,
  dataDirectory = placesOf(flags, dependencies).dataDirectory,
): OwnerAccess {
  assertOwnDirectory(dataDirectory, command);
  return {
    files: new OwnerFiles(dataDirectory, randomBytes),
    audit: commandAudit(dataDirectory, dependencies),
  };
}

export function commandAudit(dataDirectory: string, { terminal, nowMs }: BaseDependencies): Audit {
  return auditIn(dataDirectory, {}, nowMs, (_, error) => {
    if (error !== null)
      terminal.error(`edso: warning: the audit log could not be written (${errnoOf(error)})\n`);
  });
}

/** Refuses to write files that the gateway's web UI could not read. */
export function assertOwnDirectory(dataDirectory: string, command: string): void {
  const uid = statSync(dataDirectory, { throwIfNoEntry: false })?.uid;
  if (uid !== undefined && uid !== process.getuid?.())
    throw usageError(
      `${dataDirectory} belongs to another user, whose web UI could not read the files that this command writes`,
      `run the command as that user: sudo -u edso edso ${command} …`,
    );
}

/** Checks the value of `--device`, and returns it unchanged. */
export function deviceOption(text: string): string {
  if (DEVICE_NAME.test(text)) return text;
  throw usageError(`invalid --device ${JSON.stringify(text)}`, `use ${DEVICE_NAME_FORM}`);
}
