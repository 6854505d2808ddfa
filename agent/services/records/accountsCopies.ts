/**
 * Stores and serves the encrypted copy of a street's accounts. A holder fetches the blocks that it lacks, and stores
 * the index last. A gateway that has an index therefore has its whole copy.
 *
 * @source docs/reference/protocol/copies.md, "The accounts' copy"
 */

import { type Hash, hashOf } from "../../core/hash.ts";
import type { Treasurer } from "../../core/ledger/state/treasurer.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { type CopyIndex, readCopyIndex } from "../../core/records/accountsCopy.ts";
import { BLOCK_NAME } from "../../core/records/backupCopy.ts";
import { rankedFor } from "../../core/records/holders.ts";
import { type RecordsAnswer, refusedWith } from "../../core/records/message.ts";
import type { TreasuryIo } from "../../ports/treasury.ts";
import { backoffTask } from "./backoffTask.ts";
import type { BillServer } from "./billServer.ts";
import { HOLDERS, hasRoom, keepBlocks, missingBlocks, storedBlock } from "./copyFolder.ts";
import { askGateway, type PeerModules, presentGateways, serveMembers } from "./peerRequests.ts";
import type { RecordsContext } from "./recordsContext.ts";

type Modules = PeerModules &
  Pick<RecordsContext, "disk" | "logger" | "refusals"> &
  Pick<TreasuryIo, "files"> & { readonly server: Pick<BillServer, "answer"> | null };

/** Owns the stored blocks and the handler for neighbours' requests. */
export class AccountsCopies {
  readonly #modules: Modules;
  readonly #due = backoffTask();
  /** The gateway that delivered the last block, which probably has the next one too. */
  #source: MemberId | null = null;

  constructor(modules: Modules) {
    this.#modules = modules;
  }

  start(): void {
    serveMembers(this.#modules, ["copy", "bills"], async (question) =>
      question.kind === "copy"
        ? this.#answer(question.digest)
        : (this.#modules.server?.answer(question) ?? refusedWith("TREASURER_OTHER")),
    );
  }

  stop(): void {
    this.#modules.line.serve(null);
  }

  /** Returns a verified block or index from this gateway or from the first neighbour that has it. */
  async block(digest: Hash, treasurer: MemberId | null): Promise<Uint8Array | null> {
    let block = await this.#stored(digest);
    const present = presentGateways(this.#modules);
    const likely = [this.#source, treasurer].flatMap((id) => present.filter((one) => one === id));
    for (const id of new Set([...likely, ...this.#ranked(present)]))
      block ??= await this.#blockOf(id, digest);
    return block;
  }

  /** Returns the gateways besides the treasurer's that are online and have the newest copy. */
  async holders({ gateway, revisions: [{ copy }] }: Treasurer): Promise<readonly MemberId[]> {
    const { self } = this.#modules;
    const asked = [self, ...presentGateways(this.#modules)].map(async (id) => {
      if (copy === null || id === gateway) return [];
      return (await (id === self ? this.#stored(copy) : this.#blockOf(id, copy))) === null ? [] : [id];
    });
    return (await Promise.all(asked)).flat();
  }

  /** Returns at most one such gateway. It asks the others only if the likeliest one lacks the copy. */
  async oneHolder(treasurer: Treasurer): Promise<readonly MemberId[]> {
    const { copy } = treasurer.revisions[0];
    const [first] = this.#ranked(presentGateways(this.#modules).filter((id) => id !== treasurer.gateway));
    if (copy !== null && first !== undefined && (await this.#blockOf(first, copy)) !== null) return [first];
    return (await this.holders(treasurer)).slice(0, 1);
  }

  /** Fetches the newest copy if this gateway is a holder or has been one, and deletes what is no longer needed. */
  async follow(treasurer: Treasurer): Promise<void> {
    const { self, files, ledger } = this.#modules;
    const { gateway, revisions } = treasurer;
    const names = (await files.names()).filter((name) => BLOCK_NAME.test(name));
    const others = [self, ...presentGateways(this.#modules)].filter((id) => id !== gateway);
    if (names.length === 0 && !this.#ranked(others).slice(0, HOLDERS).includes(self)) return;
    const { copy = null } = revisions.find((one) => one.copy !== null) ?? {};
    const settled = ledger.state.treasurer?.revisions[0].number;
    await this.#due(`${gateway} ${copy} ${settled} ${names.length} ${others.length}`, async () => {
      const isWhole = copy === null || gateway === self || (await this.#fetch(copy, treasurer));
      if (isWhole) await this.#sweep(treasurer, null);
      return isWhole;
    });
  }

  async #fetch(copy: Hash, treasurer: Treasurer): Promise<boolean> {
    const { files, disk, logger } = this.#modules;
    const encoded = await this.block(copy, treasurer.gateway);
    const index = encoded && readCopyIndex(encoded);
    if (encoded === null || index === null) return false;
    await this.#sweep(treasurer, index);
    const missing = await missingBlocks(files, index.blocks);
    if (missing.length === 0 && (await files.names()).includes(copy)) return true;
    await files.remove(copy);
    for (const { digest, bytes } of missing) {
      const block = (await hasRoom(disk)) ? await this.block(digest, treasurer.gateway) : null;
      if (block?.length !== bytes) return false;
      await files.write(digest, block);
    }
    await files.write(copy, encoded);
    logger.info("accounts.copy.stored", { copy, blocks: index.blocks.length, fetched: missing.length });
    return true;
  }

  /** Keeps the newest stored copy, and also the newest that is in a block, because a waiting revision can be lost. */
  async #sweep({ revisions }: Treasurer, arriving: CopyIndex | null): Promise<void> {
    const { files, ledger } = this.#modules;
    const names = await files.names();
    const kept: { readonly digest: Hash }[] = [...(arriving?.blocks ?? [])];
    for (const listed of [revisions, ledger.state.treasurer?.revisions ?? []]) {
      const { copy } = listed.find((one) => names.includes(one.copy ?? "")) ?? {};
      const encoded = copy && (await this.#stored(copy));
      if (encoded) kept.push({ digest: copy }, ...(readCopyIndex(encoded)?.blocks ?? []));
    }
    await keepBlocks(files, kept);
  }

  #stored(digest: Hash): Promise<Uint8Array | null> {
    return storedBlock(this.#modules.files, digest);
  }

  async #blockOf(holder: MemberId, digest: Hash): Promise<Uint8Array | null> {
    const answer = await askGateway(this.#modules, holder, { kind: "copy", digest });
    if (answer.kind !== "block") return null;
    if (hashOf(answer.block) !== digest) {
      this.#modules.refusals.note("RECORD_WRONG_CID", "records", holder);
      return null;
    }
    this.#source = holder;
    return answer.block;
  }

  async #answer(digest: Hash): Promise<RecordsAnswer> {
    const block = await this.#stored(digest);
    return block === null ? refusedWith("TREASURER_NO_COPY") : { kind: "block", block };
  }

  #ranked(gateways: readonly MemberId[]): readonly MemberId[] {
    return rankedFor(chainIdOf(this.#modules.ledger.next.genesis), gateways);
  }
}
