/** Builds the street info from the committed state: the current protocol version, keys and members. */

import type { ProtocolVersionView, StreetInfoView } from "../../api/streetInfo.ts";
import { toHex } from "../../core/bytes.ts";
import { criticalOf } from "../../core/council/council.ts";
import { requiredProtocolVersion } from "../../core/ledger/blocks/blockProtocolVersion.ts";
import { type OpenGap, openGapsOf } from "../../core/ledger/reports/openGaps.ts";
import { contextAt } from "../../core/ledger/state/context.ts";
import { currentRecordOffer } from "../../core/ledger/state/currentRecordOffer.ts";
import { protocolVersionInForce } from "../../core/ledger/state/protocolVersion.ts";
import { gridAdminKeys, holderOf, successionsOf } from "../../core/ledger/state/successions.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  type SignedTransaction,
} from "../../core/ledger/state/transaction.ts";
import { ACTIVE_AFTER } from "../../core/ledger/transactions/applyRosterChange.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { currencyOf } from "../../core/market/policy.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { sealDirectory } from "../../core/membership/sealedDirectory.ts";
import type { Authority } from "../../core/membership/successionStatement.ts";
import { height } from "../../core/units.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { Releases } from "../ledger/releases.ts";

/** The inputs of the street info. */
export type StreetInfoFacts = {
  readonly self: MemberId;
  readonly ledger: Pick<LedgerService, "state" | "next">;
  readonly releases: Pick<Releases, "newest" | "hinted" | "stated">;
};

/**
 * Returns the body of `GET /api/v1/charter`.
 *
 * @param waiting the transactions of all signers that the next block can include
 */
export function streetInfoOf(facts: StreetInfoFacts, waiting: readonly SignedTransaction[]): StreetInfoView {
  const { state, next } = facts.ledger;
  const { genesis } = next;
  const stated = facts.releases.stated();
  const keysOf = (authority: Authority) => {
    const { named } = successionsOf(state)[authority];
    return { key: toHex(holderOf(genesis, state, authority)), successor: named && toHex(named.successor) };
  };
  const currency = currencyOf(state);
  const records = currentRecordOffer(genesis, state);
  return {
    schema: "edso.charter/1",
    chainId: chainIdOf(genesis),
    height: state.height,
    rules: protocolVersionView(facts),
    gridAdmin: keysOf("grid-admin"),
    regulator: keysOf("regulator"),
    gridAdminLine: successionsOf(state)["grid-admin"].line.map(({ successor, sequence, signature }) => ({
      successor: toHex(successor),
      sequence,
      signature: toHex(signature),
    })),
    ...directoryKeyOf(facts.ledger),
    ...(currency !== null && { currency }),
    ...(records !== null && { records }),
    ...criticalNamesOf(facts.ledger),
    nextAdminSequence: lastSequence(state, GRID_ADMIN) + 1,
    ...waitingOfGridAdmin(waiting),
    members: contextAt(next, state, height(state.height + ACTIVE_AFTER))
      .roster.members.map(({ name, id, address, isVoter }) => ({
        name,
        address: id,
        fullAddress: address,
        isVoter,
        knows: stated.get(id) ?? null,
        openGaps: openGapsIn(facts.ledger, id),
      }))
      .sort((one, other) => (one.name < other.name ? -1 : 1)),
  };
}

/** Returns the street's current and upcoming protocol versions, and the gateways that do not support them. */
export function protocolVersionView({
  self,
  ledger: { state, next },
  releases,
}: StreetInfoFacts): ProtocolVersionView {
  const inForce = protocolVersionInForce(next.genesis, state);
  const coming = state.rules?.coming ?? null;
  const needed =
    state.rules === null ? requiredProtocolVersion(inForce.edition) : (coming ?? inForce).edition;
  const stated = releases.stated();
  const outdated = gatewaysOf(next.roster).filter(
    ({ id }) => id !== self && (stated.get(id) ?? needed) < needed,
  );
  return {
    inForce: { edition: inForce.edition, fromHeight: inForce.from },
    coming: coming && { edition: coming.edition, fromHeight: coming.from },
    known: releases.newest,
    needsUpdate: Math.max(needed, releases.hinted) > releases.newest,
    outdated: outdated.map(({ name }) => name).sort(),
  };
}

/** Returns the gaps of a member that can still be settled, with their times in UTC. */
export function openGapsIn({ state, next }: StreetInfoFacts["ledger"], member: MemberId): readonly OpenGap[] {
  return openGapsOf(state, member, next.genesis.intervalMs, (atMs) => new Date(atMs).toISOString());
}

/**
 * Returns the directory key encrypted for the GridAdmin's current keys. The genesis has it only for the first
 * GridAdmin.
 */
function directoryKeyOf({
  next: { genesis },
  state,
}: StreetInfoFacts["ledger"]): Pick<StreetInfoView, "directoryKey"> {
  const { directory } = genesis;
  if (state.successions === null || directory?.isOpen !== true) return {};
  return { directoryKey: toHex(sealDirectory(directory.key, [], gridAdminKeys(genesis, state))) };
}

function criticalNamesOf({ state, next }: StreetInfoFacts["ledger"]): Pick<StreetInfoView, "critical"> {
  const { byId } = contextAt(next, state, state.height).roster;
  const critical = criticalOf(state).map((id) => byId.get(id)?.name ?? id);
  return critical.length === 0 ? {} : { critical: critical.sort() };
}

function waitingOfGridAdmin(
  waiting: readonly SignedTransaction[],
): Pick<StreetInfoView, "waitingAdminTransactions"> {
  const own = waiting.filter(({ transaction }) => transaction.signer === GRID_ADMIN);
  return own.length === 0
    ? {}
    : { waitingAdminTransactions: own.map((one) => toHex(encodeTransaction(one))) };
}
