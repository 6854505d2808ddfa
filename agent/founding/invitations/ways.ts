/** Where an invitation says that this gateway can be called. */
import { decode, list } from "../../core/codec.ts";
import { doorRecord } from "../../core/membership/doorRecord.ts";
import { type EnrolmentBody, enrolledMember } from "../../core/membership/enrolment.ts";
import { MAX_MEMBERS } from "../../core/membership/genesis.ts";
import { isWay, MAX_WAYS } from "../../core/membership/invitationCode.ts";
import { addressAt, isPublicAddress } from "../../core/membership/publicAddress.ts";
import type { AddressStore } from "../../ports/addressStore.ts";
import type { OpenedPort } from "../../ports/router.ts";
import { isOutsideAddress } from "../ownAddresses.ts";
import { InvitationError } from "./invitationError.ts";

/** What a gateway knows of how it is reached. */
export type OwnReach = {
  /** @returns as configured */
  readonly relays: () => readonly string[];
  /** @returns what the router has opened; null for nothing, and where the owner has not said yes */
  readonly openedPort: () => Promise<(OpenedPort & { readonly ownPort: number }) | null>;
  readonly addressStore: AddressStore;
};

/**
 * @param own enrolment of this gateway
 * @param named by the installer, in place of the addresses that it knows
 * @returns one to three ways, doors first; a relay is among them if there is one
 * @throws InvitationError `INVITATION_ADDRESS`, `INVITATION_NO_WAY`
 */
export async function waysTo(
  reach: OwnReach,
  own: EnrolmentBody,
  named: readonly string[],
): Promise<readonly string[]> {
  refuseWays(named);
  const relays = reach.relays().map(withoutPeerId).filter(isWay);
  const doors = [...new Set(named.length > 0 ? named : await knownDoors(reach, own))];
  const ways = [...doors.slice(0, MAX_WAYS - Math.min(1, relays.length)), ...relays].slice(0, MAX_WAYS);
  if (ways.length === 0) throw new InvitationError("INVITATION_NO_WAY");
  return ways;
}

/** @param named by somebody @throws InvitationError `INVITATION_ADDRESS` */
export function refuseWays(named: readonly string[]): void {
  const wrong = named.find((way) => !isWay(way)) ?? named[MAX_WAYS];
  if (wrong !== undefined)
    throw new InvitationError("INVITATION_ADDRESS", JSON.stringify(wrong.slice(0, 160)));
}

/** Names first: they outlast a night. */
async function knownDoors(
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
  const read = decode(kept, list(doorRecord, MAX_MEMBERS), kept.length);
  const records = read.kind === "accept" ? read.value : [];
  const proven = records.find(({ record }) => record.member === enrolledMember(own))?.record.addresses ?? [];
  const enrolled = own.addresses.filter(isOutsideAddress).map(withoutPeerId);
  const names = enrolled.filter((address) => address.startsWith("/dns"));
  return [...names, ...mapped, ...proven, ...enrolled].filter(isWay);
}

function withoutPeerId(address: string): string {
  return address.replace(/\/p2p\/\w+$/, "");
}
