/** A street of real agents that hold the copies of each other's backups. An interval lasts an hour. */
import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { CopiesApi } from "../../../agent/api/copies.ts";
import { copyKeyOf } from "../../../agent/app/backup/copyKey.ts";
import { readPiece } from "../../../agent/app/backup/fullContents.ts";
import { openCopy } from "../../../agent/app/backup/openCopy.ts";
import { COPY_LINEAGE_FILE } from "../../../agent/config/stored/copyLineageFile.ts";
import { graceMs } from "../../../agent/core/consensus/timing.ts";
import { type MemberId, memberIdOf } from "../../../agent/core/membership/address.ts";
import { type BackupIndex, readBackupIndex } from "../../../agent/core/records/backupCopy.ts";
import { HOUR_MS } from "../../../agent/core/units.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { type Card, MemoryCopies } from "../fakes/memoryCopies.ts";
import { verifyOnce } from "../ledger/fixtureSignatures.ts";
import { CODE, writeIn } from "../storage/copiedGateway.ts";
import { INTERVAL_MS, MemoryStreet, type StreetOptions, signerOf } from "./memoryStreet.ts";

export type CopyingOptions = Partial<StreetOptions> & {
  /** The gateways that know nothing of copies. */
  readonly outdated?: readonly string[];
  /** Is called before the first block. */
  readonly prepare?: (street: CopyingStreet) => void;
};

export const idOf = (name: string): MemberId => memberIdOf(signerOf(name).publicKey);

/** Runs a test once the gateways have delivered their first copies. */
export function withCopies(
  options: CopyingOptions,
  use: (street: CopyingStreet) => Promise<void>,
): Promise<void> {
  return withTemporaryDirectory(async (root) => {
    const copying = new CopyingStreet(root, options);
    const { street, copies } = copying;
    try {
      for (const { name } of street.gateways) {
        if (!options.outdated?.includes(name)) await copies.insertCard(name, join(root, name));
        if (!options.newcomers?.includes(name)) await street.restart(name);
      }
      options.prepare?.(copying);
      await copying.pass(2);
      await use(copying);
      assert.equal(
        street.gateways.flatMap(({ faults }) => faults),
        [],
      );
    } finally {
      await street.stop();
    }
  });
}

export class CopyingStreet {
  readonly street: MemoryStreet;
  readonly copies: MemoryCopies = new MemoryCopies(() => this.street);
  readonly #root: string;
  #cards = 0;

  constructor(root: string, options: CopyingOptions) {
    this.#root = root;
    const moreModules = (name: string) => this.copies.of(name);
    this.street = new MemoryStreet({ gateways: 4, intervalMs: HOUR_MS, ...options, moreModules });
  }

  /** Lets hours pass. Only the time around each block is simulated. */
  async pass(hours: number): Promise<void> {
    const { clock } = this.street;
    for (let passed = 0; passed < hours; passed += 1) {
      clock.leapTo((Math.floor(clock.nowMs() / HOUR_MS) + 1) * HOUR_MS - INTERVAL_MS);
      await clock.advance(graceMs(HOUR_MS) + 3 * INTERVAL_MS);
    }
  }

  /** Jumps ahead, and then lets one hour pass. */
  async skip(hours: number): Promise<void> {
    this.street.clock.leapTo(this.street.clock.nowMs() + hours * HOUR_MS);
    await this.pass(1);
  }

  api(name: string): CopiesApi {
    return this.street.gateway(name).agent.copies;
  }

  card(name: string): Card {
    return this.copies.cards.get(name)!;
  }

  write(name: string, path: string, content: string | Uint8Array): Promise<void> {
    return writeIn(this.card(name).directory, path, content);
  }

  /** Returns the files that a gateway holds for an owner. */
  folder(holder: string, owner = "dep1"): Map<string, Uint8Array> | undefined {
    return this.copies.cards.get(holder)?.folders.get(idOf(owner));
  }

  /** Returns the gateways that have any file of an owner. */
  holders(owner = "dep1"): readonly string[] {
    return [...this.copies.cards.keys()].filter((name) => this.folder(name, owner) !== undefined);
  }

  index(holder: string, owner = "dep1"): BackupIndex | null {
    return readBackupIndex(this.folder(holder, owner)?.get("index") ?? null, verifyOnce);
  }

  /** Opens dep1's copy at a holder, and returns its files as texts. */
  async filesAt(holder: string, code = CODE): Promise<Readonly<Record<string, string>>> {
    const index = this.index(holder)!;
    const folder = this.folder(holder)!;
    const block = async (digest: string) => folder.get(digest) ?? null;
    const opened = await openCopy({ index, block }, await copyKeyOf(code, index.head), holder);
    const files = [...opened.contents.files];
    for await (const record of opened.records()) files.push(readPiece(record, holder));
    return Object.fromEntries(files.map(([path, content]) => [path, Buffer.from(content).toString()]));
  }

  /** Returns a new card with the gateway's present files, and without its copies or the note of their origin. */
  async cloneCard(name: string): Promise<Card> {
    this.#cards += 1;
    const directory = join(this.#root, `card-${this.#cards}`);
    await cp(this.card(name).directory, directory, { recursive: true });
    await rm(join(directory, COPY_LINEAGE_FILE));
    return { directory, folders: new Map() };
  }

  /** Stops a gateway and disconnects it. */
  off(name: string): Promise<void> {
    return this.street.gateway(name).stop();
  }

  /** Starts a gateway again, on another card if one is given. */
  async on(name: string, card = this.card(name)): Promise<void> {
    await this.off(name);
    this.copies.cards.set(name, card);
    await this.street.restart(name);
  }

  faults(name: string): Promise<readonly string[]> {
    const faults = this.street
      .gateway(name)
      .agent.status()
      .then(({ health }) => health.faults);
    return faults.then((all) =>
      all.flatMap(({ code, severity }) => (code.startsWith("BACKUP_") ? `${code} ${severity}` : [])),
    );
  }
}
