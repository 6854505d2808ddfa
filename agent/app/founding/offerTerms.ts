/**
 * Shows the street's terms for records to the homes that are added by setup code.
 *
 * @source docs/reference/protocol/records.md, "Terms at setup"
 */

import { CODES } from "../../codes/codes.ts";
import type { RecordOffer } from "../../core/membership/recordOffer.ts";
import { FoundingError } from "./foundingError.ts";
import type { Home } from "./foundingFiles.ts";
import type { FoundingOptions } from "./foundingOptions.ts";
import { tryEachAddress } from "./neighbours.ts";
import { sendTerms } from "./proveCode.ts";

/**
 * Sends the terms to each home, and returns once all have accepted them. A home that is offline has not
 * accepted them.
 *
 * @throws FoundingError `FOUNDING_TERMS_OPEN`
 */
export async function requireConsent(
  options: FoundingOptions,
  homes: readonly Home[],
  offer: RecordOffer,
): Promise<void> {
  const hasAccepted = (home: Home) =>
    tryEachAddress(options, home, (one) => sendTerms(one, offer, options.gateway)).catch((error: unknown) => {
      if (!(error instanceof FoundingError) || error.code === "FOUNDING_LEFT") throw error;
      return false;
    });
  const answers = await Promise.all(homes.map(hasAccepted));
  const open = homes.filter((_, place) => !answers[place]).map(({ enrolment }) => enrolment.body.name);
  if (open.length > 0) throw termsOpen(open.join(", "));
}

/**
 * Sends the terms to a home that joins a running street, at the address at which it has just proved its setup code.
 *
 * @throws FoundingError `FOUNDING_TERMS_OPEN`, and the codes of {@link sendTerms}
 */
export async function requireConsentToAdmit(
  { gateway }: FoundingOptions,
  home: Home,
  offer: RecordOffer,
): Promise<void> {
  if (!(await sendTerms(home, offer, gateway))) throw termsOpen(home.enrolment.body.name);
}

function termsOpen(names: string): FoundingError {
  const why = `nothing was signed, because these homes have not accepted them: ${names}`;
  return new FoundingError("FOUNDING_TERMS_OPEN", why, CODES.FOUNDING_TERMS_OPEN.next, undefined, names);
}
