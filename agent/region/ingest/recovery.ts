/** Follows a street into a new epoch. */
import { equalBytes } from "../../core/bytes.ts";
import { chainContext, type LedgerContext } from "../../core/ledger/state/context.ts";
import { baseOf, type RecoveryBody } from "../../core/membership/epoch.ts";
import { epochsOf, type GenesisFile } from "../../core/membership/genesisFile.ts";
import { publicGenesisFile } from "../../core/region/upload.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import type { Queries } from "../database/database.ts";
import type { Region } from "../region.ts";
import type { StoredStreet } from "../streets/storedStreet.ts";
import { lastRowUpTo, rewind } from "./rewind.ts";

/** A verified genesis file that has more epochs than the stored one. */
export type Recovery = {
  readonly file: GenesisFile;
  readonly context: LedgerContext;
  /** The recoveries that the region does not know yet. */
  readonly added: readonly RecoveryBody[];
  /** The height up to which the stored blocks stay. */
  readonly keptHeight: number;
};

/** Compares a verified genesis file with the stored one. Returns null if it has no further epoch. */
export async function recoveryIn(
  queries: Queries,
  street: StoredStreet,
  stored: LedgerContext,
  file: GenesisFile,
): Promise<Verdict<Recovery | null, "BLOCK_WRONG_CHAIN" | "RECOVERED_OTHERWISE">> {
  const epochs = epochsOf(file);
  const other = stored.epochs.find(({ number, chainId }) => (epochs[number]?.chainId ?? chainId) !== chainId);
  if (other?.number === 0) return reject("BLOCK_WRONG_CHAIN", "the genesis is that of another street");
  if (other !== undefined) return reject("RECOVERED_OTHERWISE", `epoch ${other.number}`);
  const added = epochs.slice(stored.epochs.length).flatMap(({ recovery }) => recovery ?? []);
  if (added[0] === undefined) return accept(null);
  const base = baseOf(added[0]);
  const row = street.height < base.height ? null : await lastRowUpTo(queries, street.streetId, base.height);
  // After a fork, a recovery may continue the branch that the region has not stored.
  const isOnStoredBranch =
    row?.height === base.height ? row.hash === base.hash : street.forkedAtHeight === null;
  const keptHeight = isOnStoredBranch
    ? base.height
    : Math.min(base.height, (street.forkedAtHeight ?? base.height) - 1);
  return accept({ file, context: chainContext(file, stored.voters.verify), added, keptHeight });
}

/** Returns true if a recovery is signed neither by the GridAdmin's key as the region knows it, nor by a successor. */
export function hasRetiredKey({ gridAdminKey }: StoredStreet, { file, added }: Recovery): boolean {
  return added.some(
    ({ line = [] }) =>
      ![file.genesis.body.gridAdminKey, ...line.map(({ successor }) => successor)].some((key) =>
        equalBytes(key, gridAdminKey),
      ),
  );
}

/** Stores the new genesis, deletes what the recovery discards, and returns the street to save. */
export async function applyRecovery(
  region: Region,
  queries: Queries,
  street: StoredStreet,
  { file, keptHeight }: Recovery,
): Promise<StoredStreet> {
  const rewound = await rewind(region, queries, street, keptHeight);
  await queries.query("update street set genesis = $2 where street_id = $1", [
    street.streetId,
    publicGenesisFile(file),
  ]);
  return { ...rewound, epoch: file.recoveries.length, forkedAtHeight: null, abandoned: null };
}
