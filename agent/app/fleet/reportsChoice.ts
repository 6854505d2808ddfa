/** Lets the household decide whether its installer gets health reports. */

import type { OwnerFiles } from "../../config/stored/ownerFiles.ts";
import { readAudit } from "../access/auditFiles.ts";
import type { OwnerAccess } from "../access/ownerAccess.ts";

/** Until the household has chosen, the reports are on, unless it removed its installer before there were any. */
export async function allowsReports(files: OwnerFiles): Promise<boolean> {
  const hasRemovedInstaller = () =>
    readAudit(files.dataDirectory).some(({ action }) => action.startsWith("installer-"));
  return (await files.choices()).allowsReports ?? !hasRemovedInstaller();
}

/** The agent reads the choice before each report. */
export async function allowReports({ files, audit }: OwnerAccess, isAllowed: boolean): Promise<void> {
  await files.choose({ allowsReports: isAllowed });
  await audit({ action: isAllowed ? "reports-allowed" : "reports-ended" });
}
