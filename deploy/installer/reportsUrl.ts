/** Decides to which address the gateways of a new package send their health reports. */

import { isExampleUrl } from "../bootPartition/values.ts";
import { usageError } from "../deployError.ts";
import type { BuildRecord } from "./installerFolder.ts";

/**
 * Returns the folder's record with the address of `--reports`, or unchanged if the option is absent.
 *
 * @throws DeployError `DEPLOY_USAGE`, which never repeats the address, because that holds the password
 */
export function withReportsUrl(record: BuildRecord, option: string | undefined, usage: string): BuildRecord {
  if (option === undefined) return record;

  const { reportsUrl, ...others } = record;
  if (option.toLowerCase() === "none") return others;

  const problem = problemOf(option);
  if (problem !== null) throw usageError(`--reports ${problem}`, usage);
  return { ...others, reportsUrl: new URL(option).href };
}

/** Returns the folder's address without its login, for display. */
export function shownReportsUrl({ reportsUrl }: BuildRecord): string {
  const url = URL.parse(reportsUrl ?? "");
  return url === null ? "none" : `${url.origin}${url.pathname}`;
}

function problemOf(text: string): string | null {
  const url = URL.parse(text);
  if (!/^https:\/\/\S+$/i.test(text)) return "needs an https address without spaces, or none";

  // A `/`, `?` or `#` in the password would make its beginning the host.
  if (url === null || /^https:\/\/[^@]*[/?#].*@|%(?![0-7][0-9a-f])/i.test(text))
    return "needs the form https://USER:PASSWORD@HOST/PATH; write a / ? # or % in the password as %2F %3F %23 or %25";

  if (isExampleUrl(text)) return "has only an example; give the address of your own server, or none";
  if (url.username !== "" && url.password === "") return "has a user without a password";
  return url.pathname === "/" ? "needs the path that receives remote writes, such as /api/v1/write" : null;
}
