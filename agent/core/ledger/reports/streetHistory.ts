/**
 * The members and policies that a street has had since its genesis, collected from the blocks. Reports use
 * this to name the members in old blocks, including those that have since left.
 */

import type { DatedBylaws } from "../../council/bylaws.ts";
import { isSiteAccount } from "../../market/siteAccount.ts";
import type { MemberId } from "../../membership/address.ts";
import { enrolmentWithPlainNames, type WithDirectory } from "../../membership/aliases.ts";
import { type EnrolmentBody, enrolledMember, type Fuel } from "../../membership/enrolment.ts";
import type { Epoch } from "../../membership/epoch.ts";
import type { GenesisBody } from "../../membership/genesis.ts";
import {
  MAIN_METERING_POINT,
  type MeteringPoint,
  meteringPointBody,
  meteringPointIdOf,
} from "../../membership/meteringPoints.ts";
import type { Policy } from "../../membership/policy.ts";
import type { RosterChange } from "../../membership/rosterDelta.ts";
import type { Block } from "../blocks/block.ts";
import { readRosterHistoryEntry } from "../chain/rosterHistoryEntry.ts";
import { scheduledChanges } from "../state/pendingChange.ts";
import type { LedgerState } from "../state/state.ts";

/** All past and present members, policies and bylaws of a street. */
export type StreetHistory = WithDirectory & {
  readonly households: ReadonlyMap<MemberId, EnrolmentBody>;
  /** Maps each replaced key to the key that replaced it. */
  readonly successors: ReadonlyMap<MemberId, MemberId>;
  /** The keys that were revoked. A later household may have the name of such a key. */
  readonly revoked: ReadonlySet<MemberId>;
  readonly policies: ReadonlyMap<number, Policy>;
  /** Sorted oldest first. */
  readonly bylaws: readonly DatedBylaws[];
};

/**
 * Creates the street's history as of a state.
 *
 * @param state the state before the first available block; keys replaced earlier are not known
 * @param epochs needed because a successor gateway is named only in a recovery, never in a block
 */
export function openStreetHistory(
  { members, directory }: GenesisBody,
  state: LedgerState,
  epochs: readonly Epoch[] = [],
): StreetHistory {
  const successors = epochs.flatMap(({ recovery }) => recovery?.successor ?? []);
  const households = new Map(
    [...members, ...successors].map(({ body }) => [
      enrolledMember(body),
      enrolmentWithPlainNames({ directory }, body),
    ]),
  );
  const empty = { successors: new Map(), revoked: new Set<MemberId>(), policies: new Map(), bylaws: [] };
  return withState({ ...(directory && { directory }), households, ...empty }, state);
}

/** Adds the members and policies of a state, which may be from any height. */
export function withState(history: StreetHistory, state: LedgerState): StreetHistory {
  const { roster, pendingChange } = state;
  const known = {
    ...withPrices(history, state),
    households: new Map([
      ...history.households,
      ...roster.added.map(
        ({ body }) => [enrolledMember(body), enrolmentWithPlainNames(history, body)] as const,
      ),
    ]),
  };
  const after = withPoints(known, roster.points ?? []);
  return scheduledChanges(pendingChange)
    .map(({ change }) => change)
    .reduce(withRosterChange, after);
}

/** Adds the policies and bylaws of a state, which may be from any height. */
export function withPrices(history: StreetHistory, { policies, council }: LedgerState): StreetHistory {
  return {
    ...withBylaws(history, council?.bylaws ?? []),
    policies: new Map([
      ...history.policies,
      ...policies.map(({ policy }) => [policy.version, policy] as const),
    ]),
  };
}

/** Adds the members that a roster change introduces. The change must have taken effect. */
export function withRosterChange(history: StreetHistory, change: RosterChange): StreetHistory {
  if (change.kind === "points")
    return withPoints(
      history,
      change.listed.map((point) => ({ ...point, gateway: change.gateway })),
    );
  if (change.kind === "revoke") return { ...history, revoked: new Set(history.revoked).add(change.member) };
  if (change.kind !== "admit" && change.kind !== "rekey") return history;
  const { body } = change.enrolment;
  const member = enrolledMember(body);
  const successors =
    change.kind === "rekey" && change.member !== member
      ? new Map(history.successors).set(change.member, member)
      : history.successors;
  return {
    ...history,
    households: new Map(history.households).set(member, enrolmentWithPlainNames(history, body)),
    successors,
  };
}

/** Adds the members that an entry of the membership history introduces. The entry is not verified. */
export function withRosterHistoryEntry(history: StreetHistory, entry: Uint8Array): StreetHistory {
  const read = readRosterHistoryEntry(entry);
  return read.kind === "accept" ? read.value.changes.reduce(withRosterChange, history) : history;
}

/**
 * Adds the members, policies and bylaws of the next block, which need not be verified. Returns the same
 * object if the block has none.
 */
export function withBlock(history: StreetHistory, { body }: Block): StreetHistory {
  let after = history;
  for (const { signed, refusal } of body.transactions) {
    const { content } = signed.transaction;
    if (refusal !== null) continue;
    if (content.kind === "policy") {
      const { policy } = content.signed;
      after = { ...after, policies: new Map(after.policies).set(policy.version, policy) };
    }
    if (content.kind === "roster") after = withRosterChange(after, content.change);
  }
  for (const { outcome, motion, enacted } of body.decisions ?? []) {
    if (enacted !== null) after = withBylaws(after, [enacted]);
    if (outcome === "carried" && motion.kind === "roster") after = withRosterChange(after, motion.change);
  }
  return after;
}

/**
 * Returns every key that a household has had, given its name or member id. The set is empty for an unknown
 * household. If a household has moved out and another has joined under its name, the name means the new one.
 */
export function keysOf(
  { households, successors, revoked }: StreetHistory,
  name: string,
): ReadonlySet<MemberId> {
  const named = [...households].filter(([id, body]) => body.name === name || id === name).map(([id]) => id);
  const present = named.filter((member) => !revoked.has(newestKeyOf(successors, member)));
  const keys = new Set(present.length > 0 ? present : named);
  // A site's account has a statement, just as a household does.
  if (keys.size === 0 && households.has(MAIN_METERING_POINT) && isSiteAccount(name))
    keys.add(name as string as MemberId);
  // A replaced key and its replacement belong to the same household, even if their names differ.
  for (let isGrowing = keys.size > 0; isGrowing;) {
    isGrowing = false;
    for (const [before, after] of successors) {
      if (keys.has(before) === keys.has(after)) continue;
      keys.add(before).add(after);
      isGrowing = true;
    }
  }
  return keys;
}

/**
 * Returns a function that gives the supplier's fuel under a policy version, or null for an unknown version.
 */
export function supplierFuelIn({ policies }: StreetHistory): (policyVersion: number) => Fuel | null {
  return (version) => policies.get(version)?.supplierFuel ?? null;
}

/**
 * Returns true if a member is a metering point. Unlike a household's, a point's id is not derived from its
 * key.
 */
export function isPointIn({ households }: StreetHistory, member: MemberId): boolean {
  const body = households.get(member);
  return body !== undefined && enrolledMember(body) !== member;
}

/**
 * Returns the keys that may have signed for a member. For a household this is its own key. A metering point
 * can move between gateways, so for a point it is the keys of all gateways.
 */
export function signingKeysOf(history: StreetHistory, member: MemberId): readonly Uint8Array[] {
  const signers = isPointIn(history, member)
    ? [...history.households.keys()].filter((id) => !isPointIn(history, id))
    : [member];
  return signers.flatMap((id) => history.households.get(id)?.publicKey ?? []);
}

/** Returns the key that has replaced a key in the end, or the key itself. */
export function newestKeyOf(successors: StreetHistory["successors"], member: MemberId): MemberId {
  let newest = member;
  // A key cannot return, but the history is not verified, so the number of steps is bounded.
  for (let steps = successors.size; steps > 0 && successors.has(newest); steps -= 1)
    newest = successors.get(newest) ?? newest;
  return newest;
}

function withPoints(history: StreetHistory, points: readonly MeteringPoint[]): StreetHistory {
  const households = new Map(history.households);
  for (const point of points) {
    const gateway = households.get(point.gateway);
    if (gateway !== undefined)
      households.set(
        meteringPointIdOf(point.name),
        enrolmentWithPlainNames(history, meteringPointBody(point, gateway)),
      );
  }
  return { ...history, households };
}

function withBylaws(history: StreetHistory, more: readonly DatedBylaws[]): StreetHistory {
  const byBeginning = new Map([...history.bylaws, ...more].map((dated) => [dated.from, dated]));
  return { ...history, bylaws: [...byBeginning.values()].sort((one, other) => one.from - other.from) };
}
