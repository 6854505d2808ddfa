/** The files of the owner's folder that a backup has. The password, the keys and the sessions are not among them. */
import { NO_PROFILE_PATH } from "../../config/stored/ownerFiles.ts";
import { CERTIFICATE_PATHS } from "../access/certificates.ts";
import { REPORTS_CHOICE_PATH } from "../fleet/reportsChoice.ts";

export const OWNER_PATHS: readonly string[] = [...CERTIFICATE_PATHS, REPORTS_CHOICE_PATH, NO_PROFILE_PATH];
