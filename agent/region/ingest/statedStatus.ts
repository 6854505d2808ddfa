/**
 * Decides what the region takes from a status that only one gateway has signed. A false number lasts until an honest
 * gateway uploads the next block, because no stated height counts for more than the street can have reached.
 */
import { equalBytes } from "../../core/bytes.ts";
import { encode } from "../../core/codec.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { SuccessionStatement } from "../../core/membership/successionStatement.ts";
import { DELEGATION_FORM, type StreetStatus } from "../../core/region/streetStatus.ts";
import type { AuthorityKeys, ChainFacts } from "../../core/region/verifyUpload.ts";
import type { StoredStreet } from "../streets/storedStreet.ts";

/** A verified status, and who stated it. */
export type Statement = {
  readonly genesis: ChainFacts["genesis"];
  readonly status: StreetStatus;
  readonly sender: MemberId;
  readonly nowMs: number;
};

/** Returns true if a status is not older than the street's head or than the stored status. */
export function isCurrent(street: StoredStreet, statement: Statement): boolean {
  const stated = Math.min(street.statedHeight, reachableHeight(street, statement));
  return statement.status.height >= Math.max(street.height, stated);
}

/**
 * Returns true if the street's row has the numbers and keys of a status. The heights may differ, as long as the
 * row's status is that of its head and the given one is at most one block newer.
 */
export function isAlreadyStated(street: StoredStreet, status: StreetStatus, keys: AuthorityKeys): boolean {
  const none = new Uint8Array();
  return (
    street.statedBy !== null &&
    street.statedHeight === street.height &&
    status.height <= street.height + 1 &&
    street.adminSequence === status.adminSequence &&
    street.regulatorNumber === status.instructions.regulator &&
    street.supplierNumber === status.instructions.supplier &&
    equalBytes(street.supplierKey ?? none, status.supplierKey ?? none) &&
    equalBytes(street.delegation ?? none, storedDelegation(status) ?? none) &&
    equalBytes(street.gridAdminKey, keys["grid-admin"]) &&
    equalBytes(street.regulatorKey, keys.regulator)
  );
}

/** Returns the street with the numbers of a current status. They replace the stored ones even if they are lower. */
export function withStatus(street: StoredStreet, statement: Statement): StoredStreet {
  const { status, sender } = statement;
  const statedHeight = Math.min(status.height, reachableHeight(street, statement));
  return {
    ...street,
    statedBy: sender,
    statedHeight,
    statedOldest: Math.min(status.oldest, statedHeight + 1),
    adminSequence: status.adminSequence,
    supplierKey: status.supplierKey,
    delegation: storedDelegation(status),
    regulatorNumber: status.instructions.regulator,
    supplierNumber: status.instructions.supplier,
  };
}

/**
 * Returns the street with the keys to which the successions lead. A key is replaced only by its own successors, so
 * the holder of a former key cannot bring it back or name another successor with it.
 */
export function withKeys(
  street: StoredStreet,
  { genesis, status: { successions } }: Statement,
): StoredStreet {
  return {
    ...street,
    gridAdminKey: keyFrom(street.gridAdminKey, genesis.gridAdminKey, successions["grid-admin"]),
    regulatorKey: keyFrom(street.regulatorKey, genesis.regulatorKey, successions.regulator),
  };
}

function storedDelegation({ delegation }: StreetStatus): Uint8Array | null {
  return delegation === undefined ? null : encode(DELEGATION_FORM.write(delegation));
}

function keyFrom(stored: Uint8Array, first: Uint8Array, line: readonly SuccessionStatement[]): Uint8Array {
  const keys = [first, ...line.map(({ successor }) => successor)];
  return keys.some((key) => equalBytes(key, stored)) ? (keys.at(-1) ?? first) : stored;
}

/** Each block settles at least one interval that has ended. */
function reachableHeight(
  { height, settledUntil, intervalMs }: StoredStreet,
  { genesis, nowMs }: Statement,
): number {
  const settledMs = settledUntil?.getTime() ?? genesis.firstInterval * intervalMs;
  return height + Math.max(0, Math.floor((nowMs - settledMs) / intervalMs));
}
