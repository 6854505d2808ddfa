/**
 * Requests updates without root, one at a time, and reports how they go. A file is passed on in pieces, so that
 * nothing unverified is stored.
 */

import type { UndoneSystemUpdate } from "../../ports/updateReport.ts";
import type { UpdateConnection, UpdateOutcome, Updater, UpdateSetup } from "../../ports/updater.ts";
import { AppError } from "../failures/appError.ts";

export type UpdatesView = {
  readonly version: string;
  readonly setup: UpdateSetup | null;
  readonly step: Awaited<ReturnType<Updater["step"]>>;
  readonly last: UpdateOutcome | null;
  readonly systemUndone: UndoneSystemUpdate | null;
};

export type FilePiece = {
  /** The browser chooses it, so that pieces of two browsers are never mixed. */
  readonly id: string;
  readonly offset: number;
  readonly isLast: boolean;
  readonly bytes: Uint8Array;
};

type Upload = {
  readonly id: string;
  readonly connection: UpdateConnection;
  readonly silence: NodeJS.Timeout;
  size: number;
};

/** A browser that sends no piece for this long has given up. */
const SILENCE_MS = 90_000;

export class RequestedUpdates {
  readonly #updater: Updater;
  readonly #version: string;
  #isWaiting = false;
  #upload: Upload | null = null;
  /** The updater stores no outcome if the version was already installed. */
  #outcome: UpdateOutcome | null = null;

  constructor(updater: Updater, version: string) {
    this.#updater = updater;
    this.#version = version;
  }

  async view(): Promise<UpdatesView> {
    const isWaiting = this.#isWaiting;
    const step = (await this.#updater.step()) ?? (isWaiting ? "preparing" : null);
    const stored = await this.#updater.last();
    const own = this.#outcome;
    const last = own === null || (stored !== null && stored.at > own.at) ? stored : own;
    const systemUndone = await this.#updater.systemUndone();
    return { version: this.#version, setup: await this.#updater.setup(), step, last, systemUndone };
  }

  /**
   * Lets the updater download from `url`, or from the configured URL if it is null.
   *
   * @throws AppError `UPDATE_NO_PACKAGE`, `UPDATE_BUSY`
   */
  async download(url: URL | null): Promise<void> {
    (await this.#open(url?.href ?? "configured")).end();
  }

  /** @throws AppError `UPDATE_NO_PACKAGE`, `UPDATE_BUSY`, or `UPDATE_ENDED` if the piece continues no upload */
  async take({ id, offset, isLast, bytes }: FilePiece): Promise<void> {
    if (offset === 0) {
      const connection = await this.#open("file");
      const silence = setTimeout(() => this.#endUpload(), SILENCE_MS).unref();
      this.#upload = { id, connection, silence, size: 0 };
    }
    const upload = this.#upload;
    if (upload?.id !== id || upload.size !== offset) throw new AppError("UPDATE_ENDED");
    upload.size += bytes.length;
    upload.silence.refresh();
    await upload.connection.write(bytes);
    if (isLast) this.#endUpload();
  }

  async #open(source: string): Promise<UpdateConnection> {
    const { setup, step } = await this.view();
    if (setup === null) throw new AppError("UPDATE_NO_PACKAGE");
    if (step !== null || this.#isWaiting) throw new AppError("UPDATE_BUSY");
    const connection = this.#updater.open(source);
    this.#isWaiting = true;
    void connection.outcome.then((outcome) => {
      this.#endUpload();
      [this.#outcome, this.#isWaiting] = [outcome, false];
    });
    return connection;
  }

  #endUpload(): void {
    clearTimeout(this.#upload?.silence);
    this.#upload?.connection.end();
    this.#upload = null;
  }
}
