/** A street of `dep1` and `dep2` with a directory. */

import { newGenesis } from "../../../agent/config/stored/newGenesis.ts";
import { type LedgerContext, ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import { contractsOf, NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { readGenesis } from "../../../agent/core/membership/readGenesis.ts";
import { learnSealed, readerOf } from "../../../agent/core/membership/sealedDirectory.ts";
import { testEnrolment, testGenesis, verify } from "../ledger/chainBuilder.ts";
import { signMessage } from "../ledger/fixtureSignatures.ts";
import { secretKeyOf } from "./memoryStreet.ts";

export const DIRECTORY_KEY = new Uint8Array(32).fill(7);

/** Returns the street's genesis file. */
export async function aliasedGenesis(version = NEWEST_PROTOCOL_VERSION): Promise<Uint8Array> {
  const { body } = testGenesis([testEnrolment("dep1"), testEnrolment("dep2")], {
    contracts: contractsOf(version),
  });
  const sign = async (message: Uint8Array) => signMessage(secretKeyOf("grid-admin"), message);
  return encodeGenesis(await newGenesis(body, { sign }, DIRECTORY_KEY));
}

/** Returns the street's context as the holder of the named test key reads it. */
export function readBy(file: Uint8Array, reader: string): LedgerContext {
  const read = readGenesis(file, verify);
  if (read.kind !== "accept") throw new Error(read.code);
  learnSealed(read.value.body, read.value.enclosure, readerOf(secretKeyOf(reader)));
  return ledgerContext(read.value, verify);
}
