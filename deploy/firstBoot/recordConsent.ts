/**
 * The `[records]` section of edso.toml, with which a household accepts a street's terms for load profiles in advance.
 *
 * @source docs/reference/protocol/records.md, "Terms at setup"
 */
import { join } from "node:path";
import { keepRecordConsent } from "../../agent/config/stored/recordConsentFiles.ts";
import { RECORD_DAYS } from "../../agent/core/membership/recordTerms.ts";
import { asUser, type Owner } from "./asUser.ts";
import type { Placed } from "./cardSettings.ts";
import { STATE } from "./household.ts";
import type { SettingResults } from "./settingResults.ts";

/** Stores the consent. Its value is the most days of inquiry that are accepted, or null for no consent. */
export async function applyRecordConsent(
  root: string,
  owner: Owner,
  wanted: Placed<number | null> | null,
  work: SettingResults,
): Promise<void> {
  await work.try(wanted, consentText(wanted?.value ?? null), async (inquiryDays) => {
    const consent = inquiryDays === null ? null : { inquiryDays, regulatorKey: null };
    await asUser(owner, () => keepRecordConsent(join(root, STATE), consent));
    return undefined;
  });
}

function consentText(inquiryDays: number | null): string {
  if (inquiryDays === null) return "load profiles: not accepted in advance";
  const regulator =
    inquiryDays === 0 ? "no right of inquiry" : `a right of inquiry of up to ${inquiryDays} days`;
  return `load profiles: accepted for ${RECORD_DAYS} days, with ${regulator}`;
}
