/** Derives from a genesis file what signatures for its street are bound to. */
import type { Hash } from "../../core/hash.ts";
import { type Transaction, transactionSignBytes } from "../../core/ledger/state/transaction.ts";
import { chainIdOf, type GenesisBody } from "../../core/membership/genesis.ts";
import { epochsOf, openGenesisFile } from "../../core/membership/genesisFile.ts";

export type StreetIdentity = Pick<GenesisBody, "microgridId" | "intervalMs" | "mode" | "regulatorKey"> & {
  /** The chain id of the genesis, to which instructions are bound. */
  readonly chainId: Hash;
  /** The newest epoch, to which transactions are bound. */
  readonly epoch: { readonly number: number; readonly chainId: Hash };
  /** True if the region signs as the street's delegate. The street refuses what was signed in the wrong way. */
  readonly isDelegated: boolean;
};

/**
 * Returns null if the bytes are not a genesis file. It does not verify the signatures within the file, which would
 * take minutes for a large region. The chain ids are hashes of the content, so whatever is signed for a changed
 * file is void in the real street.
 */
export function identityOf(genesisFile: Uint8Array, isDelegated: boolean): StreetIdentity | null {
  const read = openGenesisFile(genesisFile, () => true);
  const epoch = read.kind === "accept" ? epochsOf(read.value).at(-1) : undefined;
  if (read.kind !== "accept" || epoch === undefined) return null;
  const { body } = read.value.genesis;
  const { microgridId, intervalMs, mode, regulatorKey } = body;
  return {
    microgridId,
    intervalMs,
    mode,
    regulatorKey,
    isDelegated,
    chainId: chainIdOf(body),
    epoch: { number: epoch.number, chainId: epoch.chainId },
  };
}

/** Returns the bytes that the street's GridAdmin signs for a transaction. */
export function adminSignBytes({ epoch }: StreetIdentity, transaction: Transaction): Uint8Array {
  return transactionSignBytes(transaction, epoch.chainId, epoch.number);
}
