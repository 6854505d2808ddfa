/** Chooses the routes that an invitation lists for reaching this gateway. */
import { decode, list } from "../../../core/codec.ts";
import { type EnrolmentBody, enrolledMember } from "../../../core/membership/enrolment.ts";
import { MAX_MEMBERS } from "../../../core/membership/genesis.ts";
import { AUTOMATIC_ROUTE, isRoute, MAX_ROUTES } from "../../../core/membership/invitationCode.ts";
import { addressAt, isPublicAddress } from "../../../core/membership/publicAddress.ts";
import { publicPeerRecordDecoder } from "../../../core/membership/publicPeerRecord.ts";
import type { AddressStore } from "../../../ports/addressStore.ts";
import type { OpenedPort } from "../../../ports/router.ts";
import { isOutsideAddress } from "../ownAddresses.ts";
import { InvitationError } from "./invitationError.ts";

/** What a gateway knows about how it can be reached. */
export type OwnReach = {
  /** Returns true if automatic connections are on. */
  readonly isAutomatic: () => boolean;
  /** Returns the configured relays. */
  readonly relays: () => readonly string[];
  /**
   * Returns the port that the router has opened. Returns null if there is none, or if the owner has not
   * allowed opening one.
   */
  readonly openedPort: () => Promise<(OpenedPort & { readonly ownPort: number }) | null>;
  readonly addressStore: AddressStore;
};

/**
 * Returns one to three routes for an invitation: direct addresses, then relays, then automatic connections. If a
 * relay is configured, at least one relay is included.
 *
 * @param own this gateway's enrolment
 * @param named addresses from the installer, which replace the known ones and automatic connections
 * @throws InvitationError `INVITATION_ADDRESS`, `INVITATION_NO_WAY`
 */
export async function invitationRoutes(
  reach: OwnReach,
  own: EnrolmentBody,
  named: readonly string[],
): Promise<readonly string[]> {
  validateRoutes(named);
  const relays = reach.relays().map(withoutPeerId).filter(isRoute);
  const publicAddresses = [...new Set(named.length > 0 ? named : await knownPublicAddresses(reach, own))];
  const automatic = named.length === 0 && reach.isAutomatic() ? [AUTOMATIC_ROUTE] : [];

  const room = MAX_ROUTES - automatic.length;
  const addresses = [...publicAddresses.slice(0, room - Math.min(1, relays.length)), ...relays];
  const routes = [...addresses.slice(0, room), ...automatic];
  if (routes.length === 0) throw new InvitationError("INVITATION_NO_WAY");
  return routes;
}

/**
 * Checks the number and format of addresses that a user has entered.
 *
 * @throws InvitationError `INVITATION_ADDRESS`
 */
export function validateRoutes(named: readonly string[]): void {
  const wrong = named.find((route) => !isRoute(route)) ?? named[MAX_ROUTES];
  if (wrong !== undefined)
    throw new InvitationError("INVITATION_ADDRESS", JSON.stringify(wrong.slice(0, 160)));
}

/**
 * Returns this gateway's known public addresses. DNS names come first, because they stay valid when the IP
 * address changes overnight.
 */
async function knownPublicAddresses(
  { openedPort, addressStore }: OwnReach,
  own: EnrolmentBody,
): Promise<readonly string[]> {
  const opened = await openedPort();
  const mapped =
    opened === null
      ? []
      : [
          addressAt(opened.externalHost ?? "", opened.externalPort),
          addressAt(opened.ipv6Host ?? "", opened.ownPort),
        ].filter(isPublicAddress);
  const kept = (await addressStore.load()) ?? new Uint8Array();
  const read = decode(kept, list(publicPeerRecordDecoder, MAX_MEMBERS), kept.length);
  const records = read.kind === "accept" ? read.value : [];
  const proven = records.find(({ record }) => record.member === enrolledMember(own))?.record.addresses ?? [];
  const enrolled = own.addresses.filter(isOutsideAddress).map(withoutPeerId);
  const names = enrolled.filter((address) => address.startsWith("/dns"));
  return [...names, ...mapped, ...proven, ...enrolled].filter(isRoute);
}

function withoutPeerId(address: string): string {
  return address.replace(/\/p2p\/\w+$/, "");
}
