/** A chain caught up block by block, and by a snapshot: `npx tsx test/bench/catchUp.ts [blocks] [gateways]`. */
import { BLOCKS_BEFORE_SNAPSHOT } from "../../agent/services/exchange/sync.ts";
import { longChain } from "../support/longChain.ts";
import { MemoryStreet } from "../support/memoryStreet.ts";
import { caughtUp, MONTH_OF_QUARTERS } from "./targets/computed/caughtUp.ts";

const street = new MemoryStreet({ gateways: Number(process.argv[3] ?? 4) });
const did = Object.fromEntries(street.gateways.map(({ name }, index) => [name, [index * 100, 150] as const]));
const disk = { ...longChain(street, Number(process.argv[2] ?? MONTH_OF_QUARTERS), did), isSound: true };
console.table({
  "by blocks": await caughtUp(street.context, disk, BLOCKS_BEFORE_SNAPSHOT),
  "by snapshot": await caughtUp(street.context, disk, 1),
});
