/** The texts of the administration area in the user's language, and those that depend on a home's state. */

import type { Home } from "../../app/admin/homes.ts";
import { admissionText, momentText } from "../admissionText.ts";
import { t } from "../messages.ts";
import { explainedBy } from "../refusals.ts";
import { translated } from "../shared/translated.ts";
import { de } from "./texts/de.ts";
import { en } from "./texts/en.ts";

export const texts = translated({ en, de });
export const explained = explainedBy(texts.refusals);

/** Describes the state of a home in one line. */
export function stateText({ state, at, code }: Home): string {
  if (state === "invited") return t.invite.until(momentText(at ?? ""));
  if (state !== "accepted" && state !== "voting" && state !== "failed")
    return texts.states[state](at && momentText(at));
  const { title, reason } = admissionText(t.admission, { state, at, code });
  return reason === "" ? title : `${title}. ${reason}`;
}
