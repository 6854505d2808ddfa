/** The table of what happens to a street between operations. */
import { SNAPSHOT_EVERY } from "../../../agent/core/ledger/chain/snapshotPlan.ts";
import { DAY_MS } from "../../../agent/core/units.ts";
import { memoryStore } from "../../support/fakes/memoryStore.ts";
import type { Draw } from "./draw.ts";
import type { Street } from "./street.ts";

export type Incident = {
  readonly name: string;
  readonly weight: number;
  readonly run: (street: Street, draw: Draw) => Promise<unknown>;
};

export const INCIDENTS: readonly Incident[] = [
  { name: "time passes", weight: 24, run: (street, draw) => street.pass(2 * draw.fraction()) },
  { name: "a block is under way", weight: 8, run: stopWithinConsensus },
  {
    name: "restart of some",
    weight: 4,
    run: (street, draw) => outage(street, draw.some(street.running), draw.fraction()),
  },
  {
    name: "restart of all",
    weight: 3,
    run: (street, draw) => outage(street, [...street.running], draw.fraction()),
  },
  {
    name: "long outage",
    weight: 1,
    run: (street, draw) => outage(street, [...street.running], draw.whole(4, 30)),
  },
  { name: "some stay off", weight: 2, run: (street, draw) => street.cutPower(draw.some(street.running)) },
  {
    name: "partition",
    weight: 4,
    run: async (street, draw) => street.separate(["dep2", ...draw.some(othersIn(street))]),
  },
  { name: "repair", weight: 10, run: (street) => street.repair() },
  { name: "recovery", weight: 1, run: (street, draw) => street.recover(draw.some(othersIn(street))) },
];

export const SITE_INCIDENTS: readonly Incident[] = [
  ...INCIDENTS,
  { name: "outage of a day", weight: 3, run: outageOfDay },
];

/** Brings a site or a street to the next day, so that it has a day to bill. */
export function outageOfDay(street: Street): Promise<void> {
  return outage(street, [...street.running], DAY_MS / street.memory.genesis.body.intervalMs);
}

/** Keeps a gateway off until the first snapshot. While it catches up, the others lack the older blocks. */
export async function outageUntilSnapshot(street: Street, name: string): Promise<void> {
  await street.cutPower([name]);
  await street.pass(SNAPSHOT_EVERY + 8 - street.longestChain().blocks.length);
  const older = street.longestChain().blocks.slice(0, SNAPSHOT_EVERY);
  const stores = street.memory.gateways.flatMap(({ storeDisk }) =>
    (storeDisk.snapshots ?? []).map((snapshot) => ({ store: memoryStore(storeDisk), ...snapshot })),
  );
  for (const { store, height, state } of stores) await store.dropBelow(height, state);
  await street.switchOn([name]);
  await street.pass(2);
  for (const { store } of stores) await store.prepend({ blocks: older, snapshot: null, changes: [] });
}

async function outage(street: Street, names: readonly string[], intervals: number): Promise<void> {
  await street.cutPower(names);
  await street.pass(intervals);
  await street.switchOn(names);
}

/** Stops the clock a few messages after the next consensus vote, which a random instant would hardly ever hit. */
async function stopWithinConsensus({ memory }: Street, draw: Draw): Promise<void> {
  const votes = () => memory.gateways.reduce((sum, { voteDisk }) => sum + voteDisk.written.length, 0);
  const before = votes();
  await memory.clock.advance(memory.genesis.body.intervalMs, () => votes() > before);
  await memory.clock.advance(draw.whole(0, 3));
}

function othersIn({ installed, admins }: Street): readonly string[] {
  return [...installed].filter((name) => !admins.some((admin) => admin.name === name));
}
