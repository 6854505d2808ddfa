/**
 * Lets the household decide whether its installer gets health reports. The choice has a file of its own, so that it is
 * in a backup, and outlasts the loss of the password's file.
 */

import { join } from "node:path";
import { OWNER_DIRECTORY } from "../../config/stored/ownerFiles.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import { readAudit } from "../access/auditFiles.ts";
import type { OwnerAccess } from "../access/ownerAccess.ts";

const FILE_NAME = "reports";
export const REPORTS_CHOICE_PATH = `${OWNER_DIRECTORY}/${FILE_NAME}`;
const MAX_BYTES = 16;
const ON = "on\n";

/** Until the household has chosen, the reports are on, unless it removed its installer before there were any. */
export function allowsReports(dataDirectory: string): boolean {
  const stored = readSmallFile(join(dataDirectory, REPORTS_CHOICE_PATH), MAX_BYTES);
  if (stored !== null) return new TextDecoder().decode(stored) === ON;

  return !readAudit(dataDirectory).some(({ action }) => action.startsWith("installer-"));
}

/** The agent reads the choice before each report. */
export async function allowReports({ files, audit }: OwnerAccess, isAllowed: boolean): Promise<void> {
  await files.writeText(FILE_NAME, isAllowed ? ON : "off\n");
  await audit({ action: isAllowed ? "reports-allowed" : "reports-ended" });
}
