/** Assembles what the copies of the gateways' backups need. */

import { join } from "node:path";
import { heldCopyFolders } from "../adapters/records/heldCopyFolders.ts";
import { recordFiles } from "../adapters/records/recordFiles.ts";
import { BACKUP_COPY_PROTOCOL, recordChannel } from "../adapters/transport/records/recordChannel.ts";
import type { BackupCopier, CopierModules, GatherContents } from "../app/backup/backupCopier.ts";
import type { CopiedGateway } from "../app/backup/copyContents.ts";
import { MAX_MANIFEST_BYTES } from "../app/backup/copyManifest.ts";
import { ownCopyStore } from "../app/backup/ownCopyStore.ts";
import { readsSiteMeters } from "../config/settings/secondCopy.ts";
import { chainIdOf } from "../core/membership/genesis.ts";
import type { CopiesIo } from "../ports/copies.ts";
import type { RunningLedger } from "../ports/treasury.ts";
import type { Running } from "./records.ts";

const COPIES_DIRECTORY = "copies";

export type CopiesModules = Running &
  CopiedGateway &
  Pick<CopierModules, "signer" | "verify" | "position"> & { readonly ledger: RunningLedger };

export async function openCopiesIo(modules: CopiesModules): Promise<CopiesIo> {
  const { config, configFile, context, clock } = modules;
  const { dataDirectory } = config;
  const directory = join(dataDirectory, COPIES_DIRECTORY);

  let loading: Promise<BackupCopier> | undefined;
  const copier = () => {
    loading ??= import("../app/backup/backupCopier.ts").then(({ BackupCopier }) => {
      const chainId = chainIdOf(context.genesis);
      return new BackupCopier({ ...modules, dataDirectory, chainId, nowMs: () => clock.nowMs() });
    });
    return loading;
  };

  const gather = contentsOf(modules);
  const isSite = readsSiteMeters(config) || config.secondCopy !== undefined;
  const site = isSite ? await import("./secondCopy.ts") : null;
  return {
    ...(site && { secondCopy: site.secondCopyIo({ ...modules, copier, gather }) }),
    own: ownCopyStore({
      dataDirectory,
      namedFiles: [configFile, config.genesisFile],
      files: recordFiles(join(directory, "own"), MAX_MANIFEST_BYTES),
      copier,
      contents: gather,
    }),
    held: heldCopyFolders(directory),
    line: await recordChannel(modules.visitorAccess.node, modules, BACKUP_COPY_PROTOCOL),
  };
}

/** Says what this gateway's copy contains. */
function contentsOf(modules: CopiesModules): GatherContents {
  return async () => {
    const { gatherCopy } = await import("../app/backup/copyContents.ts");
    const { loadKeys } = await import("../adapters/signer/keyFiles.ts");

    // Keys that a failing card has damaged must not replace the copy that has the sound ones.
    await loadKeys(join(modules.config.dataDirectory, "keys"));
    if (!readsSiteMeters(modules.config)) return gatherCopy(modules);
    return (await import("../app/backup/siteCopy.ts")).gatherSiteCopy(modules, modules.ledger);
  };
}
