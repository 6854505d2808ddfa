/** Gives a benchmark a gateway whose ledger has a chosen age and reaches up to the present. */
import { existsSync } from "node:fs";
import { cp, mkdir, realpath, rename, rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { SNAPSHOT_EVERY } from "../../../agent/core/ledger/chain/snapshotPlan.ts";
import { cheapDirectory } from "../../rigs/rig.ts";
import { buildTotals } from "../../support/storage/builtTotals.ts";
import { streetAt } from "../../support/storage/streetAt.ts";
import type { Size } from "../targets/figure.ts";
import { Outage } from "./outage.ts";
import { GATEWAY, INTERVAL_MS, layOutAged, writeUntil } from "./writeLedger.ts";

export type Age = {
  readonly days: number;
  readonly members: number;
  /** If set, every member registers a record of its load profile each day. */
  readonly hasRecords?: true;
  readonly protocolVersion?: number;
  /** The number of homes whose readings of the last month all arrive at its end. The daily totals are then not built. */
  readonly lateHomes?: number;
};

/** The ledger that the targets are measured on, and the young one that a start is compared with. */
export const AGES: Readonly<Record<Size, { readonly old: Age; readonly young: Age }>> = {
  whole: { old: { days: 365, members: 20 }, young: { days: 31, members: 20 } },
  quick: { old: { days: 62, members: 20 }, young: { days: 7, members: 20 } },
  smoke: { old: { days: 2, members: 4 }, young: { days: 1, members: 4 } },
};

/** Ten years take about 20 minutes to write, so a written street is kept here and only continued. */
export const KEPT = resolve(import.meta.dirname, "../../../dist/aged");
/**
 * A kept street ends this many blocks before the present, so that a power cut can follow anywhere between two
 * snapshots.
 */
const KEPT_BEHIND = SNAPSHOT_EVERY + 1;

const RECORD_TERMS = {
  kind: "records",
  act: { kind: "terms", terms: { keepers: null, copies: 3, inquiryDays: 0 } },
} as const;

export type AgedGateway = {
  /** The data directory after a clean stop. */
  readonly stopped: string;
  /** The data directory after a power cut at the worst moment, one block before a snapshot. */
  readonly cut: string;
  readonly firstInterval: number;
  /** The first interval that the stopped gateway has not settled. */
  readonly nextInterval: number;
};

/** Runs `use` with the gateway, and removes the gateway afterwards. */
export async function withAgedGateway<Result>(
  age: Age,
  tell: (line: string) => void,
  use: (gateway: AgedGateway) => Promise<Result>,
): Promise<Result> {
  const scratch = await cheapDirectory("aged");
  try {
    const street = join(scratch, "street");
    const stopped = join(street, GATEWAY);
    const cut = join(scratch, "cut");
    const now = Math.floor(Date.now() / INTERVAL_MS);
    await fromKept(street, age, now - KEPT_BEHIND, tell);
    const { firstInterval } = (await streetAt(stopped)).genesis;
    const beforeSnapshot = now - ((now - firstInterval + 1) % SNAPSHOT_EVERY);
    const cutAt = beforeSnapshot > firstInterval ? beforeSnapshot : now;
    await writeUntil(street, cutAt, tell, () => cp(stopped, cut, { recursive: true }));
    await writeUntil(street, now, tell);
    if (!age.lateHomes) await buildTotals(stopped);
    return await use({ stopped, cut, firstInterval, nextInterval: now });
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** Copies a kept ledger. If that is a symbolic link, a copy of the link would let a measurement change the ledger. */
export async function copyKept(kept: string, copy: string): Promise<void> {
  await cp(await realpath(kept), copy, { recursive: true });
}

/** Continues a kept street. One that was kept on an earlier day has more blocks than its name says. */
async function fromKept(
  street: string,
  { days, members, hasRecords, protocolVersion, lateHomes = 0 }: Age,
  until: number,
  tell: (line: string) => void,
) {
  const variant = `${hasRecords ? "-records" : ""}${protocolVersion ? `-version-${protocolVersion}` : ""}`;
  const kept = join(
    KEPT,
    `${members}-members-${days}-days${variant}${lateHomes ? `-${lateHomes}-late` : ""}`,
  );
  if (existsSync(kept)) return copyKept(kept, street);
  await layOutAged(street, members, days, protocolVersion);
  const { genesis, roster } = await streetAt(join(street, GATEWAY));
  const { firstInterval } = genesis;
  if (hasRecords) await writeUntil(street, firstInterval + 1, tell, undefined, { wanted: RECORD_TERMS });
  if (firstInterval >= until) return;
  const neighbours = roster.members.filter(({ name }) => name !== GATEWAY).map(({ id }) => id);
  const outage = new Outage(neighbours.slice(0, lateHomes), { first: firstInterval, until });
  await writeUntil(street, until, tell, undefined, { outage });
  if (lateHomes === 0) await buildTotals(join(street, GATEWAY));
  await mkdir(KEPT, { recursive: true });
  await cp(street, `${kept}.${process.pid}`, { recursive: true });
  await rename(`${kept}.${process.pid}`, kept);
}
