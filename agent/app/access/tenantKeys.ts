/**
 * Ends a tenant's device keys with the tenancy. Such a key reads the flat's power, which then belongs to somebody else.
 *
 * @source docs/reference/surplus-outputs.md, "Device keys"
 */

import { deviceOfHash } from "../../config/stored/ownerFiles.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { onLedger } from "../../core/membership/aliases.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { meteringPointIdOf } from "../../core/membership/meteringPoints.ts";
import { flatNameOf } from "../../core/surplus/deviceNames.ts";
import { type OwnerAccess, removeKey } from "./ownerAccess.ts";

export type SiteTenancies = { readonly state: LedgerState; readonly genesis: GenesisBody };

/** Removes each device key whose flat has changed hands since the key was created. */
export async function endFormerTenantsKeys(
  access: OwnerAccess,
  { state, genesis }: SiteTenancies,
  nowMs: number,
): Promise<void> {
  const { files } = access;
  const { intervalMs } = genesis;
  const { keys } = await files.choices();

  // A stored key without a date counts as the present tenant's.
  const dated = keys.map((key) =>
    deviceOfHash(key.hash) === null ? key : { ...key, createdAtMs: key.createdAtMs ?? nowMs },
  );
  if (dated.some((key, at) => key.createdAtMs !== keys[at]?.createdAtMs)) await files.choose({ keys: dated });

  for (const { name, hash, createdAtMs = nowMs } of dated) {
    const device = deviceOfHash(hash);
    if (device === null) continue;

    const flat = meteringPointIdOf(onLedger(genesis, flatNameOf(device)));
    const hasMoved = state.accounts?.tenancies.some(
      ({ point, from }) => point === flat && createdAtMs < from * intervalMs && from * intervalMs <= nowMs,
    );
    if (hasMoved) await removeKey(access, name);
  }
}
