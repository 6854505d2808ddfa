/** Gives agents in one process their real accounts on disk, with the copies and their channel in memory. */

import { recordFiles } from "../../../agent/adapters/records/recordFiles.ts";
import { billStoresOf } from "../../../agent/app/accounts/delivery/billStores.ts";
import { deleteHandedOver } from "../../../agent/app/accounts/treasury/provenHandover.ts";
import { revisionsOf } from "../../../agent/app/accounts/treasury/revisions.ts";
import { StoredAccounts } from "../../../agent/app/accounts/treasury/storedAccounts.ts";
import { COPY_PACKING } from "../../../agent/app/backup/copyPacking.ts";
import { hasKnownRevisions } from "../../../agent/config/stored/accountsFiles.ts";
import { hasPersonalData } from "../../../agent/config/stored/formerAccountsFiles.ts";
import { chainIdOf } from "../../../agent/core/membership/genesis.ts";
import type { RecordFiles } from "../../../agent/ports/records.ts";
import type { RequestHandler } from "../../../agent/ports/transport.ts";
import type { BillStores, Treasury, TreasuryIo } from "../../../agent/ports/treasury.ts";
import type { MemoryStreet } from "../streets/memoryStreet.ts";

export class MemoryTreasuries {
  /** The data directories by the names of their gateways. A gateway without one can still hold the copy. */
  readonly directories = new Map<string, string>();
  /** The size of each response that a gateway has received, by its name. */
  readonly received: [name: string, bytes: number][] = [];
  /** True if the gateways that have a data directory send and fetch bills. Set it before the first write. */
  deliversBills = false;
  /** Stands between a gateway and the one that it asks. */
  relay: (
    from: string,
    to: string,
    bytes: Uint8Array,
    send: () => Promise<Uint8Array | null>,
  ) => Promise<Uint8Array | null> = (_, __, ___, send) => send();
  /** Is told of each file of the copy that is written, and of each that is removed, with null. */
  onWrite: (name: string, content: Uint8Array | null) => void = () => {};
  readonly #disks = new Map<string, Map<string, Uint8Array>>();
  readonly #handovers = new Map<string, Uint8Array | null>();
  readonly #handlers = new Map<string, RequestHandler>();
  readonly #street: () => MemoryStreet;

  constructor(street: () => MemoryStreet) {
    this.#street = street;
  }

  /** Returns the files of the copy on a gateway. */
  disk(name: string): Map<string, Uint8Array> {
    this.#disks.set(name, this.#disks.get(name) ?? new Map());
    return this.#disks.get(name)!;
  }

  of(name: string, peerId = name): Treasury {
    return {
      handover: {
        read: () => this.#handovers.get(name) ?? null,
        keep: async (bytes) => void this.#handovers.set(name, bytes),
      },
      hasPersonalData: () => this.directories.has(name) && hasPersonalData(this.directories.get(name)!),
      hasWritten: () => this.directories.has(name) && hasKnownRevisions(this.directories.get(name)!),
      open: async () => {
        // Loading the code takes real time, which the fake clock does not see.
        await this.#street().clock.hold(import("../../../agent/services/records/accountsSharing.ts"));
        return this.#io(name, peerId);
      },
    };
  }

  /** A gateway without power would never answer, and this channel has no timeout. */
  cutPower(peerId: string): void {
    this.#handlers.delete(peerId);
  }

  /** Sends a request to a gateway's handler. */
  async ask(peerId: string, to: string, bytes: Uint8Array): Promise<Uint8Array | null> {
    return (await this.#handlers.get(to)?.({ peerId, bytes })) ?? null;
  }

  /** The files are real, and the fake clock waits for them. */
  #billsIn(directory: string): BillStores {
    const { clock, genesis } = this.#street();
    const held = <Calls extends object>(calls: Calls): Calls =>
      Object.fromEntries(
        Object.entries(calls).map(([name, one]) => [
          name,
          typeof one === "function" ? (...asked: unknown[]) => clock.hold(one(...asked)) : held(one),
        ]),
      ) as Calls;
    return held(
      billStoresOf(new StoredAccounts(directory, chainIdOf(genesis.body)), recordFiles, () => clock.nowMs()),
    );
  }

  #io(name: string, peerId: string): TreasuryIo {
    const { clock, hub, genesis } = this.#street();
    const disk = this.disk(name);
    const files: RecordFiles = {
      names: async () => [...disk.keys()],
      read: async (file) => disk.get(file) ?? null,
      write: async (file, content) => {
        this.onWrite(name, content);
        disk.set(file, content);
      },
      remove: async (file) => {
        if (disk.delete(file)) this.onWrite(name, null);
      },
    };
    const ask = async (to: string, bytes: Uint8Array) => {
      const answer = hub.isOpen(peerId, to)
        ? await this.relay(name, to, bytes, () => this.ask(peerId, to, bytes))
        : null;
      this.received.push([name, answer?.length ?? 0]);
      return answer ?? null;
    };
    const accounts = () => new StoredAccounts(this.directories.get(name)!, chainIdOf(genesis.body));
    const directory = this.deliversBills ? this.directories.get(name) : undefined;
    return {
      ...(directory !== undefined && { bills: this.#billsIn(directory) }),
      files,
      line: {
        ask,
        serve: (handler) =>
          void (handler ? this.#handlers.set(peerId, handler) : this.#handlers.delete(peerId)),
      },
      nextRevision: (request) =>
        clock.hold(revisionsOf(accounts(), { files, packing: COPY_PACKING })(request)),
      deleteHandedOver: (source, isStillFormer) =>
        clock.hold(deleteHandedOver(source, accounts(), isStillFormer)),
    };
  }
}
