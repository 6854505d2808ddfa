/** Finds the address for health reports, which `npm run package` puts into an installer's package. */
import { join } from "node:path";
import { textOf } from "./updateReport.ts";

export const REPORTS_URL_FILE = "usr/lib/edso/reports-url";

/** Returns null if the package has no address. `root` is the folder that stands for `/`. */
export async function reportsUrl(root = "/"): Promise<URL | null> {
  return URL.parse(await textOf(join(root, REPORTS_URL_FILE)));
}
