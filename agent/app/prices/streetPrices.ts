/** Reads from the agent what a change of prices depends on. */

import { hasRefusedChange } from "../../api/changes.ts";
import type { LocalApi } from "../../api/endpoints.ts";
import type { StreetInfoView } from "../../api/streetInfo.ts";
import type { TariffStreet } from "../../config/policy/tariffRequest.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Transaction } from "../../core/ledger/state/transaction.ts";
import { POLICY_LEAD_INTERVALS } from "../../core/ledger/transactions/applyPolicy.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { type IntervalIndex, intervalIndex } from "../../core/units.ts";
import type { SigningGateway } from "../admin/signingStreet.ts";
import { freeSequenceOf } from "../admin/submitChanges.ts";
import { dueUpgrade, UPGRADE_BLOCKS, type Upgrade } from "../admin/upgrade.ts";
import { AppError } from "../failures/appError.ts";
import { tariffStreetOf, type WaitingFacts, waitingTransactions } from "./tariffStreet.ts";

/** A running street at one moment. */
export type StreetPrices = {
  readonly context: LedgerContext;
  /** Its policies include those that are waiting for a block. */
  readonly street: TariffStreet;
  readonly waiting: readonly Policy[];
  /** The interval that is being measured. */
  readonly now: IntervalIndex;
  /** A policy that is submitted now must not start before this interval. */
  readonly soonest: IntervalIndex;
  /** The GridAdmin's first sequence number that is neither used nor waiting. */
  readonly sequence: number;
  /** The upgrade that new prices include. `street` then has its version. */
  readonly upgrade: Upgrade | null;
  readonly obstacle: PriceObstacle | null;
  readonly hasRefusedChange: boolean;
};

/** A transaction that is submitted this shortly before an interval ends may miss that interval's block. */
const DELIVERY_MS = 2_000;

/**
 * Reads the street.
 *
 * @param info is read first, so that a block between the requests cannot hide a waiting policy
 * @throws ApiError if the agent is not running
 */
export async function readStreetPrices(
  agent: Pick<LocalApi, "tariff" | "status">,
  context: LedgerContext,
  info: StreetInfoView,
  mode: "with-upgrade" | "without-upgrade" = "with-upgrade",
): Promise<StreetPrices> {
  const [tariff, status] = await Promise.all([agent.tariff(), agent.status()]);
  const nowMs = Date.parse(status.now);
  const street = tariffStreetOf(tariff, nowMs);
  const transactions = waitingTransactions(info);
  const upgrade = mode === "with-upgrade" ? dueUpgrade(info, status) : null;
  const expected = afterUpgrade(expectedStreet(street, context.genesis, info), upgrade);
  const intervalAt = (atMs: number) => Math.max(tariff.nextInterval, Math.floor(atMs / street.intervalMs));
  return {
    context,
    street: expected,
    waiting: expected.deployed.slice(street.deployed.length),
    now: intervalIndex(intervalAt(nowMs)),
    soonest: intervalIndex(
      intervalAt(nowMs + DELIVERY_MS) + 1 + POLICY_LEAD_INTERVALS + expected.earliest - street.earliest,
    ),
    sequence: freeSequenceOf(info),
    upgrade,
    obstacle: obstacleOf(info, transactions, upgrade),
    hasRefusedChange: hasRefusedChange(status),
  };
}

/** The prices may need the new version, so they start late enough to follow it. */
function afterUpgrade(street: TariffStreet, upgrade: Upgrade | null): TariffStreet {
  if (upgrade === null) return street;
  return {
    ...street,
    protocolVersion: upgrade.toVersion,
    earliest: intervalIndex(street.earliest + UPGRADE_BLOCKS),
  };
}

function obstacleOf(
  { rules, gridAdmin, regulator }: StreetInfoView,
  waiting: readonly Transaction[],
  upgrade: Upgrade | null,
): PriceObstacle | null {
  if (gridAdmin.key !== regulator.key) return "separate-regulator";
  if (rules.inForce.edition >= SINCE.tariffs || upgrade !== null) return null;
  return isUpgradeSigned(rules.coming, waiting) ? "upgrade-waiting" : "needs-upgrade";
}

/** Why the web UI cannot change a street's prices. */
export type PriceObstacle = "needs-upgrade" | "upgrade-waiting" | "separate-regulator";

/**
 * Refuses a street whose protocol version has no tariffs, unless the prices include the upgrade. It says which step comes next.
 *
 * @throws AppError `TARIFF_NEEDS_UPGRADE`
 */
export async function refuseOldProtocol({ agent, streetInfo, waiting }: SigningGateway): Promise<void> {
  const { rules } = streetInfo;
  if (rules.inForce.edition >= SINCE.tariffs || dueUpgrade(streetInfo, await agent.status()) !== null) return;

  const why = `the street uses protocol version ${rules.inForce.edition}`;
  const isScheduled = isUpgradeSigned(rules.coming, waiting);
  const outdated = [...(rules.known < SINCE.tariffs ? ["this gateway"] : []), ...rules.outdated];
  const update = outdated.length === 0 ? "" : `update edso on ${outdated.join(", ")} and restart it; then `;
  const upgrade = isScheduled ? "" : "run `edso admin upgrade` with the same gateway and key options; then ";
  throw new AppError("TARIFF_NEEDS_UPGRADE", {
    why: isScheduled ? `${why}; the upgrade is signed, but not in force yet` : why,
    fix: `${update}${upgrade}repeat this command once \`edso status\` shows protocol version ${SINCE.tariffs}`,
  });
}

/** Returns the street as it will be once the waiting transactions are in their blocks. */
export function expectedStreet(street: TariffStreet, genesis: GenesisBody, info: WaitingFacts): TariffStreet {
  const deployed = [...street.deployed];
  for (const { content } of waitingTransactions(info)) {
    const next = 1 + Math.max(0, ...deployed.map(({ version }) => version));
    if (content.kind === "policy" && content.signed.policy.version === next)
      deployed.push(content.signed.policy);
  }
  // A new site has no metering points yet, but its first gateway has no meters of its own.
  const isNewSite = genesis.members.every(({ body }) => body.meters.length === 0);
  const earliest = intervalIndex(street.earliest + (info.blocksBeforeAdminTransaction ?? 0));
  return {
    ...street,
    isSite: street.isSite || isNewSite,
    earliest,
    deployed,
  };
}

/** Returns true if an upgrade to a protocol version with tariffs is scheduled or waiting for a block. */
function isUpgradeSigned(
  coming: { readonly edition: number } | null,
  waiting: readonly Transaction[],
): boolean {
  return (
    (coming?.edition ?? 0) >= SINCE.tariffs ||
    waiting.some(({ content }) => content.kind === "rules" && content.edition >= SINCE.tariffs)
  );
}
