/** Waits for a block of a running gateway. */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Block, readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { height } from "../../../agent/core/units.ts";
import { agentClient } from "../commands/agentClient.ts";

/** Returns a block that the gateway has committed. */
export function blockAt(directory: string, at: number): Promise<Block> {
  return blockWith(directory, at, () => true);
}

/** Returns the first block from that height on that meets the condition. */
export async function blockWith(
  directory: string,
  from: number,
  isWanted: (block: Block) => boolean,
): Promise<Block> {
  for (let at = from; ;) {
    const stored = await agentClient(join(directory, "agent.sock"))
      .block(height(at))
      .catch(() => null);
    const read = stored && readBlock(stored.block);
    if (read?.kind !== "accept") await sleep(200);
    else if (isWanted(read.value)) return read.value;
    else at += 1;
  }
}
