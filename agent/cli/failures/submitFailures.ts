/** What to do about a transaction that a gateway does not take, by the code that it refuses it with. */
import type { ErrorDetail } from "../../core/errors.ts";

const BY_CHARTER = "sign it anew with --charter, and what `edso charter --json` prints now";
const RENUMBER = "`edso dso` tells the number that is due; sign it anew with that --sequence";

/** Its number stays free in every case. */
const AFTER_REFUSAL: Readonly<Record<string, string>> = {
  ROSTER_UNKNOWN_MEMBER: BY_CHARTER,
  ISSUE_NOT_MEMBER: BY_CHARTER,
  TRANSACTION_OTHER_KEY: `the key that signed it is not the GridAdmin's now: ${BY_CHARTER}`,
  TRANSACTION_REPLAYED: RENUMBER,
  TRANSACTION_AHEAD: RENUMBER,
  TRANSACTION_NEEDS_RULES: "the street has to take that edition first: edso admin rules",
  RULES_NOT_READY:
    "update the gateways, and submit it again once `edso charter` shows that they know newer rules",
  RULES_NOT_NEWER: "nothing: a street never goes back to older rules",
  SUCCESSION_BAD_SIGNATURE: BY_CHARTER,
  SUCCESSION_NOT_NAMED: "only the successor that `edso charter` shows can take over",
  SUCCESSION_KEY_TAKEN:
    "name a key that is no member's and never held this authority: edso admin successor-key",
};

/** @param detail of a failure @returns better words for it, if it is such a refusal */
export function refusedTransaction({
  apiCode,
  reason,
}: ErrorDetail): { readonly what: string; readonly why: string; readonly next: string } | null {
  const next = AFTER_REFUSAL[String(apiCode)];
  return next === undefined
    ? null
    : { what: "the gateway does not take this transaction", why: `${apiCode}: ${reason}`, next };
}
