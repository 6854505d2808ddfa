/** `edso region backup` and `edso region restore`. */
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { Command } from "commander";
import { AppError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { writeNewFile } from "../../cli/shared/terminal/files.ts";
import { print } from "../../cli/shared/terminal/print.ts";
import { isAgentError } from "../../core/errors.ts";
import { renameDurably } from "../../files/durableFile.ts";
import { type BackupSummary, checkBackup } from "../backup/backupFormat.ts";
import { restoreBackup } from "../backup/restoreBackup.ts";
import type { RegionDependencies } from "../cli/dependencies.ts";
import { RegionError } from "../regionError.ts";
import { createStorage, dataDirectoryOf } from "./dataDirectory.ts";
import {
  type DataFlags,
  type NewStorageFlags,
  withDataOptions,
  withNewStorageOptions,
} from "./storageOptions.ts";
import { type Operator, withOperator } from "./withOperator.ts";

const AFTER_A_RESTORE =
  "The streets send their later totals again. Logins, added streets and other changes since then are lost, and tokens that were valid then work again. Check them with `edso region login list`.\n";

export function backupCommand(dependencies: RegionDependencies): Command {
  const command = new Command().argument("<file>", "new file for the backup");
  return withDataOptions(command).action(async (file: string, flags: DataFlags) => {
    if (existsSync(file)) throw new AppError("CLI_FILE_EXISTS", { path: file });
    const summary = await withOperator(flags, dependencies, (operator) => saveTo(file, operator));
    print(flags, dependencies, summary, () => `Saved ${contentText(summary)} to ${file}.\n`);
  });
}

export function restoreCommand(dependencies: RegionDependencies): Command {
  const command = new Command().argument("<file>", "file that `edso region backup` wrote");
  return withNewStorageOptions(command).action(async (file: string, flags: NewStorageFlags) => {
    const { env } = dependencies;
    await checkBackup(file);
    const source = { urlFile: flags.databaseUrlFile, env };
    const summary = await createStorage(dataDirectoryOf(flags, env), source, (database) =>
      restoreBackup(database, file),
    );
    const restored = `Restored ${contentText(summary)} as of ${summary.createdAt}.\n`;
    print(flags, dependencies, summary, () => restored + AFTER_A_RESTORE);
  });
}

/** The file gets its name only after it has been read back whole, so that no partial file passes as a backup. */
async function saveTo(file: string, operator: Operator): Promise<BackupSummary> {
  const unfinished = `${file}.${process.pid}.partial`;
  // The snapshot begins only when the file is open, because an unread snapshot would block the embedded database.
  async function* bytes(): AsyncGenerator<Uint8Array> {
    try {
      yield* await operator.stream("/backup");
    } catch (cause) {
      throw isAgentError(cause) ? cause : new RegionError("REGION_BACKUP_INTERRUPTED", {}, cause);
    }
  }
  try {
    await writeNewFile(unfinished, bytes(), 0o600);
    const summary = await checkBackup(unfinished);
    await renameDurably(unfinished, file);
    return summary;
  } finally {
    await rm(unfinished, { force: true }).catch(() => {});
  }
}

function contentText({ region, streets, rows }: BackupSummary): string {
  const counted = `${streets} ${streets === 1 ? "street" : "streets"} and ${rows} ${rows === 1 ? "row" : "rows"}`;
  return `the region "${escapeControls(region.name)}" with ${counted}`;
}
