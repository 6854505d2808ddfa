/** Finds neighbours on the LAN, and contacts a confirmed neighbour even if its address has changed. */

import { CODES } from "../../codes/codes.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { enrolledMember } from "../../core/membership/enrolment.ts";
import type { SeenGateway } from "../../ports/neighbourhood.ts";
import { FoundingError } from "./foundingError.ts";
import type { Home } from "./foundingFiles.ts";
import type { FoundingOptions } from "./foundingOptions.ts";
import { isLocalAddress } from "./localAddress.ts";
import { householdOf } from "./ownGateway.ts";

export async function findNeighbour(options: FoundingOptions, name: string): Promise<SeenGateway> {
  const found = (await seenNeighbours(options)).filter((one) => one.name === name || one.member === name);
  const members = new Set(found.map(({ member }) => member));
  const [first] = found;
  if (first === undefined)
    throw new FoundingError(
      "FOUNDING_NOT_FOUND",
      `no gateway named ${name} is waiting to join on this network`,
      CODES.FOUNDING_NOT_FOUND.next,
    );
  if (members.size === 1) return first;
  throw new FoundingError(
    "FOUNDING_AMBIGUOUS",
    `${members.size} gateways are named ${name}`,
    `specify one by its address: ${[...members].join(" or ")}; to be in the same street, they need different names`,
  );
}

export async function seenNeighbours(options: FoundingOptions): Promise<readonly SeenGateway[]> {
  const { gateway, neighbourhood, mayReach = isLocalAddress } = options;
  const own = await householdOf(gateway);
  const self: MemberId | null = own === null ? null : enrolledMember(own.enrolment.body);
  return (await neighbourhood.seen()).filter(({ member, host }) => member !== self && mayReach(host));
}

/**
 * Tries a request at the home's last known address, and then at any other address announced for it. A false
 * announcement is harmless, because only the gateway with the shared key can respond.
 */
export async function tryEachAddress<Answer>(
  options: FoundingOptions,
  home: Home,
  ask: (home: Home) => Promise<Answer>,
): Promise<Answer> {
  const member = enrolledMember(home.enrolment.body);
  const seen = (await seenNeighbours(options)).filter((one) => one.member === member);
  const moved = seen.filter(({ host, port }) => host !== home.host || port !== home.port);
  let failure: unknown;
  for (const { host, port } of [home, ...moved]) {
    try {
      return await ask({ ...home, host, port });
    } catch (error) {
      failure = error;
    }
  }
  throw failure;
}
