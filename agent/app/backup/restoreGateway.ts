/** Restores a gateway from a backup. The gateway may have voted since the backup, so it starts in `AMNESIA`. */

import { rm } from "node:fs/promises";
import { join } from "node:path";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import { parseConfig } from "../../config/settings/load.ts";
import { type Config, configJsonSchema } from "../../config/settings/schema.ts";
import { GENESIS_FILE_NAME } from "../../config/settings/selfContainedConfig.ts";
import { SCHEMA_FILE_NAME } from "../../config/settings/template.ts";
import { RESTORED_FILE } from "../../config/stored/accountsFiles.ts";
import { COMMUNITY_DIRECTORY, isCommunity } from "../../config/stored/communityFile.ts";
import { noteCopyContinued } from "../../config/stored/copyLineageFile.ts";
import { neighboursNoteFile } from "../../config/stored/neighboursNoteFile.ts";
import { LOST_SERIES, METER_SERIES_FILE, MQTT_SENSORS_FILE } from "../../config/stored/seriesFiles.ts";
import type { Identity } from "../../ports/signer.ts";
import { makeGatewayOwn } from "../access/makeGatewayOwn.ts";
import { countBatches } from "../accounts/sepa/batchFiles.ts";
import { configTextOf, KEYS_DIRECTORY, type StoredFile } from "./contents.ts";
import { fillDirectory } from "./directory.ts";
import { readPiece } from "./fullContents.ts";
import type { OpenedBackup } from "./openedBackup.ts";
import { OWNER_PATHS } from "./ownerPaths.ts";
import { type HistoryTools, type RestoredLedger, restoreHistory } from "./restoreHistory.ts";
import { writePieces } from "./writePieces.ts";

export type RestoreTools = HistoryTools & { loadIdentity(directory: string): Promise<Identity> };

export type RestoreOrder = {
  /** The absolute path of a missing or empty directory. */
  readonly directory: string;
  readonly interrupted: AbortSignal;
  /** Replaces the backup's `edso.yaml`. */
  readonly configText?: string;
};

/** `ledger` is null unless the backup is a full one. */
export type RestoredGateway = { readonly config: Config; readonly ledger: RestoredLedger | null };

const SECRET_MODE = 0o600;
const PUBLIC_MODE = 0o644;

/**
 * Fills the directory, or leaves it as it was. The vote journal comes before the keys, and the configuration last.
 * So after a power cut at any moment, no agent starts with these keys and wrongly believes that it has never voted.
 *
 * @throws AppError `RESTORE_NOT_EMPTY`, `BACKUP_DAMAGED`, `CLI_FILE_UNWRITABLE`; ConfigError; StoreError
 */
export async function restoreGateway(
  backup: OpenedBackup,
  { directory, interrupted, configText = configTextOf(backup.contents) }: RestoreOrder,
  tools: RestoreTools,
): Promise<RestoredGateway> {
  const { files, neighboursAt = null } = backup.contents;
  const config = parseConfig(configText, join(directory, CONFIG_FILE_NAME));
  const write = (some: readonly StoredFile[], mode = PUBLIC_MODE) => writePieces(directory, some, mode);
  const writeText = (name: string, text: string) => write([[name, new TextEncoder().encode(text)]]);
  const keys = files.filter(([name]) => name.startsWith(`${KEYS_DIRECTORY}/`));
  const owners = files.filter(([name]) => OWNER_PATHS.includes(name));
  const others = files.filter((one) => ![...keys, ...owners].includes(one) && one[0] !== CONFIG_FILE_NAME);
  let ledger: RestoredLedger | null = null;
  await fillDirectory(directory, interrupted, async () => {
    await write(others.filter(([name]) => name === GENESIS_FILE_NAME));
    await writePieces(directory, piecesOf(backup, interrupted), SECRET_MODE);
    if (backup.isFull) ledger = await restoreHistory(directory, tools, interrupted);
    await tools.createVoteJournal(directory, "restored");
    await neighboursNoteFile(directory).keep(neighboursAt);
    await noteCopyContinued(directory, backup.copy ? { order: backup.copy.order } : backup.contents);
    for (const folder of [".", COMMUNITY_DIRECTORY])
      if (folder === "." || isCommunity(join(directory, folder)))
        await writeText(join(folder, RESTORED_FILE), `${await countBatches(join(directory, folder))}`);
    for (const name of [METER_SERIES_FILE, MQTT_SENSORS_FILE]) await writeText(name, LOST_SERIES);
    await write(keys, SECRET_MODE);
    await write(others.filter(([name]) => name !== GENESIS_FILE_NAME));
    await tools.loadIdentity(join(directory, KEYS_DIRECTORY));
    await writeText(SCHEMA_FILE_NAME, `${JSON.stringify(configJsonSchema(), null, 2)}\n`);
    // The web UI of a new card has already made a certificate.
    for (const [name] of owners) await rm(join(directory, name), { force: true });
    await write(owners, SECRET_MODE);
    await makeGatewayOwn(directory);
    await writeText(CONFIG_FILE_NAME, configText);
  });
  return { config, ledger };
}

async function* piecesOf(backup: OpenedBackup, interrupted: AbortSignal): AsyncGenerator<StoredFile, void> {
  for await (const record of backup.records()) {
    interrupted.throwIfAborted();
    yield readPiece(record, backup.path);
  }
}
