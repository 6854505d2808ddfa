/** Assembles a site's second copy. */

import { openStickFolder } from "../adapters/records/stickFolder.ts";
import type { BackupCopier, GatherContents } from "../app/backup/backupCopier.ts";
import { MAX_MANIFEST_BYTES } from "../app/backup/copyManifest.ts";
import type { Config } from "../config/settings/schema.ts";
import { readsSiteMeters, STICK_DIRECTORY } from "../config/settings/secondCopy.ts";
import {
  lastCopiedBill,
  noteCopiedBills,
  startCountingCopiedBills,
} from "../config/stored/billNumberFiles.ts";
import type { LedgerContext } from "../core/ledger/state/context.ts";
import type { Verify } from "../core/signature.ts";
import type { SecondCopyIo, StickOutcome } from "../ports/secondCopy.ts";

export type SecondCopyParts = {
  readonly config: Config;
  readonly context: LedgerContext;
  readonly verify: Verify;
  readonly copier: () => Promise<BackupCopier>;
  readonly gather: GatherContents;
};

/** This much of the ledger's id tells sites with the same name apart. */
const ID_CHARACTERS = 8;

export function secondCopyIo(parts: SecondCopyParts): SecondCopyIo {
  const { config } = parts;
  const { dataDirectory, secondCopy } = config;
  return {
    wantsWitness: secondCopy === "witness",
    copyToStick: secondCopy === "stick" ? () => copyToOwnStick(parts) : null,
    startCounting: async (lastBill) => {
      if (readsSiteMeters(config)) await startCountingCopiedBills(dataDirectory, lastBill);
    },
    lastCopiedBill: () => lastCopiedBill(dataDirectory),
    noteCopiedBills: (lastBill) => noteCopiedBills(dataDirectory, lastBill),
  };
}

async function copyToOwnStick({
  config,
  context,
  copier,
  ...others
}: SecondCopyParts): Promise<StickOutcome> {
  const { genesis, roster } = context;
  const place = {
    stickDirectory: config.stickDirectory ?? STICK_DIRECTORY,
    dataDirectory: config.dataDirectory,
    folderName: `edso-${genesis.microgridId}-${roster.chainId.slice(0, ID_CHARACTERS)}-${config.name}`,
    maxBytes: MAX_MANIFEST_BYTES,
  };
  const { copyToStick } = await import("../app/backup/copyToStick.ts");
  return copyToStick({
    ...others,
    dataDirectory: config.dataDirectory,
    copier: await copier(),
    openStick: () => openStickFolder(place),
  });
}
