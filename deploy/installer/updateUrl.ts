/** Decides which update URL a new package carries, and what the installer must do for gateways that have another. */

import { isExampleUrl, updateUrl } from "../bootPartition/values.ts";
import { usageError } from "../deployError.ts";
import type { BuildRecord } from "./installerFolder.ts";

/**
 * Returns the folder's record with the URL of `--url`, or with its earlier one if the option is absent.
 *
 * @throws DeployError `DEPLOY_USAGE`, also if release 0.4.0 has recorded an example as the folder's URL
 */
export function withUpdateUrl(record: BuildRecord, option: string | undefined, usage: string): BuildRecord {
  const text = option ?? record.updateUrl ?? "none";
  const read = updateUrl(text);
  if (!("value" in read)) {
    const problem = isExampleUrl(text)
      ? `the update URL ${text} is only an example; give --url the address of your own web server, or none`
      : "--url needs an http or https URL without spaces or quotes, or none";
    throw usageError(problem, usage);
  }

  const used = new Set([...(record.formerUrls ?? []), record.updateUrl]);
  const formerUrls = [...used].filter((url) => url !== null).filter((url) => url !== read.value);
  return { ...record, updateUrl: read.value, ...(formerUrls.length > 0 && { formerUrls }) };
}

/** Returns what the package carries. A folder that never had a URL leaves the gateways' own settings alone. */
export function carriedUrl({ updateUrl, formerUrls = [] }: BuildRecord): string | undefined {
  return updateUrl ?? (formerUrls.length > 0 ? "none" : undefined);
}

/** Returns how a signed update reaches the gateways, whose URL changes only when they install it. */
export function publishingAdvice({ updateUrl, formerUrls = [] }: BuildRecord): readonly string[] {
  const lines = [];
  if (updateUrl !== null)
    lines.push(`Or publish it at ${updateUrl}, which gateways with that URL check once a day.`);
  if (updateUrl !== null) lines.push("If that URL is new, a gateway gets it with the update.");
  else if (formerUrls.length > 0) lines.push("A gateway that installs it no longer checks for updates.");

  const earlier = formerUrls.filter((url) => url !== updateUrl && !isExampleUrl(url));
  if (earlier.length > 0)
    lines.push(`If gateways still check ${earlier.join(" or ")}, also publish it there.`);
  return lines;
}
