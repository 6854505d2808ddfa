/** What the field engineer's commands ask of the computer and of a gateway's keys. */
import { existsSync } from "node:fs";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { linuxMachine } from "../adapters/machine/linuxMachine.ts";
import { loadKeys } from "../adapters/signer/keyFiles.ts";
import { nodeVerifier } from "../adapters/signer/nodeVerifier.ts";
import { dataDisk } from "../adapters/store/dataDisk.ts";
import { readOwnStreet } from "../config/directoryFiles.ts";
import { readOwnEnrolment } from "../config/ownEnrolment.ts";
import type { Config } from "../config/schema.ts";
import { readerOf } from "../core/membership/sealedDirectory.ts";
import type { Machine } from "../ports/machine.ts";
import { ownMember } from "../services/ownMember.ts";
import { publicIdentity } from "./identity.ts";

export const machine: Machine = { ...linuxMachine(), disk: (directory) => dataDisk(directory).look() };

/** Judged for the owner of the data directory, so that root may ask, too. */
export async function verifyKeys({ dataDirectory, genesisFile, name }: Config): Promise<void> {
  const keys = await loadKeys(join(dataDirectory, "keys"), (await stat(dataDirectory)).uid);
  if (!existsSync(genesisFile)) return;
  const context = await readOwnStreet(
    { dataDirectory, genesisFile },
    nodeVerifier().verify,
    readerOf(keys.ledger),
  );
  ownMember(context, publicIdentity(keys), name, await readOwnEnrolment(dataDirectory));
}
