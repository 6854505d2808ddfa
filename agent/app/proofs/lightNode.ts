/**
 * The storage of a light node. Its directory has a `HEIGHT.trail` file for each membership change and a
 * `HEIGHT.headers` file for each batch of headers. Files are written atomically, and only after their content
 * is verified.
 */

import { existsSync } from "node:fs";
import { mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { type Hash, ZERO_HASH } from "../../core/hash.ts";
import { type BlockHeader, blockHash } from "../../core/ledger/blocks/block.ts";
import type { KnownVoters } from "../../core/ledger/chain/knownVoters.ts";
import {
  MAX_ROSTER_HISTORY_ENTRY_BYTES,
  readRosterHistoryEntry,
} from "../../core/ledger/chain/rosterHistoryEntry.ts";
import {
  type CertifiedHeader,
  encodeHeaderRun,
  MAX_RUN_BYTES,
  RUN_HEADERS,
  readHeaderRun,
} from "../../core/ledger/proofs/headerRun.ts";
import {
  certificateOf,
  contextFromRosters,
  epochEndAt,
  rosterAfterEntry,
  validateDecision,
  validateEpoch,
} from "../../core/ledger/proofs/knownRosters.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { settledSeconds } from "../../core/records/register.ts";
import { accept, type Refusal, reject, type Verdict } from "../../core/verdict.ts";
import { replaceDurably } from "../../files/durableFile.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { AppError } from "../failures/appError.ts";

type Kind = "trail" | "headers";

/**
 * Owns the directory of a light node. Reads throw AppError `LIGHT_DAMAGED`, and writes throw
 * `CLI_FILE_UNWRITABLE`.
 */
export class LightNode {
  readonly #directory: string;
  readonly #context: LedgerContext;
  readonly #rosters: KnownVoters[] = [];
  /** The batch of headers that contains the head. */
  #run: readonly CertifiedHeader[] = [];

  private constructor(directory: string, context: LedgerContext) {
    this.#directory = directory;
    this.#context = context;
  }

  /**
   * Opens the directory and verifies the membership history and the head again. It skips anything that a
   * recovery has since discarded.
   */
  static async open(directory: string, context: LedgerContext): Promise<LightNode> {
    const node = new LightNode(directory, context);
    for (const at of await node.#heights("trail")) {
      const entry = await readInputFile(node.#path(at, "trail"), MAX_ROSTER_HISTORY_ENTRY_BYTES);
      const along = rosterAfterEntry(context, node.#rosters, entry);
      if (!isDiscardedByRecovery(along)) node.#rosters.push(node.#valueOrThrow(along, at, "trail"));
    }
    for (const at of (await node.#heights("headers")).toReversed())
      if (node.#run.length === 0) node.#run = await node.#runAt(at);
    await node.#hashAt(node.height);
    return node;
  }

  /** The height of the newest header, or 0 if there is none yet. */
  get height(): number {
    return this.#run.at(-1)?.header.height ?? 0;
  }

  get head(): Hash {
    const last = this.#run.at(-1);
    return last === undefined ? ZERO_HASH : blockHash(last.header);
  }

  /** The end of the newest block's last interval in Unix seconds, or 0 if there is no header yet. */
  get ledgerSeconds(): number {
    return settledSeconds(this.#context.genesis, { nextInterval: (this.#run.at(-1)?.header.to ?? -1) + 1 });
  }

  /** Returns true for a key that is in the roster of the newest block. */
  isMember(id: MemberId): boolean {
    const last = this.#run.at(-1);
    return (
      last !== undefined &&
      contextFromRosters(this.#context, this.#rosters, last.header.height).roster.byId.has(id)
    );
  }

  /** The height of the newest known membership change. */
  get rosterHistoryHeight(): number {
    return this.#rosters.at(-1)?.height ?? 0;
  }

  /**
   * Verifies and stores the next entry of the membership history, which is untrusted. Returns the entry's
   * height.
   */
  async addChange(entry: Uint8Array): Promise<Verdict<number>> {
    const read = readRosterHistoryEntry(entry);
    if (read.kind !== "accept") return read;
    const at = read.value.header.height;
    if (epochEndAt(this.#context, at) !== null) return accept(at);
    const along = rosterAfterEntry(this.#context, this.#rosters, entry);
    if (along.kind !== "accept") return along;
    await this.#write(at, "trail", entry);
    this.#rosters.push(along.value);
    return accept(at);
  }

  /**
   * Verifies and stores untrusted headers. Only the very first batch may start at any height, because a later
   * gap could hide a fork.
   *
   * @returns the reason why a header was rejected, or null if all were accepted. The headers before a
   *   rejected one are kept.
   * @throws AppError `LIGHT_FORKED`
   */
  async addHeaders(run: readonly CertifiedHeader[]): Promise<Refusal | null> {
    const changed = new Map<number, readonly CertifiedHeader[]>();
    try {
      for (const { header, certificate } of run) {
        if (this.height > 0 && header.height > this.height + 1)
          return reject(
            "BLOCK_WRONG_HEIGHT",
            `the gateway has no blocks between ${this.height} and ${header.height}`,
          );
        const next = { header, certificate: certificateOf(this.#context, header.height, certificate) };
        const decided = validateDecision(this.#context, this.#rosters, header, next.certificate);
        if (decided.kind !== "accept") return decided;
        await this.#refuseFork(next);
        if (header.height <= this.height) continue;
        this.#run = runOf(header.height) === runOf(this.height) ? [...this.#run, next] : [next];
        changed.set(runOf(header.height), this.#run);
      }
      return null;
    } finally {
      for (const [at, whole] of changed) await this.#write(at, "headers", encodeHeaderRun(whole));
    }
  }

  /**
   * Checks that the light node has seen the block with this hash at this height.
   *
   * @throws AppError `LIGHT_NO_BLOCK`, `LIGHT_FORKED`
   */
  async confirm(at: number, claimed: Hash): Promise<void> {
    const seen = await this.#hashAt(at);
    if (seen === null) throw new AppError("LIGHT_NO_BLOCK", { height: at, newestHeight: this.height });
    if (seen !== claimed) throw new AppError("LIGHT_FORKED", { height: at, seen, claimed });
  }

  /** Returns the stored header of a height after verifying it again, or null if there is none. */
  async headerAt(at: number): Promise<BlockHeader | null> {
    const run = runOf(at) >= runOf(this.height) ? this.#run : await this.#runAt(runOf(at));
    const found = run.find(({ header }) => header.height === at);
    if (found === undefined) return null;
    this.#valueOrThrow(
      validateDecision(this.#context, this.#rosters, found.header, found.certificate),
      runOf(at),
      "headers",
    );
    return found.header;
  }

  /**
   * Throws if a header conflicts with the stored chain. The conflicting header is saved, because together
   * with the stored one it proves who signed both histories.
   */
  async #refuseFork(next: CertifiedHeader): Promise<void> {
    const { header } = next;
    const isNext = header.height === this.height + 1;
    const seen = isNext ? this.head : await this.#hashAt(header.height);
    const claimed = isNext ? header.parentHash : blockHash(header);
    if (seen === null || seen === claimed) return;
    await this.#write(header.height, "fork", encodeHeaderRun([next]));
    throw new AppError("LIGHT_FORKED", { height: Math.min(header.height, this.height), seen, claimed });
  }

  async #hashAt(at: number): Promise<Hash | null> {
    const header = await this.headerAt(at);
    return header && blockHash(header);
  }

  async #runAt(at: number): Promise<readonly CertifiedHeader[]> {
    const path = this.#path(at, "headers");
    if (!existsSync(path)) return [];
    const run = this.#valueOrThrow(readHeaderRun(await readInputFile(path, MAX_RUN_BYTES)), at, "headers");
    return run.filter(({ header }) => !isDiscardedByRecovery(validateEpoch(this.#context, header)));
  }

  async #heights(kind: Kind): Promise<readonly number[]> {
    const names = existsSync(this.#directory) ? await readdir(this.#directory) : [];
    return names
      .flatMap((name) => new RegExp(`^(\\d+)\\.${kind}$`).exec(name)?.[1] ?? [])
      .map(Number)
      .sort((one, other) => one - other);
  }

  async #write(at: number, kind: Kind | "fork", content: Uint8Array): Promise<void> {
    const path = this.#path(at, kind);
    try {
      await mkdir(this.#directory, { recursive: true });
      await replaceDurably(path, content);
    } catch (cause) {
      throw new AppError("CLI_FILE_UNWRITABLE", { path }, cause);
    }
  }

  #valueOrThrow<Value>(verdict: Verdict<Value>, at: number, kind: Kind): Value {
    if (verdict.kind === "accept") return verdict.value;
    throw new AppError("LIGHT_DAMAGED", { why: `${this.#path(at, kind)}: ${verdict.code}` });
  }

  #path(at: number, kind: Kind | "fork"): string {
    return join(this.#directory, `${at}.${kind}`);
  }
}

function runOf(at: number): number {
  return at - (at % RUN_HEADERS);
}

function isDiscardedByRecovery(verdict: Verdict<unknown>): boolean {
  return verdict.kind !== "accept" && verdict.code === "RECOVERED_OTHERWISE";
}
