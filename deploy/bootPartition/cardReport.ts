/** The result of applying the boot partition's Wi-Fi settings during this boot. */
import { join } from "node:path";
import { CARD_REPORT } from "../wifi/storedFiles.ts";
import type { Refusal } from "./refusal.ts";
import type { Applied } from "./settingResults.ts";
import { textIfAny } from "./smallFiles.ts";

/** The mount point of the boot partition, relative to the root of the file system. */
export const BOOT = "boot/firmware";

export type Report = { readonly applied: readonly Applied[]; readonly refusals: readonly Refusal[] };

/** Returns the report, which is empty until the settings have been read. */
export function readCardReport(root: string): Report {
  const text = textIfAny(join(root, CARD_REPORT));
  return text === undefined ? { applied: [], refusals: [] } : JSON.parse(text);
}
