/** The texts of the meters page in the user's language, and its explanations of refusals. */

import type { EnrolledMeter } from "../../core/membership/enrolment.ts";
import { t } from "../messages.ts";
import { explainedBy } from "../refusals.ts";
import { translated } from "../shared/translated.ts";
import { de } from "./texts/de.ts";
import { en } from "./texts/en.ts";

export const texts = translated({ en, de });
export const explained = explainedBy(texts.refusals);

/** Names what a meter measures. */
export function roleText({ role, fuel }: Pick<EnrolledMeter, "role" | "fuel">): string {
  return fuel === null ? texts.roles[role] : `${texts.roles[role]} (${t.meters.fuels[fuel]})`;
}
