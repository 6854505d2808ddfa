/**
 * Fetches the plaintext names for the aliases on the ledger from peers, and serves them to members.
 *
 * @source docs/concepts/privacy.md, "The directory"
 */

import { backOff } from "../../base/backOff.ts";
import { contextAt } from "../../core/ledger/state/context.ts";
import { ACTIVE_AFTER } from "../../core/ledger/transactions/applyRosterChange.ts";
import { aliasesIn } from "../../core/membership/aliases.ts";
import { aliasOf, type Directory, MAX_PLAIN_NAMES } from "../../core/membership/directory.ts";
import { MAX_ENCLOSURE_BYTES } from "../../core/membership/enclosure.ts";
import { type DirectoryReader, plainNamesIn, sealDirectory } from "../../core/membership/sealedDirectory.ts";
import { height } from "../../core/units.ts";
import { encodeDirectoryRequest } from "../../core/wire/directoryRequest.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Transport } from "../../ports/transport.ts";
import type { LedgerService } from "../ledger/ledger.ts";

/** The part of the directory that is local to this gateway. */
export type OwnDirectory = DirectoryReader & {
  /** This gateway's name, area and serial numbers. */
  readonly plainNames: readonly string[];
  readonly keep: (directory: Directory) => Promise<void>;
};

/** The dependencies of {@link DirectoryKeeper}. */
export type DirectoryModules = {
  readonly ledger: Pick<LedgerService, "state" | "next" | "onCommit" | "onHeight">;
  readonly transport: Pick<Transport, "peers" | "request">;
  readonly clock: Pick<Clock, "after">;
  readonly logger: Logger;
  readonly onFault: (error: unknown) => void;
};

const LIMITS = { timeoutMs: 10_000, maxAnswerBytes: MAX_ENCLOSURE_BYTES } as const;
/**
 * The pause between rounds of requests. It doubles after each unsuccessful round, because anybody can put an
 * alias on the ledger that has no name behind it.
 */
const PAUSE_MS = { first: 1_000, longest: 3_600_000 } as const;

/**
 * Returns the encrypted directory for a peer, or null if the peer is neither a member nor about to become
 * one.
 */
export function answerDirectory(
  { next, state }: Pick<LedgerService, "state" | "next">,
  peerId: string,
  wantsKey: boolean,
): Uint8Array | null {
  const { directory } = next.genesis;
  const { members } = contextAt(next, state, height(state.height + ACTIVE_AFTER)).roster;
  const asker = members.find((member) => member.peerId === peerId);
  if (asker === undefined || directory?.isOpen !== true) return null;
  return sealDirectory(directory.key, directory.plainNames, wantsKey ? [asker.publicKey] : []);
}

/**
 * Keeps the directory complete. It accepts only names whose alias is on the ledger, and sends no requests
 * while none is missing.
 */
export class DirectoryKeeper {
  readonly #modules: DirectoryModules;
  readonly #directory: Directory;
  readonly #own: OwnDirectory;
  readonly #missing = new Set<string>();
  #stops: readonly Cancel[] = [];
  #cancel: Cancel = () => {};
  #retries = 0;
  #isAsking = false;
  #kept: Promise<void> = Promise.resolve();

  constructor(modules: DirectoryModules, directory: Directory, own: OwnDirectory) {
    this.#modules = modules;
    this.#directory = directory;
    this.#own = own;
  }

  start(): void {
    const { ledger } = this.#modules;
    let head = ledger.state.height;
    this.#stops = [
      this.#directory.onChange(() => this.#keep()),
      ledger.onCommit(({ block }) => {
        const stated = aliasesIn(block.body.transactions);
        if (stated.length > 0) this.#want(stated);
      }),
      ledger.onHeight((at) => {
        // A snapshot can add aliases without the transactions that introduced them.
        if (at > head + 1) this.#want([]);
        head = at;
      }),
    ];

    if (this.#directory.isOpen) {
      this.#directory.learn(this.#own.plainNames);
      this.#keep();
    }
    this.#want([]);
  }

  async stop(): Promise<void> {
    for (const stop of [...this.#stops, this.#cancel]) stop();
    this.#stops = [];
    await this.#kept;
  }

  #want(stated: readonly string[]): void {
    const { next, state } = this.#modules.ledger;
    const inUse = new Set(aliasesIn([next.genesis.members, next.epochs, state]));
    this.#directory.evictUnused(inUse);
    if (this.#missing.size > MAX_PLAIN_NAMES) this.#missing.clear();
    for (const alias of [...inUse, ...stated]) this.#missing.add(alias);
    this.#retries = 0;
    this.#askIn(0);
  }

  #isWanting(): boolean {
    for (const alias of this.#missing)
      if (this.#directory.plainNameOf(alias) !== undefined) this.#missing.delete(alias);
    return this.#stops.length > 0 && this.#missing.size > 0;
  }

  #askIn(delayMs: number): void {
    const { clock, onFault } = this.#modules;
    this.#cancel();
    if (this.#isWanting() && !this.#isAsking)
      this.#cancel = clock.after(delayMs, () => void this.#askRound().catch(onFault));
  }

  async #askRound(): Promise<void> {
    const linked = this.#modules.transport.peers().filter(({ connected }) => connected);
    this.#isAsking = true;
    for (const { peerId } of linked) if (this.#isWanting()) await this.#ask(peerId);
    this.#isAsking = false;
    this.#askIn(backOff(this.#retries, PAUSE_MS.first, PAUSE_MS.longest));
    if (linked.length > 0) this.#retries += 1;
  }

  async #ask(peerId: string): Promise<void> {
    const directory = this.#directory;
    const request = encodeDirectoryRequest(!directory.isOpen);
    const sealed = await this.#modules.transport.request(peerId, request, LIMITS).catch(() => null);
    const offered = sealed === null ? [] : plainNamesIn(directory, sealed, this.#own);
    if (!directory.isOpen) return;
    const wanted = offered.filter((plainName) => this.#missing.has(aliasOf(directory.key, plainName)));
    directory.learn([...this.#own.plainNames, ...wanted]);
  }

  #keep(): void {
    this.#kept = this.#kept
      .then(() => this.#own.keep(this.#directory))
      .catch((error: unknown) => this.#modules.logger.warn("directory.not-kept", { reason: String(error) }));
  }
}
