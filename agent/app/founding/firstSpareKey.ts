/** Names the spare key of a street that is being created. */

import { storePendingTransaction } from "../../config/stored/pendingTransactions.ts";
import { toHex } from "../../core/bytes.ts";
import { chainContext } from "../../core/ledger/state/context.ts";
import { openGenesisFile } from "../../core/membership/genesisFile.ts";
import type { Verify } from "../../core/signature.ts";
import type { Identity } from "../../ports/signer.ts";
import { signSteps, stepsOf } from "../admin/succession.ts";
import { AppError } from "../failures/appError.ts";
import type { OwnGateway } from "./ownGateway.ts";

/**
 * Stores the street's first transactions, which the agent adds to its queue when it starts. If the street is not created
 * after all, their signatures are valid in no other.
 */
export async function nameFirstSpareKey(
  { dataDirectory, verify }: OwnGateway,
  genesis: Uint8Array,
  admin: Identity,
  spare: Uint8Array,
): Promise<void> {
  for (const [at, signed] of (await signFirstSpareKey(genesis, verify, admin, spare)).entries())
    await storePendingTransaction(dataDirectory, at + 1, signed);
}

/**
 * Signs the street's first transactions, which name the spare key for each role of the admin key.
 *
 * @param genesis the contents of `genesis.cbor`
 */
export async function signFirstSpareKey(
  genesis: Uint8Array,
  verify: Verify,
  admin: Identity,
  spare: Uint8Array,
): Promise<readonly Uint8Array[]> {
  const file = openGenesisFile(genesis, verify);
  if (file.kind !== "accept") throw new AppError("GENESIS_REFUSED", { why: file.code });
  const context = chainContext(file.value, verify);

  const roles = {
    gridAdmin: { key: toHex(context.genesis.gridAdminKey), successor: null },
    regulator: { key: toHex(context.genesis.regulatorKey), successor: null },
  };
  return signSteps(context, 1, stepsOf(roles, [admin], spare));
}
