/**
 * Turns a list of meters into the transaction that the GridAdmin signs. It contains only what differs from
 * the ledger.
 */

import { CODES, codeText } from "../../codes/codes.ts";
import { DEFAULT_RATING_W } from "../../config/stored/newGateway.ts";
import { type OpenGap, openGapsOf } from "../../core/ledger/reports/openGaps.ts";
import { type LedgerContext, rosterWithPendingChange } from "../../core/ledger/state/context.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { GRID_ADMIN, type Transaction } from "../../core/ledger/state/transaction.ts";
import { effectOf } from "../../core/ledger/transactions/applyTransactions.ts";
import { HOUSE } from "../../core/market/siteAccount.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { onLedger, resolveAliases } from "../../core/membership/aliases.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { areSameMeters } from "../../core/membership/enrolment.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import {
  type ListedMeteringPoint,
  MAIN_METERING_POINT,
  MAIN_NAME,
  type MeteringPointsChange,
  meteringPointIdOf,
} from "../../core/membership/meteringPoints.ts";
import { meteringPointsOf, type Roster, type RosterMember, rosterOf } from "../../core/membership/roster.ts";
import { holderAt } from "../../core/site/tenancy.ts";
import { reject } from "../../core/verdict.ts";
import { AppError } from "../failures/appError.ts";
import type { ListedMeter } from "./meteringPointList.ts";

/** The ledger at the start of the next block, and the gateway that will sign for the metering points. */
export type SiteLedger = {
  /** The GridAdmin's sequence number for the change. */
  readonly sequence: number;
  readonly context: LedgerContext;
  readonly state: LedgerState;
  readonly gateway: MemberId;
};

/** How a listed metering point compares with the ledger. */
export type PointStatus = "new" | "unchanged" | "changed" | "different meter";

/** The changes that an import would make. */
export type MeteringPointsPlan = {
  /** The transaction to sign, or null if the ledger is already up to date. */
  readonly transaction: Transaction | null;
  readonly statuses: ReadonlyMap<string, PointStatus>;
  readonly hasMain: boolean;
  /** The metering points whose open gaps the change would lose, or would no longer settle with the house. */
  readonly unsettled: readonly { readonly name: string; readonly gaps: readonly OpenGap[] }[];
};

/**
 * Compares the listed meters with the ledger, and checks that the ledger would accept the resulting change.
 *
 * @param retire the names of the metering points to retire
 * @throws AppError `SITE_REFUSED`, `CLI_USAGE`
 */
export function planMeteringPoints(
  { context, state, gateway, sequence }: SiteLedger,
  meters: readonly ListedMeter[],
  retire: readonly string[],
): MeteringPointsPlan {
  const { genesis } = context;
  for (const { name, meter } of meters) if (meter.ownSupplier) assertMayHaveOwnSupplier(genesis, state, name);

  // A change that is still pending counts as made, so that the same list is not submitted twice.
  const roster = rosterOf(genesis, rosterWithPendingChange(state));
  const wanted = new Map(meters.map((first) => [first.name, pointOf(genesis, first, meters)]));
  if (genesis.mode === "islanded" && !roster.byId.has(MAIN_METERING_POINT) && !wanted.has(MAIN_NAME))
    wanted.set(MAIN_NAME, { name: MAIN_NAME, kind: "main", meters: [], ratingW: DEFAULT_RATING_W });

  const statusOf = (point: ListedMeteringPoint) =>
    compared(point, gateway, roster.byId.get(meteringPointIdOf(point.name)));
  const listed = [...wanted.values()].filter((point) => statusOf(point) !== "unchanged");
  const retired = retire
    .map((name) => meteringPointIdOf(nameOnLedger(genesis, name)))
    .filter((id) => roster.byId.has(id));

  const content = { kind: "roster", change: { kind: "points", gateway, listed, retired } } as const;
  const transaction: Transaction = { signer: GRID_ADMIN, sequence, content };
  const isNeeded = listed.length + retired.length > 0;

  // The ledger's own rules judge the change before anybody signs it, because a refusal in a block would come
  // too late.
  const effect = isInForce("points", genesis, state)
    ? effectOf(context, state, transaction)
    : reject("TRANSACTION_NEEDS_RULES", `protocol version ${SINCE.points}`);
  if (isNeeded && effect.kind !== "accept") {
    const { what, next } = codeText(effect.code) ?? CODES.SITE_REFUSED;
    throw new AppError("SITE_REFUSED", {
      why: `${what} (${resolveAliases(genesis, `${effect.code} ${effect.detail ?? ""}`.trim())})`,
      fix:
        effect.code === "ROSTER_IN_FLIGHT"
          ? "start the agent and let it make one more block; then stop it and run this command again"
          : next,
    });
  }

  return {
    transaction: isNeeded ? transaction : null,
    statuses: new Map([...wanted].map(([name, point]) => [name, statusOf(point)])),
    hasMain:
      wanted.has(MAIN_NAME) ||
      (roster.byId.has(MAIN_METERING_POINT) && !retired.includes(MAIN_METERING_POINT)),
    unsettled: unsettledBy({ gateway, listed, retired }, roster, state, genesis),
  };
}

/** The ledger would go on charging a tenant for energy that the flat's own supplier bills too. */
function assertMayHaveOwnSupplier(genesis: GenesisBody, state: LedgerState, name: string): void {
  if (genesis.mode === "islanded")
    throw new AppError("SITE_REFUSED", {
      why: `${name} is listed with its own supplier, but this site has no grid connection`,
      fix: "give it the kind flat",
    });

  const id = meteringPointIdOf(nameOnLedger(genesis, name));
  const account = holderAt(state.accounts?.tenancies ?? [], id, Infinity);
  if (account !== HOUSE)
    throw new AppError("SITE_REFUSED", {
      why: `${name} is listed with its own supplier, but account ${account} pays for it`,
      fix: `run \`edso site move ${name} --to vacant --on DAY\` with the day of the change, and let the agent make one more block`,
    });
}

function unsettledBy(
  { listed, retired }: MeteringPointsChange,
  roster: Roster,
  state: LedgerState,
  { intervalMs }: GenesisBody,
): MeteringPointsPlan["unsettled"] {
  const isAffected = ({ id, meters }: RosterMember) =>
    retired.includes(id) ||
    retired.includes(MAIN_METERING_POINT) ||
    listed.some((point) => meteringPointIdOf(point.name) === id && !areSameMeters(point.meters, meters));
  return meteringPointsOf(roster)
    .filter(isAffected)
    .map(({ id, name }) => ({
      name,
      gaps: openGapsOf(state, id, intervalMs, (atMs) => new Date(atMs).toISOString()),
    }))
    .filter(({ gaps }) => gaps.length > 0);
}

/**
 * Builds the ledger entry of a metering point. Its meters are in the order of the configuration, because the
 * agent finds them by that order.
 */
function pointOf(
  genesis: GenesisBody,
  { name, kind, ratingW }: ListedMeter,
  all: readonly ListedMeter[],
): ListedMeteringPoint {
  const own = all.filter((one) => one.name === name).sort((one, other) => one.line - other.line);
  const meters = own.map(({ meter: { serial, role }, fuel }) => ({
    serial: onLedger(genesis, serial),
    role,
    fuel: own.length === 1 || role === "generation" ? fuel : null,
  }));
  return { name: nameOnLedger(genesis, name), kind, meters, ratingW };
}

function nameOnLedger(genesis: GenesisBody, name: string): string {
  return name === MAIN_NAME ? name : onLedger(genesis, name);
}

function compared(
  { kind, meters, ratingW }: ListedMeteringPoint,
  gateway: MemberId,
  before: RosterMember | undefined,
): PointStatus {
  if (before === undefined) return "new";
  if (!areSameMeters(meters, before.meters)) return "different meter";
  const isSame =
    before.point?.kind === kind && before.point.gateway === gateway && before.connectionRatingW === ratingW;
  return isSame && meters.every(({ fuel }, place) => fuel === before.meters[place]?.fuel)
    ? "unchanged"
    : "changed";
}
