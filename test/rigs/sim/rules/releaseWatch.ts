/** An onlooker of releases side by side: what each stores and votes for, and whether enough of them could go on. */
import type { Message } from "../../../../agent/core/consensus/message.ts";
import type { Hash } from "../../../../agent/core/hash.ts";
import type { ChainEntry } from "../../../../agent/core/ledger/chain/chain.ts";
import type { Gateway } from "../gateway.ts";
import type { Said } from "../gatewayWorld.ts";
import { releaseForBlock } from "./needsByHand.ts";

/** Books of one run. */
export class ReleaseWatch {
  readonly faults: string[] = [];
  readonly #proposed = new Map<Hash, number>();
  /** By height, of the blocks that anybody has sent a COMMIT for. */
  readonly #prepared = new Map<number, number>();

  /** @param message a vote @returns the oldest release that reads the block that it stands for */
  releaseForVote(message: Message): number {
    if (message.kind === "proposal" && message.body !== null) return releaseForBlock(message.body);
    const blockHash = message.kind === "round-change" ? message.preparedHash : message.blockHash;
    return blockHash === null ? 0 : (this.#proposed.get(blockHash) ?? 0);
  }

  /** @param height any @returns the oldest release that reads every block that a later round may have to propose again */
  releaseForPrepared(height: number): number {
    return this.#prepared.get(height) ?? 0;
  }

  /** @param at a gateway, sound or not @param said on its disk or on its way */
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

  /** @param at a sound gateway @param entry that it is about to store */
  sawStored({ release, options }: Gateway, { block, height }: ChainEntry): void {
    if (releaseForBlock(block) > release)
      this.faults.push(
        `RELEASE: ${options.name} on ${release} stores height ${height}, which it cannot read`,
      );
  }
}
