/** The checks that run before a neighbour is contacted or stored, and the errors that they throw. */

import { CODES } from "../../codes/codes.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { isMicrogridId } from "../../core/membership/address.ts";
import {
  claimsOf,
  type Enrolment,
  type EnrolmentBody,
  enrolledMember,
} from "../../core/membership/enrolment.ts";
import { readShortCode, type ShortCode } from "../../core/membership/shortCode.ts";
import type { UnixMs } from "../../core/units.ts";
import { FoundingError } from "./foundingError.ts";
import type { Home } from "./foundingFiles.ts";
import { type Household, householdOf, isInStreet, type OwnGateway, streetOf } from "./ownGateway.ts";

export function inStreet(): FoundingError {
  return new FoundingError(
    "FOUNDING_IN_STREET",
    CODES.FOUNDING_IN_STREET.what,
    CODES.FOUNDING_IN_STREET.next,
  );
}

export function alone(): FoundingError {
  return new FoundingError("FOUNDING_ALONE", CODES.FOUNDING_ALONE.what, CODES.FOUNDING_ALONE.next);
}

/** Creates the error for a clock that is not set. `nowMs` is the time that the clock shows. */
export function clockUnset(nowMs: UnixMs): FoundingError {
  return new FoundingError(
    "FOUNDING_CLOCK",
    `this gateway's clock has not been set; it shows ${new Date(nowMs).toISOString()}`,
    CODES.FOUNDING_CLOCK.next,
  );
}

/** Parses a setup code that a user has entered, or throws `FOUNDING_CODE_MALFORMED`. */
export function codeOf(typed: string): ShortCode {
  const code = readShortCode(typed);
  if (code !== null) return code;
  throw new FoundingError(
    "FOUNDING_CODE_MALFORMED",
    "this is not a valid setup code",
    CODES.FOUNDING_CODE_MALFORMED.next,
  );
}

export function refuseStreetName(microgridId: string): void {
  if (isMicrogridId(microgridId)) return;
  throw new FoundingError(
    "FOUNDING_STREET_NAME",
    `${JSON.stringify(microgridId.slice(0, 80))} is not a valid street name`,
    CODES.FOUNDING_STREET_NAME.next,
  );
}

export function refuseOtherStreet(homes: readonly Home[], microgridId: string): void {
  const other = homes.find(({ enrolment }) => enrolment.body.microgridId !== microgridId);
  if (other === undefined) return;
  const { name, microgridId: promised } = other.enrolment.body;
  throw new FoundingError(
    "FOUNDING_OTHER_STREET",
    `${name} was confirmed for the street ${promised}, not for ${microgridId}`,
    `use the name ${promised}, or run \`edso street forget\` and confirm all neighbours again`,
  );
}

/** Throws `FOUNDING_TAKEN` if the newcomer shares a name, key or meter with another household. */
export function refuseTaken({ body: newcomer }: Enrolment, others: readonly EnrolmentBody[]): void {
  const own = enrolledMember(newcomer);
  for (const body of others.filter((other) => enrolledMember(other) !== own)) {
    const taken = new Set(claimsOf(body));
    const shared = claimsOf(newcomer).find((claim) => taken.has(claim));
    if (shared === undefined) continue;
    throw new FoundingError(
      "FOUNDING_TAKEN",
      `${newcomer.name} and ${body.name} have the same ${shared}`,
      CODES.FOUNDING_TAKEN.next,
    );
  }
}

/** Returns this gateway's household. Throws unless the gateway is set up and not in a street yet. */
export async function waitingHousehold(gateway: OwnGateway): Promise<Household> {
  const household = await householdOf(gateway);
  if (household === null)
    throw new FoundingError(
      "FOUNDING_NO_HOUSEHOLD",
      CODES.FOUNDING_NO_HOUSEHOLD.what,
      CODES.FOUNDING_NO_HOUSEHOLD.next,
    );
  if (isInStreet(gateway)) throw inStreet();
  return household;
}

/** Returns this gateway's street and household. Throws unless the gateway belongs to a street. */
export async function memberHousehold(
  gateway: OwnGateway,
): Promise<{ readonly street: LedgerContext; readonly household: Household }> {
  const street = await streetOf(gateway);
  const household = await householdOf(gateway);
  if (street === null || household === null)
    throw new FoundingError(
      "FOUNDING_NO_STREET",
      CODES.FOUNDING_NO_STREET.what,
      CODES.FOUNDING_NO_STREET.next,
    );
  return { street, household };
}
