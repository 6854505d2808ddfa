/** Reads the result of applying edso.toml during this boot. */
import { join } from "node:path";
import { CARD_REPORT } from "../wifi/storedFiles.ts";
import { textIfAny } from "./durableFile.ts";
import type { Report } from "./firstBoot.ts";
import { isPreparedCard } from "./preparedCard.ts";
import type { Refusal } from "./refusal.ts";

/** The report for the current boot. It is under /run, so it is discarded at the next boot. */
export const REPORT = "run/edso-firstboot/report.json";

const UNFINISHED: Refusal = {
  line: null,
  code: "CARD_NOT_APPLIED",
  what: "edso.toml may not have been applied completely",
  why: "the step that applies it failed or ran out of time during this boot",
  next: "restart the gateway; if this happens again, see `journalctl -u edso-firstboot`",
};

/** Returns the report. The status is written after edso-firstboot has ended, so a missing report is a failure. */
export function earlierReport(root: string): Report {
  // On a prepared card, edso.toml holds only Wi-Fi settings.
  const text = textIfAny(join(root, REPORT)) ?? textIfAny(join(root, CARD_REPORT));
  if (text !== undefined) return JSON.parse(text);
  return { file: null, applied: [], refusals: isPreparedCard(root) ? [] : [UNFINISHED] };
}
