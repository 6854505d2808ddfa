/** Finds the address for health reports, which `npm run package` puts into an installer's package. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { REMOVED_KEYS } from "./updateKeyFiles.ts";
import { textOf } from "./updateReport.ts";

export const REPORTS_URL_FILE = "usr/lib/edso/reports-url";

/** Returns null if the package has no address. `root` is the folder that stands for `/`. */
export async function reportsUrl(root = "/"): Promise<URL | null> {
  // An installer whose keys were removed gets no reports from the gateway's next household either.
  if (existsSync(join(root, REMOVED_KEYS))) return null;

  return URL.parse(await textOf(join(root, REPORTS_URL_FILE)));
}
