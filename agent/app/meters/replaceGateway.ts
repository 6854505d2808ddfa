/**
 * Reviews the replacement of a home's gateway that has no backup. An invitation that names the member then gives the
 * home's name, account and open gaps to the keys of the gateway that uses it.
 *
 * @source docs/guides/backup.md, "Replace a gateway without a backup"
 */

import type { JoiningHome } from "../../api/joining.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { resolveAliases } from "../../core/membership/aliases.ts";
import { shownName } from "../../core/membership/displayName.ts";
import type { EnrolledMeter } from "../../core/membership/enrolment.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { type MeterGateway, readStreetHead } from "./homeMeters.ts";
import { MeterChangeError } from "./meterChangeError.ts";

export type GatewayReview = {
  readonly name: string;
  /** The name as its household has typed it. */
  readonly shown: string;
  /** The ledger address of the gateway that has the name now. */
  readonly member: MemberId;
  readonly meters: readonly EnrolledMeter[];
  readonly isOnline: boolean;
  /** `lost` means that the other voters are too few to decide a block, even if all of them are online. */
  readonly quorum: "present" | "offline" | "lost";
  /** The start of the oldest energy that is not settled, in ISO 8601. */
  readonly unsettledSince: string | null;
  readonly needsVote: boolean;
  /** True if the gateway keeps the street's accounts, which do not move to a new key by themselves. */
  readonly isTreasurer: boolean;
  /** The progress of the newest invitation for this name. */
  readonly joining: JoiningHome | null;
};

/** @throws MeterChangeError `REPLACEMENT_NO_HOME` */
export async function reviewReplacement(
  access: Pick<MeterGateway, "agent" | "street">,
  name: string,
): Promise<GatewayReview> {
  const agent = access.agent();
  const [{ next, state }, status, { members }, { homes }] = await Promise.all([
    readStreetHead(access),
    agent.status(),
    agent.charter(),
    agent.joining(),
  ]);
  const home = gatewaysOf(next.roster).find((one) => one.name === name);
  if (home === undefined || name === status.name) throw new MeterChangeError("REPLACEMENT_NO_HOME");
  const isOnline = status.neighbours.some((one) => one.name === name && one.state !== "away");
  const { total, connected } = status.voters;
  const isLost = home.isVoter && !isOnline && total - 1 < status.voters.quorum;
  return {
    name,
    shown: shownName(name, status.displayNames),
    member: home.id,
    meters: home.meters.map((meter) => ({ ...meter, serial: resolveAliases(next.genesis, meter.serial) })),
    isOnline,
    quorum: isLost ? "lost" : connected < status.voters.quorum ? "offline" : "present",
    unsettledSince: members.find(({ address }) => address === home.id)?.openGaps?.[0]?.begins ?? null,
    needsVote: state.council !== null,
    isTreasurer: state.treasurer?.gateway === home.id,
    joining: homes.find((one) => one.name === name) ?? null,
  };
}
