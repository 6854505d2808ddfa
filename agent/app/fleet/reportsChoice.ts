/**
 * Lets the household decide whether its installer gets health reports. The choice has a file of its own, so that it is
 * in a backup, and outlasts the loss of the password's file.
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { OWNER_DIRECTORY } from "../../config/stored/ownerFiles.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import { readAudit } from "../access/auditFiles.ts";
import type { OwnerAccess } from "../access/ownerAccess.ts";

const FILE_NAME = "reports";
export const REPORTS_CHOICE_PATH = `${OWNER_DIRECTORY}/${FILE_NAME}`;
const MAX_BYTES = 16;
const ON = "on\n";

/**
 * A damaged file turns the reports off. Without the file, they are on unless the audit log says otherwise, as it does
 * if the household removed its installer before there were any reports.
 */
export function allowsReports(dataDirectory: string): boolean {
  const path = join(dataDirectory, REPORTS_CHOICE_PATH);
  if (existsSync(path)) return new TextDecoder().decode(readSmallFile(path, MAX_BYTES) ?? undefined) === ON;

  const last = readAudit(dataDirectory).findLast(({ action }) => /^(reports|installer)-/.test(action));
  return last === undefined || last.action === "reports-allowed";
}

/** The agent reads the choice before each report. */
export async function allowReports({ files, audit }: OwnerAccess, isAllowed: boolean): Promise<void> {
  await files.writeText(FILE_NAME, isAllowed ? ON : "off\n");
  await audit({ action: isAllowed ? "reports-allowed" : "reports-ended" });
}
