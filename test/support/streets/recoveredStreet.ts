/** A street of four that lost one gateway permanently, and continued in a second epoch. */

import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { signPolicy, testPolicy } from "../ledger/testPolicy.ts";
import { MemoryStreet } from "./memoryStreet.ts";
import { adminRecover, adoptGenesis, reportsOf } from "./recovery.ts";

const ENERGIES = { dep1: [500, 200], dep2: [0, 400] } as const;
const LEFT = ["dep1", "dep2", "dep3"];

/**
 * Returns both genesis files, and dep1's ledger before and after the recovery. `base` is the first epoch's last block.
 */
export async function recoveredStreet(directory: string) {
  const street = new MemoryStreet({ gateways: 4, policiesFrom: (first) => [signPolicy(testPolicy(first))] });
  await street.start();
  await street.pass(4, ENERGIES);
  for (const name of [...LEFT, "dep4"]) street.cutPower(name);
  const disk = street.gateway("dep1").storeDisk;
  const before = { ...disk, blocks: disk.blocks.slice() };
  const given = { reports: await reportsOf(street, LEFT), blocks: disk, rest: ["--lost", "dep4"] };
  const next = await (await adminRecover(street, directory, given)).genesis();
  adoptGenesis(street, next);
  for (const name of LEFT) await street.restart(name);
  await street.pass(4, ENERGIES);
  for (const name of LEFT) street.cutPower(name);
  return { old: encodeGenesis(street.genesis), next, before, disk, base: before.blocks.length };
}
