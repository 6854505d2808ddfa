/** The texts for backups, restores and the spare admin key in the user's language. */

import type { Answer } from "../gateway.ts";
import { explainedBy, faultOf, type GatewayFault, refusalText } from "../refusals.ts";
import { dateText } from "../shared/format.ts";
import { translated } from "../shared/translated.ts";
import { de } from "./texts/de.ts";
import { en } from "./texts/en.ts";

export const texts = translated({ en, de });
export const inOwnWords = explainedBy(texts.refusals);
export const timeText = dateText({ dateStyle: "long", timeStyle: "short" });

export function codeText(code: string): string {
  return texts.refusals[code] ?? refusalText({ code, detail: {} });
}

/** Returns why a request failed, or null if it succeeded. */
export function recoveryFault(answer: Answer<unknown>): GatewayFault | null {
  return inOwnWords(faultOf(answer));
}
