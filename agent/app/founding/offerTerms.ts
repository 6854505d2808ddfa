/**
 * Shows the street's terms for records to the homes that are added by setup code.
 *
 * @source docs/reference/protocol/records.md, "Terms at setup"
 */

import { CODES } from "../../codes/codes.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import type { RecordOffer } from "../../core/membership/recordOffer.ts";
import { isFoundedWithOffers } from "../../core/membership/recordOffer.ts";
import { FoundingError } from "./foundingError.ts";
import type { Home } from "./foundingFiles.ts";
import type { FoundingOptions } from "./foundingOptions.ts";
import { tryEachAddress } from "./neighbours.ts";
import { sendTerms } from "./proveCode.ts";

/**
 * Sends the terms to each home, and returns once all have accepted them. A home that is offline, or whose release
 * cannot show terms, has not accepted them.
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
 * A home with an older release cannot show them, so it can join only a street founded before protocol version 5.
 *
 * @throws FoundingError `FOUNDING_TERMS_OPEN`, and the codes of {@link sendTerms}
 */
export async function requireConsentToAdmit(
  { gateway, logger }: FoundingOptions,
  { contracts }: GenesisBody,
  home: Home,
  offer: RecordOffer,
): Promise<void> {
  const { name } = home.enrolment.body;
  const isAccepted = await sendTerms(home, offer, gateway);
  if (isAccepted === true) return;
  if (isAccepted === false) throw termsOpen(name);
  if (!isFoundedWithOffers(contracts)) return logger.warn("founding.terms-not-shown", { name });
  const why = `${name} runs an older release, which cannot show the terms for load profiles`;
  throw new FoundingError("FOUNDING_TERMS_OPEN", why, "update that gateway first", undefined, name);
}

function termsOpen(names: string): FoundingError {
  const why = `nothing was signed, because these homes have not accepted them: ${names}`;
  return new FoundingError("FOUNDING_TERMS_OPEN", why, CODES.FOUNDING_TERMS_OPEN.next, undefined, names);
}
