/** Receives a backup from the setup wizard, shows what it contains, and restores it. */

import { randomBytes } from "node:crypto";
import { appendFile, mkdir, rm, stat, statfs } from "node:fs/promises";
import type { Audit } from "../../app/access/audit.ts";
import { openBackup } from "../../app/backup/openBackup.ts";
import type { OpenedBackup } from "../../app/backup/openedBackup.ts";
import { RecoveryError } from "../../app/backup/recoveryError.ts";
import { restoreGateway } from "../../app/backup/restoreGateway.ts";
import { checkFile } from "../../app/backup/sealedStream.ts";
import { checkMagic } from "../../app/backup/sealing.ts";
import { installStaged, restoringPaths } from "../../app/backup/stagedRestore.ts";
import { unwritable } from "../../app/backup/writePieces.ts";
import { type ExportItem, readExportItems } from "../../app/ledger/exportFormat.ts";
import { Turns } from "../../base/turns.ts";
import { streamInputFile } from "../../files/inputFile.ts";
import { AccountsError } from "../accounts/accountsError.ts";
import { codeOf } from "../pageError.ts";
import type { PageParts } from "../pageParts.ts";
import type { RestoreRequest } from "./recoveryRequests.ts";
import type { RestoreView } from "./recoveryViews.ts";
import { configWithPorts, previewOf } from "./restorePreview.ts";

/** The disk holds the file, the export in it and the ledger at the same time. */
const COPIES = 3;
const ID_BYTES = 16;

/** Holds one restore. Opening and restoring can take minutes, so the browser polls {@link Restoring.view}. */
export class Restoring {
  view: RestoreView = { kind: "idle" };
  readonly #parts: PageParts;
  readonly #turns = new Turns();
  #upload: { readonly size: number; received: number } | null = null;
  #opened: OpenedBackup | null = null;

  constructor(parts: PageParts) {
    this.#parts = parts;
  }

  /**
   * Stores a piece of the file. The first piece discards any earlier file.
   *
   * @throws RecoveryError `RESTORE_NO_SPACE`; AppError `BACKUP_FOREIGN`; AccountsError `PAGE_UPLOAD_GONE`
   */
  receive({ at, size }: Readonly<Record<"at" | "size", number>>, piece: Uint8Array): Promise<void> {
    const { root, upload: path } = restoringPaths(this.#parts.modules.dataDirectory);
    return this.#whenFree(async () => {
      if (at === 0) {
        checkMagic(piece, "the file");
        [this.view, this.#upload, this.#opened] = [{ kind: "idle" }, null, null];
        await rm(root, { recursive: true, force: true });
        await mkdir(root, { mode: 0o700 }).catch(unwritable(root));
        const { bavail, bsize } = await statfs(root);
        if (COPIES * size > bavail * bsize) throw new RecoveryError("RESTORE_NO_SPACE");
        this.#upload = { size, received: 0 };
      }
      const upload = this.#upload;
      if (upload?.size !== size || upload.received !== at || at + piece.length > size)
        throw new AccountsError("PAGE_UPLOAD_GONE");
      await appendFile(path, piece, { mode: 0o600 }).catch(unwritable(path));
      upload.received += piece.length;
    });
  }

  open(passphrase: string): Promise<RestoreView> {
    const { modules, installer } = this.#parts;
    return this.#whenFree(async () => {
      if (this.#upload === null || this.#upload.received !== this.#upload.size)
        throw new AccountsError("PAGE_UPLOAD_GONE");
      return this.#run({ kind: "opening" }, async () => {
        const file = await checkFile(restoringPaths(modules.dataDirectory).upload);
        this.#opened = await installer.inTurn(() => openBackup(file, passphrase));
        const id = randomBytes(ID_BYTES).toString("hex");
        return { kind: "opened", preview: { id, ...(await previewOf(this.#opened, modules)) } };
      });
    });
  }

  /** Restores the backup that the preview with this id has shown. */
  start({ id, ports }: RestoreRequest, audit: Audit): Promise<RestoreView> {
    const { modules, installer } = this.#parts;
    return this.#whenFree(async () => {
      const backup = this.#opened;
      if (backup === null || this.view.kind !== "opened" || this.view.preview.id !== id)
        throw new AccountsError("PAGE_UPLOAD_GONE");
      const configText = await configWithPorts(backup, ports, modules);
      const { staged: directory } = restoringPaths(modules.dataDirectory);
      return this.#run({ kind: "restoring", percent: null }, async () => {
        const tools = { ...modules.recovery, readExport: (path: string) => this.#readExport(path) };
        await rm(directory, { recursive: true, force: true });
        await restoreGateway(
          backup,
          { directory, configText, interrupted: new AbortController().signal },
          tools,
        );
        await installer.replaceGateway(() => installStaged(modules.dataDirectory));
        [this.#upload, this.#opened] = [null, null];
        await audit({ action: "restored", subject: backup.contents.name });
        return { kind: "done" };
      });
    });
  }

  #whenFree<Result>(act: () => Promise<Result>): Promise<Result> {
    return this.#turns.take(async () => {
      if (["opening", "restoring"].includes(this.view.kind)) throw new AccountsError("PAGE_BUSY");
      await this.#parts.installer.expectReplaceable();
      return act();
    });
  }

  #run(meanwhile: RestoreView, job: () => Promise<RestoreView>): RestoreView {
    const { work, modules } = this.#parts;
    this.view = meanwhile;
    work.add(job);
    void job()
      .catch((error: unknown): RestoreView => {
        modules.logger.error("page.restore.failed", error);
        return { kind: "failed", code: codeOf(error) };
      })
      .then((view) => {
        this.view = view;
        work.delete(job);
      });
    return meanwhile;
  }

  #readExport(path: string): AsyncIterable<ExportItem> {
    return readExportItems(path, this.#withProgress(path));
  }

  async *#withProgress(path: string): AsyncGenerator<Uint8Array, void> {
    const { size } = await stat(path);
    let done = 0;
    for await (const piece of streamInputFile(path)) {
      yield piece;
      done += piece.length;
      this.view = { kind: "restoring", percent: Math.floor((100 * done) / size) };
    }
  }
}
