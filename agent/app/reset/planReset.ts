/**
 * Decides whether the owner may reset a running gateway for the next household, and requests the reset.
 *
 * @source docs/guides/moves.md, "Reset the gateway"
 */

import type { StatusView } from "../../api/status.ts";
import { keepsCommunity } from "../../config/stored/formerAccountsFiles.ts";
import { readIssuedBills } from "../../config/stored/issuedBillsFiles.ts";
import { requestReset } from "../../config/stored/resetRequestFile.ts";
import { keepsSiteAccounts } from "../../config/stored/siteFiles.ts";
import type { Hash } from "../../core/hash.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { HomeError } from "../admin/homeError.ts";
import { leavingMembers } from "../admin/lowerTolerance.ts";
import { AppError } from "../failures/appError.ts";
import { progressOnLedger, type StreetNow } from "../founding/invitations/admissions.ts";

/** Why the web UI does not reset a gateway. `edso reset` refuses only for the unsaved key, and for unsent readings. */
export type ResetObstacle =
  "site" | "settings-elsewhere" | "unsaved-key" | "community" | "only-home" | "member";

/**
 * What the owner has to confirm, because the gateway cannot find it out. A street no longer talks to a gateway that it
 * has removed, so that gateway learns neither of its removal nor of a later handover of the accounts.
 */
export type ResetDoubt = "membership" | "accounts";

export type ResetPreview = {
  readonly name: string;
  readonly obstacle: ResetObstacle | null;
  readonly doubts: readonly ResetDoubt[];
  /** The readings that this gateway has not seen in a block. */
  readonly unsentReadings: number;
};

export type ResetFacts = StreetNow & {
  readonly dataDirectory: string;
  readonly self: MemberId;
  readonly status: StatusView;
  /** False if the configuration is outside the data directory, where the web UI cannot delete it. */
  readonly ownsSettings: boolean;
  /** True if the gateway still holds the only copy of a new admin key. */
  readonly hasUnsavedKey: boolean;
};

export async function previewReset(facts: ResetFacts): Promise<ResetPreview> {
  const { status, self } = facts;
  const isMember = progressOnLedger(facts, self) !== null;
  // The neighbours may disconnect before this gateway has the block with which its removal takes effect.
  const isLeaving = leavingMembers(facts.state, []).includes(self);
  const doubts = { membership: isMember && !isLeaving, accounts: await keepsAccounts(facts) };
  return {
    name: status.name,
    obstacle: obstacleOf(facts, isMember),
    doubts: (["membership", "accounts"] as const).filter((doubt) => doubts[doubt]),
    unsentReadings: status.outboxReadings,
  };
}

/**
 * Stores the request, after which the agent stops and the web UI deletes the gateway.
 *
 * @param prepare runs once the reset is certain, while the gateway's files still exist
 * @throws HomeError `RESET_REFUSED`; AppError `RESET_UNCONFIRMED`
 */
export async function resetGateway<Prepared>(
  facts: ResetFacts,
  confirmed: { readonly name: string; readonly doubts: readonly ResetDoubt[] },
  prepare: () => Promise<Prepared>,
): Promise<Prepared> {
  const { name, obstacle, doubts } = await previewReset(facts);
  if (obstacle !== null) throw new HomeError("RESET_REFUSED", { obstacle });
  if (confirmed.name.trim() !== name || doubts.some((doubt) => !confirmed.doubts.includes(doubt)))
    throw new AppError("RESET_UNCONFIRMED", { why: "the gateway's name or a confirmation is missing" });
  const prepared = await prepare();
  await requestReset(facts.dataDirectory);
  return prepared;
}

function obstacleOf(facts: ResetFacts, isMember: boolean): ResetObstacle | null {
  const { dataDirectory, ownsSettings, hasUnsavedKey, status } = facts;
  const { neighbours } = status;
  if (keepsSiteAccounts(dataDirectory) || status.points !== undefined) return "site";
  if (!ownsSettings) return "settings-elsewhere";
  if (hasUnsavedKey) return "unsaved-key";
  // A handover of the street's accounts leaves a community's behind, and the neighbours delete a former member's backup.
  if (keepsCommunity(dataDirectory)) return "community";
  if (!isMember) return null;
  if (neighbours.length === 0) return "only-home";
  return neighbours.some(({ state }) => state !== "away") ? "member" : null;
}

async function keepsAccounts({ dataDirectory, state, self, status }: ResetFacts): Promise<boolean> {
  if (state.treasurer) return state.treasurer.gateway === self;
  return (await readIssuedBills(dataDirectory, status.microgrid.chainId as Hash)).length > 0;
}
