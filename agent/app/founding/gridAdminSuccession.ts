/**
 * Determines the GridAdmin's current key. Only the ledger records key changes, so this queries the running
 * agent.
 */
import type { LocalApi } from "../../api/endpoints.ts";
import { CODES } from "../../codes/codes.ts";
import { equalBytes, fromHex } from "../../core/bytes.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import type { SuccessionStatement } from "../../core/membership/successionStatement.ts";
import type { Identity } from "../../ports/signer.ts";
import { FoundingError } from "./foundingError.ts";

/**
 * Returns the key succession statements that lead from the key in the genesis to the current key.
 *
 * @throws ApiError
 */
export async function gridAdminLine(
  agent: Pick<LocalApi, "charter">,
): Promise<readonly SuccessionStatement[]> {
  return (await agent.charter()).gridAdminLine.map(({ successor, sequence, signature }) => ({
    successor: fromHex(successor),
    sequence,
    signature: fromHex(signature),
  }));
}

/**
 * Returns `admin` if it has the GridAdmin's current key.
 *
 * @throws FoundingError `FOUNDING_KEY_FORMER`, `FOUNDING_KEY_OTHER`; ApiError
 */
export async function currentGridAdmin(
  admin: Identity,
  genesis: GenesisBody,
  agent: Pick<LocalApi, "charter">,
): Promise<Identity> {
  refuseOtherKey(admin.publicKey, genesis, await gridAdminLine(agent));
  return admin;
}

/**
 * Checks that `publicKey` is the GridAdmin's current key, which is the last key in `line`.
 *
 * @throws FoundingError `FOUNDING_KEY_FORMER`, `FOUNDING_KEY_OTHER`
 */
export function refuseOtherKey(
  publicKey: Uint8Array,
  { gridAdminKey, microgridId }: GenesisBody,
  line: readonly SuccessionStatement[],
): void {
  const keys = [gridAdminKey, ...line.map(({ successor }) => successor)];
  const place = keys.findIndex((key) => equalBytes(key, publicKey));
  if (place === line.length) return;
  const next = line.length === 0 ? CODES.FOUNDING_KEY_OTHER.next : CODES.FOUNDING_KEY_FORMER.next;
  if (place < 0)
    throw new FoundingError("FOUNDING_KEY_OTHER", `this is not the GridAdmin key of ${microgridId}`, next);
  throw new FoundingError(
    "FOUNDING_KEY_FORMER",
    `a successor has replaced this key as the GridAdmin of ${microgridId}`,
    next,
  );
}
