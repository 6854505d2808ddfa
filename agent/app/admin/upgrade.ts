/**
 * Moves a street to the newest protocol version.
 *
 * Older versions settle some energy incorrectly, but only the GridAdmin can sign an upgrade, and many use their key only
 * for prices and payments. Those two therefore include the upgrade once every gateway supports it. It cannot be undone, so
 * the review must show it, and nothing else includes it: a recovery or a take-over must work with the gateways as they
 * are, and a file may be submitted long after it was signed.
 *
 * @source docs/guides/maintenance.md, "Upgrade the protocol version"
 */

import type { LocalApi } from "../../api/endpoints.ts";
import type { TransactionView } from "../../api/governance.ts";
import type { StatusView } from "../../api/status.ts";
import type { StreetInfoView } from "../../api/streetInfo.ts";
import { protocolVersionInForce } from "../../core/ledger/state/protocolVersion.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { TransactionContent } from "../../core/ledger/state/transaction.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../core/membership/contracts.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { height } from "../../core/units.ts";
import { waitingTransactions } from "../prices/tariffStreet.ts";
import { type ChangeSigning, submitChanges } from "./submitChanges.ts";

/** An upgrade that is not signed yet. */
export type Upgrade = {
  readonly fromVersion: number;
  readonly toVersion: number;
};

/** How far a street is on its way to the newest protocol version. */
export type UpgradeState =
  | { readonly kind: "in-force" }
  /** `fromHeight` is null until the transaction is in a block. */
  | { readonly kind: "signed"; readonly fromHeight: number | null }
  /** These gateways have stated that they do not support the version. */
  | { readonly kind: "blocked"; readonly outdated: readonly string[] }
  /** No recent reading shows the version of the `unknown` gateways. A witness never sends one. */
  | { readonly kind: "possible"; readonly upgrade: Upgrade; readonly unknown: readonly string[] };

type UpgradeAgent = Pick<LocalApi, "charter" | "status">;
type Gateways = Pick<StatusView, "name" | "neighbours">;

/** A version applies from the block after the one that schedules it. One more allows for a late reading. */
export const UPGRADE_BLOCKS = 2;

export function upgradeState(info: StreetInfoView, { name: self, neighbours }: Gateways): UpgradeState {
  const { inForce, coming, known } = info.rules;
  const toVersion = NEWEST_PROTOCOL_VERSION;
  if (inForce.edition >= toVersion) return { kind: "in-force" };
  if (coming !== null && coming.edition >= toVersion)
    return { kind: "signed", fromHeight: coming.fromHeight };
  if (waitingTransactions(info).some(({ content }) => content.kind === "rules"))
    return { kind: "signed", fromHeight: null };

  // The members also include a site's metering points, which are no gateways.
  const others = info.members.filter((member) => neighbours.some(({ name }) => name === member.name));
  const outdated = [
    ...(known < toVersion ? [self] : []),
    ...others.filter(({ knows }) => knows !== null && knows < toVersion).map(({ name }) => name),
  ];
  if (outdated.length > 0) return { kind: "blocked", outdated };

  const unknown = others.filter(({ knows }) => knows === null).map(({ name }) => name);
  return { kind: "possible", upgrade: { fromVersion: inForce.edition, toVersion }, unknown };
}

/** Returns the upgrade that a price change or a payment includes, or null. */
export function dueUpgrade(info: StreetInfoView, status: Gateways): Upgrade | null {
  const state = upgradeState(info, status);
  if (state.kind !== "possible" || state.unknown.length > 0) return null;

  // This gateway's readings state the version only once its update can no longer be rolled back.
  const own = info.members.find(({ name }) => name === status.name)?.knows ?? 0;
  return own >= state.upgrade.toVersion ? state.upgrade : null;
}

/** Like {@link dueUpgrade}, but asks the agent only if the ledger has an older version. */
export async function readDueUpgrade(
  agent: UpgradeAgent,
  { genesis, state }: { readonly genesis: GenesisBody; readonly state: LedgerState },
): Promise<Upgrade | null> {
  if (protocolVersionInForce(genesis, state).edition >= NEWEST_PROTOCOL_VERSION) return null;
  return dueUpgrade(await agent.charter(), await agent.status());
}

/** Says what an upgrade does, for the review in a terminal. */
export function upgradeLines({ fromVersion, toVersion }: Upgrade): readonly string[] {
  return [
    `The street will move from protocol version ${fromVersion} to ${toVersion}. Settled blocks do not change.`,
    "This cannot be undone, and the gateways cannot return to a release without that version.",
  ];
}

/** Returns the content that starts the new version as soon as possible. */
export async function upgradeContent(
  agent: Pick<LocalApi, "charter">,
  { toVersion }: Upgrade,
): Promise<TransactionContent> {
  return { kind: "rules", edition: toVersion, from: height((await agent.charter()).height + 1) };
}

/**
 * Submits contents together with the upgrade that their review has shown, and returns the transactions of the contents.
 * The upgrade goes first, and the agent holds back what needs the new version until that is in force.
 *
 * @throws as {@link submitChanges} does
 */
export async function submitWithUpgrade(
  signing: ChangeSigning & { readonly agent: Pick<LocalApi, "charter"> },
  contents: readonly TransactionContent[],
  upgrade: Upgrade | null,
): Promise<readonly TransactionView[]> {
  if (upgrade === null) return submitChanges(signing, contents);

  // A reversal names a payment by its sequence number, and the upgrade takes the first of the planned numbers.
  const renumbered = contents.map((one) =>
    one.kind === "payment" && one.booksBack !== null && one.booksBack >= signing.sequence
      ? { ...one, booksBack: one.booksBack + 1 }
      : one,
  );
  const [, ...views] = await submitChanges(signing, [
    await upgradeContent(signing.agent, upgrade),
    ...renumbered,
  ]);
  return views;
}
