/** `npm run rig -- bench-catch-up [blocks] [gateways]` compares a catch-up block by block with one from a snapshot. */
import { BLOCKS_BEFORE_SNAPSHOT } from "../../agent/services/network/sync.ts";
import { optionsOrExit, positionalsOf, whole } from "../rigs/rig.ts";
import { longChain } from "../support/streets/longChain.ts";
import { MemoryStreet } from "../support/streets/memoryStreet.ts";
import { caughtUp, MONTH_OF_QUARTERS } from "./caughtUp.ts";

const { blocks, gateways } = optionsOrExit({
  name: "bench-catch-up",
  usage: "npm run rig -- bench-catch-up [BLOCKS] [GATEWAYS]",
  read: (args) => {
    const [blocks = `${MONTH_OF_QUARTERS}`, gateways = "4"] = positionalsOf(args, 2);
    return { blocks: whole("BLOCKS", blocks, 1), gateways: whole("GATEWAYS", gateways, 2) };
  },
});
const street = new MemoryStreet({ gateways });
const did = Object.fromEntries(street.gateways.map(({ name }, index) => [name, [index * 100, 150] as const]));
const disk = { ...longChain(street, blocks, did), isSound: true };
console.table({
  "by blocks": await caughtUp(street.context, disk, BLOCKS_BEFORE_SNAPSHOT),
  "by snapshot": await caughtUp(street.context, disk, 1),
});
