/** Assembles what the revisions, the copy and the bills of a street's accounts need. It is loaded once there is a treasurer. */

import { join } from "node:path";
import { recordFiles } from "../adapters/records/recordFiles.ts";
import { ACCOUNTS_COPY_PROTOCOL, recordChannel } from "../adapters/transport/records/recordChannel.ts";
import { billStoresOf } from "../app/accounts/delivery/billStores.ts";
import { revisionsOf } from "../app/accounts/treasury/revisions.ts";
import { StoredAccounts } from "../app/accounts/treasury/storedAccounts.ts";
import { MAX_MANIFEST_BYTES } from "../app/backup/copyManifest.ts";
import { COPY_PACKING } from "../app/backup/copyPacking.ts";
import { COPY_DIRECTORY } from "../config/stored/accountsFiles.ts";
import { chainIdOf } from "../core/membership/genesis.ts";
import type { TreasuryIo } from "../ports/treasury.ts";
import type { Running } from "./records.ts";

export async function openTreasuryIo(dataDirectory: string, running: Running): Promise<TreasuryIo> {
  const line = await recordChannel(running.visitorAccess.node, running, ACCOUNTS_COPY_PROTOCOL);
  const files = recordFiles(join(dataDirectory, COPY_DIRECTORY), MAX_MANIFEST_BYTES);
  const accounts = new StoredAccounts(dataDirectory, chainIdOf(running.context.genesis));
  const nextRevision = revisionsOf(accounts, { files, packing: COPY_PACKING });
  return {
    files,
    line,
    nextRevision,
    deleteHandedOver: async (source, isStillFormer) => {
      const { deleteHandedOver } = await import("../app/accounts/treasury/provenHandover.ts");
      return deleteHandedOver(source, accounts, isStillFormer);
    },
    bills: billStoresOf(accounts, recordFiles, () => running.clock.nowMs()),
  };
}
