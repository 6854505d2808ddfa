/** The street as the gateway of a data directory knows it, also before its first start. */
import { join } from "node:path";
import { loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { readOwnStreet } from "../../../agent/config/stored/directoryFiles.ts";
import { readerOf } from "../../../agent/core/membership/sealedDirectory.ts";

export async function streetAt(dataDirectory: string, verify = nodeVerifier().verify) {
  const { ledger } = await loadKeys(join(dataDirectory, "keys"));
  return readOwnStreet(
    { dataDirectory, genesisFile: join(dataDirectory, "genesis.cbor") },
    verify,
    readerOf(ledger),
  );
}
