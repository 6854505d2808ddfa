/** Gives agents in one process real data directories and the real packer, with the copies and their channel in memory. */
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { keepBackupCode } from "../../../agent/app/backup/backupCodeFile.ts";
import { BackupCopier } from "../../../agent/app/backup/backupCopier.ts";
import { gatherCopy } from "../../../agent/app/backup/copyContents.ts";
import { ownCopyStore } from "../../../agent/app/backup/ownCopyStore.ts";
import { loadConfig } from "../../../agent/config/settings/load.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { chainIdOf, encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import type { HeldCopyStore, OpenCopies, OwnCopyStore } from "../../../agent/ports/copies.ts";
import type { RecordChannel, RecordFiles } from "../../../agent/ports/records.ts";
import type { RequestHandler } from "../../../agent/ports/transport.ts";
import { verifyOnce } from "../ledger/fixtureSignatures.ts";
import { CODE, writeIn } from "../storage/copiedGateway.ts";
import { type MemoryStreet, signerOf } from "../streets/memoryStreet.ts";

type Folder = Map<string, Uint8Array>;
type Send = () => Promise<Uint8Array | null>;

/** What a gateway's SD card has. The folder of its own copy is named `own`. */
export type Card = { readonly directory: string; readonly folders: Map<string, Folder> };

export class MemoryCopies {
  /** A gateway that starts without a card knows nothing of copies, like release 0.5.0. */
  readonly cards = new Map<string, Card>();
  /** Stands between a gateway and the one that it asks. */
  relay: (from: string, to: string, bytes: Uint8Array, send: Send) => Promise<Uint8Array | null> = (
    ...given
  ) => given[3]();
  /** Is told of each file that is written, and of each that is removed, with null. */
  onWrite: (name: string, folder: string, file: string, content: Uint8Array | null) => void = () => {};
  readonly #handlers = new Map<string, RequestHandler>();
  readonly #street: () => MemoryStreet;

  constructor(street: () => MemoryStreet) {
    this.#street = street;
  }

  /** Gives a gateway a card with its settings, keys and backup code. */
  async insertCard(name: string, directory: string): Promise<void> {
    const meter = `{ role: consumption, definition: eastron-sdm120, unitId: 1, serial: "${name}-1" }`;
    const settings = `name: ${name}\ndataDirectory: .\nlines:\n  - port: /dev/ttyUSB0\n    meters: [${meter}]\n`;
    await writeIn(directory, "edso.yaml", settings);
    await writeIn(directory, "genesis.cbor", encodeGenesis(this.#street().genesis));
    for (const key of ["ledger", "records", "transport"])
      await writeIn(directory, `keys/${key}.key`, randomBytes(64));
    await keepBackupCode(directory, CODE);
    this.cards.set(name, { directory, folders: new Map() });
  }

  /** Returns the modules of a gateway's run. It looks for the card only when the agent starts. */
  of(name: string): { readonly openCopies?: OpenCopies } {
    const openCopies: OpenCopies = async (_, position) => {
      const card = this.cards.get(name)!;
      return { own: this.#own(name, card, position), held: this.#held(name, card), line: this.#line(name) };
    };
    return this.cards.has(name) ? { openCopies } : {};
  }

  /** Sends a request to a gateway's handler. */
  async ask(peerId: string, to: string, bytes: Uint8Array): Promise<Uint8Array | null> {
    return (await this.#handlers.get(to)?.({ peerId, bytes })) ?? null;
  }

  #own(name: string, card: Card, position: Parameters<OpenCopies>[1]): OwnCopyStore {
    const { clock, genesis } = this.#street();
    const dataDirectory = card.directory;
    const configFile = join(dataDirectory, "edso.yaml");
    const copier = new BackupCopier({
      dataDirectory,
      chainId: chainIdOf(genesis.body),
      signer: signerOf(name),
      verify: verifyOnce,
      nowMs: () => clock.nowMs(),
      position,
    });
    const store = ownCopyStore({
      dataDirectory,
      namedFiles: [configFile, join(dataDirectory, "genesis.cbor")],
      files: this.#folder(name, card, "own"),
      copier: async () => copier,
      contents: () => gatherCopy({ configFile, config: loadConfig(configFile, {}), version: "1.0.0" }),
    });

    // The files are real, and the fake clock waits for them.
    return {
      ...store,
      pack: (folder) => clock.hold(store.pack(folder)),
      takeFrom: (copy) => clock.hold(store.takeFrom(copy)),
      supersede: (head) => clock.hold(store.supersede(head)),
    };
  }

  #held(name: string, card: Card): HeldCopyStore {
    return {
      owners: async () => [...card.folders.keys()].filter((one) => one !== "own") as MemberId[],
      folderOf: (owner) => this.#folder(name, card, owner),
      remove: async (owner) => void card.folders.delete(owner),
    };
  }

  #folder(name: string, { folders }: Card, folder: string): RecordFiles {
    return {
      names: async () => [...(folders.get(folder)?.keys() ?? [])],
      read: async (file) => folders.get(folder)?.get(file) ?? null,
      write: async (file, content) => {
        this.onWrite(name, folder, file, content);
        folders.set(folder, (folders.get(folder) ?? new Map()).set(file, content));
      },
      remove: async (file) => {
        this.onWrite(name, folder, file, null);
        folders.get(folder)?.delete(file);
      },
    };
  }

  #line(name: string): RecordChannel {
    return {
      ask: async (to, bytes) =>
        this.#street().hub.isOpen(name, to)
          ? this.relay(name, to, bytes, () => this.ask(name, to, bytes))
          : null,
      serve: (handler) => void (handler ? this.#handlers.set(name, handler) : this.#handlers.delete(name)),
    };
  }
}
