/**
 * Checks a street with mixed releases: what each release stores and votes for, and whether enough of them can continue.
 */
import type { Message } from "../../../../agent/core/consensus/message.ts";
import type { Hash } from "../../../../agent/core/hash.ts";
import type { ChainEntry } from "../../../../agent/core/ledger/chain/chain.ts";
import type { Gateway } from "../gateway.ts";
import type { Said } from "../gatewayWorld.ts";
import { releaseForBlock } from "./expectedRelease.ts";

/** Checks the releases of one run. */
export class ReleaseWatch {
  readonly faults: string[] = [];
  readonly #proposed = new Map<Hash, number>();
  /** The release needed at each height for the blocks that have received a COMMIT. */
  readonly #prepared = new Map<number, number>();

  /** Returns the oldest release that can read the block of a vote. */
  releaseForVote(message: Message): number {
    if (message.kind === "proposal" && message.body !== null) return releaseForBlock(message.body);
    const blockHash = message.kind === "round-change" ? message.preparedHash : message.blockHash;
    return blockHash === null ? 0 : (this.#proposed.get(blockHash) ?? 0);
  }

  /** Returns the oldest release that can read every block that a later round may have to propose again. */
  releaseForPrepared(height: number): number {
    return this.#prepared.get(height) ?? 0;
  }

  /** Checks a message that an honest or Byzantine gateway has stored or sent. */
  sawSaid({ release, options }: Gateway, said: Said): void {
    if (said.channel !== "votes") return;
    const { message } = said;
    const { kind, height } = message;
    const needed = this.releaseForVote(message);
    if (kind === "proposal") this.#proposed.set(message.blockHash, needed);
    if (kind === "commit") this.#prepared.set(height, Math.max(needed, this.releaseForPrepared(height)));
    if (options.isSound && kind !== "round-change" && needed > release)
      this.faults.push(`RELEASE: ${options.name} on ${release} signs a ${kind} that needs ${needed}`);
  }

  /** Checks a block that an honest gateway is about to store. */
  sawStored({ release, options }: Gateway, { block, height }: ChainEntry): void {
    if (releaseForBlock(block) > release)
      this.faults.push(
        `RELEASE: ${options.name} on ${release} stores height ${height}, which it cannot read`,
      );
  }
}
