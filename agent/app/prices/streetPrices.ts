/** Reads from the agent what a change of prices depends on. */

import { hasRefusedChange } from "../../api/changes.ts";
import type { LocalApi } from "../../api/endpoints.ts";
import type { StreetInfoView } from "../../api/streetInfo.ts";
import type { TariffStreet } from "../../config/policy/tariffRequest.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Transaction } from "../../core/ledger/state/transaction.ts";
import { POLICY_LEAD_INTERVALS } from "../../core/ledger/transactions/applyPolicy.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { type IntervalIndex, intervalIndex } from "../../core/units.ts";
import type { Identity } from "../../ports/signer.ts";
import { freeSequenceOf } from "../admin/submitChanges.ts";
import { expectedStreet, isUpgradeSigned, tariffStreetOf, waitingTransactions } from "./tariffStreet.ts";

/** The dependencies of the form for changing prices. */
export type PriceModules = {
  agent(): Pick<
    LocalApi,
    "charter" | "tariff" | "status" | "votes" | "submit" | "submitChanges" | "changes" | "markChangesSeen"
  >;
  street(): Promise<LedgerContext>;
  /**
   * Decrypts a key file, and checks that it holds the GridAdmin's current key.
   *
   * @throws AppError `ADMIN_KEY_…`; FoundingError `FOUNDING_KEY_…`
   */
  openAdmin(sealedKey: Uint8Array, passphrase: string): Promise<Identity>;
};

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
  readonly obstacle: PriceObstacle | null;
  readonly hasRefusedChange: boolean;
};

/** A transaction that is submitted this shortly before an interval ends may miss that interval's block. */
const DELIVERY_MS = 2_000;

/**
 * Reads the street.
 *
 * @throws ApiError if the agent is not running
 */
export async function readStreetPrices(modules: PriceModules): Promise<StreetPrices> {
  const agent = modules.agent();
  // The waiting transactions are read first, so that a block between the requests cannot hide a policy.
  const info = await agent.charter();
  const [tariff, status, context] = await Promise.all([agent.tariff(), agent.status(), modules.street()]);
  const nowMs = Date.parse(status.now);
  const street = tariffStreetOf(tariff, nowMs);
  const transactions = waitingTransactions(info);
  const expected = expectedStreet(street, context.genesis, info);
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
    obstacle: obstacleOf(info, transactions),
    hasRefusedChange: hasRefusedChange(status),
  };
}

function obstacleOf(
  { rules, gridAdmin, regulator }: StreetInfoView,
  waiting: readonly Transaction[],
): PriceObstacle | null {
  if (gridAdmin.key !== regulator.key) return "separate-regulator";
  if (rules.inForce.edition >= SINCE.tariffs) return null;
  return isUpgradeSigned(rules.coming, waiting) ? "upgrade-waiting" : "needs-upgrade";
}

/** Why the web UI cannot change a street's prices. */
export type PriceObstacle = "needs-upgrade" | "upgrade-waiting" | "separate-regulator";
