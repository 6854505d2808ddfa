/** Reads and writes a street's queue. A caller that writes must hold the lock on the street's row. */

import { equalBytes, toHex } from "../../core/bytes.ts";
import { decode } from "../../core/codec.ts";
import type { RegionDelegates } from "../../core/ledger/state/regionState.ts";
import { transactionId } from "../../core/ledger/state/transaction.ts";
import { DELEGATION_FORM, type Delegation } from "../../core/region/streetStatus.ts";
import type { Queries } from "../database/database.ts";
import type { DeploymentKind, DeploymentState, Reason } from "./api.ts";
import { readDeployable, transactionOf } from "./deployable.ts";
import { type Entry, type LedgerPosition, type Queue, queueOf } from "./streetQueue.ts";

/** The columns of {@link PositionRow}, for a statement that selects from `street`. */
export const POSITION_COLUMNS = `street.epoch, street.admin_sequence, street.regulator_number, street.supplier_number,
  street.grid_admin_key, street.regulator_key, street.supplier_key, street.height, street.stated_height,
  street.settled_until, street.stated_by, street.delegation,
  (select max(version) from street_policy where street_policy.street_id = street.street_id) as newest_policy`;

export type PositionRow = Readonly<
  Record<
    "epoch" | "admin_sequence" | "regulator_number" | "supplier_number" | "height" | "stated_height",
    number
  >
> & {
  readonly grid_admin_key: Uint8Array;
  readonly regulator_key: Uint8Array;
  readonly supplier_key: Uint8Array | null;
  readonly settled_until: Date | null;
  /** Null until the street has stated its numbers, also after a recovery. */
  readonly stated_by: string | null;
  readonly delegation: Uint8Array | null;
  readonly newest_policy: number | null;
};

/** A row of `deployment_street` for a street that was not left out. */
export type EntryRow = {
  readonly street_id: number;
  readonly deployment_id: number;
  readonly kind: DeploymentKind;
  readonly state: DeploymentState;
  readonly is_open: boolean;
  readonly code: string | null;
  readonly reason: Reason | null;
  readonly height: number | null;
  readonly place: number;
  readonly content: Uint8Array;
  readonly signer_key: Uint8Array;
  readonly is_delegated: boolean;
  readonly expires_at: Date | null;
} & (
  | { readonly sequence: null }
  | {
      readonly sequence: number;
      readonly epoch: number;
      readonly admin_key: Uint8Array;
      readonly signature: Uint8Array;
    }
);

export function positionOf(row: PositionRow): LedgerPosition {
  const { delegates = null, sequence = 0 } = delegationOf(row) ?? {};
  return {
    epoch: row.epoch,
    isDelegated: delegates !== null,
    adminSequence: delegates === null ? row.admin_sequence : sequence,
    numbers: {
      policy: row.newest_policy ?? 0,
      regulator: row.regulator_number,
      supplier: row.supplier_number,
    },
    gridAdminKey: delegates?.gridAdminKey ?? row.grid_admin_key,
    regulatorKey: delegates?.regulatorKey ?? row.regulator_key,
    supplierKey: row.supplier_key,
    isCurrent: row.stated_by !== null && row.height >= row.stated_height,
    settledUntilMs: row.settled_until?.getTime() ?? 0,
  };
}

/**
 * Returns true if the region has published keys, and they are neither a street's delegates nor its own GridAdmin.
 */
export function lacksDelegation(position: LedgerPosition, published: RegionDelegates | null): boolean {
  if (published === null) return false;
  const isOtherRegulator = position.isDelegated && !equalBytes(position.regulatorKey, published.regulatorKey);
  return isOtherRegulator || !equalBytes(position.gridAdminKey, published.gridAdminKey);
}

/** Tells a signing command who must sign a street's transactions. */
export function signingFacts(position: LedgerPosition, published: RegionDelegates | null) {
  const { gridAdminKey, isDelegated } = position;
  return {
    gridAdminKey: toHex(gridAdminKey),
    isDelegated,
    lacksDelegation: lacksDelegation(position, published),
  };
}

/** Returns null if the street has never delegated. */
export function delegationOf({ delegation }: PositionRow): Delegation | null {
  const read = delegation && decode(delegation, DELEGATION_FORM.read, delegation.length);
  return read?.kind === "accept" ? read.value : null;
}

export function entryOf(row: EntryRow): Entry {
  const { kind, state, code, reason, height, place } = row;
  const content = readDeployable(kind, row.content);
  if (content === null) throw new RangeError(`deployment ${row.deployment_id} is damaged`);
  return {
    kind,
    state,
    code,
    reason,
    height,
    place,
    content,
    deployment: row.deployment_id,
    signerKey: row.signer_key,
    isDelegated: row.is_delegated,
    expiresMs: row.expires_at?.getTime() ?? null,
    isOpen: row.is_open,
    admin:
      row.sequence === null
        ? null
        : { sequence: row.sequence, epoch: row.epoch, key: row.admin_key, signature: row.signature },
  };
}

/** Returns a street's open entries by place, with the closed ones whose transactions are named. */
export async function readEntries(
  queries: Queries,
  streetId: number,
  transactions: readonly string[] = [],
): Promise<readonly Entry[]> {
  const rows = await queries.query<EntryRow>(
    `select * from deployment_street where street_id = $1 and (is_open or transaction_id = any($2::text[]))
     order by place`,
    [streetId, transactions],
  );
  return rows.map(entryOf);
}

/** Returns what the region knows of a street's ledger. The street must exist. */
export async function readPosition(queries: Queries, streetId: number): Promise<LedgerPosition> {
  const [row] = await queries.query<PositionRow>(
    `select ${POSITION_COLUMNS} from street where street_id = $1`,
    [streetId],
  );
  if (row === undefined) throw new RangeError(`there is no street ${streetId}`);
  return positionOf(row);
}

/** Brings a street's open entries up to date, and stores those that have changed. */
export async function updateQueue(
  queries: Queries,
  streetId: number,
  open: readonly Entry[],
  position: LedgerPosition,
  nowMs: number,
): Promise<Queue> {
  const queue = queueOf(open, position, nowMs);
  for (const entry of queue.entries) if (!open.includes(entry)) await writeState(queries, streetId, entry);
  return queue;
}

/** Stores the state of an entry, and the GridAdmin's signature. */
export async function writeState(
  queries: Queries,
  streetId: number,
  entry: Omit<Entry, "kind" | "place" | "signerKey" | "expiresMs">,
): Promise<void> {
  const { admin, content } = entry;
  await queries.query(
    `update deployment_street set state = $3, is_open = $4, code = $5, reason = $6, height = $7,
       sequence = $8, epoch = $9, admin_key = $10, signature = $11, transaction_id = $12
     where street_id = $1 and deployment_id = $2`,
    [
      ...[streetId, entry.deployment, entry.state, entry.isOpen, entry.code, entry.reason, entry.height],
      ...[admin?.sequence ?? null, admin?.epoch ?? null, admin?.key ?? null, admin?.signature ?? null],
      admin && transactionId(transactionOf(content, admin.sequence, entry)),
    ],
  );
}
