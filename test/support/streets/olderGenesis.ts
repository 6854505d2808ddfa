/** Gives a new genesis an older protocol version. No command creates such a street, but stored ones must go on. */
import { readFile, writeFile } from "node:fs/promises";
import { openSigner } from "../../../agent/adapters/signer/fileSigner.ts";
import { loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { signPolicy } from "../../../agent/app/prices/signPolicy.ts";
import { contractsOf, SINCE } from "../../../agent/core/membership/contracts.ts";
import { encodeGenesis, genesisSignBytes } from "../../../agent/core/membership/genesis.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import { readGenesis } from "../../../agent/core/membership/readGenesis.ts";

/**
 * Rewrites a genesis file that no gateway has started with yet.
 *
 * @param adminKeys the directory of the GridAdmin's keys, which must also have signed the policies
 */
export async function lowerProtocolVersion(file: string, adminKeys: string, version: number): Promise<void> {
  const read = readGenesis(await readFile(file), () => true);
  if (read.kind !== "accept") throw new Error(`${file}: ${read.code}`);
  const admin = openSigner((await loadKeys(adminKeys)).ledger);

  const policies = read.value.body.policies.map(({ policy }) => signPolicy(admin, fitted(policy, version)));
  const body = { ...read.value.body, contracts: contractsOf(version), policies: await Promise.all(policies) };
  const signature = await admin.sign(genesisSignBytes(body));
  await writeFile(file, encodeGenesis({ ...read.value, body, signature }));
}

function fitted(policy: Policy, version: number): Policy {
  if (policy.tariff === undefined || version >= SINCE.communities) return policy;
  const { community: _, ...tariff } = policy.tariff;
  return { ...policy, tariff };
}
