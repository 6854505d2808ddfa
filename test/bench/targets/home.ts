/** Measures the writes and the memory of a gateway with everything switched on, in a street and on a site. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { whyNot } from "../../rigs/powercut/machine.ts";
import { MOSQUITTO } from "../../support/network/mosquitto.ts";
import { median } from "../timing.ts";
import { type Figure, type Run, rounded } from "./figure.ts";
import { type HomeGateway, type Household, withHomeGateway } from "./homeGateway.ts";
import { QUARTER_HOUR_MS, withSiteHome, withStreetHome } from "./homeHouseholds.ts";
import { withInstalled } from "./installedPackage.ts";
import { memoryOf } from "./smallMachine.ts";
import { type Activity, activityOf, highestFileMiB } from "./watchedProcesses.ts";

/**
 * The count begins `settleMs` after a block, when that block's pages have been written back. Four intervals include
 * the hourly write of the frames and the load profile. A site always has quarter hours, so only the whole run waits for
 * its blocks.
 */
const SIZES = {
  whole: { gateways: 4, flats: 24, intervalMs: QUARTER_HOUR_MS, settleMs: 45_000, intervals: 4 },
  quick: { gateways: 4, flats: 24, intervalMs: 45_000, settleMs: 40_000, intervals: 4 },
  smoke: { gateways: 2, flats: 2, intervalMs: 2_000, settleMs: 0, intervals: 1 },
} as const;
const BLOCK_LIMIT_MS = 600_000;
const SAMPLE_EVERY_MS = 5_000;
const INTERVALS_A_DAY = 96;
/**
 * How many bytes are written later for each byte that is added to a journal. A full journal is filled with zeros again,
 * and the blocks of the tail also go to LevelDB's log and then to a table. That happens once a day or more seldom.
 */
const LATER_BYTES = { "outbox.journal": 1, "votes.journal": 1, "ledger/tail.journal": 3 } as const;

type Count = {
  readonly intervals: number;
  readonly blocks: number;
  /** The readings that were missing since the start. The catch-up reading of each causes further writes. */
  readonly missing: number;
  /** The bytes and flushes of one interval. */
  readonly bytes: number;
  readonly laterBytes: number;
  readonly flushes: number;
  readonly hasOwnWriteBack: boolean;
  /** The medians of the anonymous memory, and the highest PSS of file-backed pages. */
  readonly mebibytes: { readonly agent: number; readonly page: number; readonly files: number };
  readonly activity: Activity;
};

export async function measureHome(run: Run): Promise<readonly Figure[]> {
  const size = SIZES[run.size];
  const lack = whyNot() ?? (existsSync(MOSQUITTO) ? null : `there is no ${MOSQUITTO}`);
  const counted = (withHousehold: (use: (household: Household) => Promise<Count>) => Promise<Count>) =>
    lack ??
    withInstalled(run.program, (commandOf) =>
      withHousehold((household) =>
        withHomeGateway(household, commandOf, (gateway) =>
          countOf(gateway, { ...size, hasBlocks: household.intervalMs === size.intervalMs }),
        ),
      ),
    );
  const both = [
    counted((use) => withStreetHome(run, size, use)),
    counted((use) => withSiteHome(run, size.flats, use)),
  ] as const;
  await Promise.allSettled(both);
  const [street, site] = await Promise.all(both);
  return [
    ...figuresOf(`street of ${size.gateways}`, street, size.intervalMs, { atMost: 9 }),
    ...figuresOf(`site of ${size.flats} flats`, site, size.intervalMs, null),
  ];
}

/** Counts from one point in an interval to the same point in a later one. */
async function countOf(
  { agent, page, card, hasOwnWriteBack, received }: HomeGateway,
  plan: { intervalMs: number; settleMs: number; intervals: number; hasBlocks: boolean },
): Promise<Count> {
  const { intervalMs, settleMs, intervals, hasBlocks } = plan;
  const pids = [agent.pid, page.pid];
  const fileMiB = highestFileMiB(pids);
  const samples = [] as number[][];
  const watch = async (untilMs: number, isDone = () => false) => {
    while (Date.now() < untilMs && !isDone()) {
      await sleep(Math.min(SAMPLE_EVERY_MS, intervalMs / 2, untilMs - Date.now()));
      received();
      fileMiB();
      samples.push(pids.map((pid) => memoryOf(pid).anonymousMiB));
    }
  };
  const blocks = () => agent.named("block.committed").length;
  if (hasBlocks) {
    // The first three ends of an interval create files and delete the first registers. Later ones only overwrite.
    await watch((Math.floor(Date.now() / intervalMs) + 3) * intervalMs);
    const earlier = blocks();
    await watch(Date.now() + BLOCK_LIMIT_MS, () => blocks() > earlier);
  }
  await watch(Date.now() + settleMs);
  samples.length = 0;
  const state = () => ({
    ...card.written(),
    blocks: blocks(),
    later: laterBytesOf(card.data),
    got: received(),
  });
  const before = state();
  const activity = await activityOf(pids, watch(Date.now() + intervals * intervalMs));
  const after = state();
  if (intervalMs > SIZES.smoke.intervalMs) {
    if (hasBlocks && after.blocks === before.blocks)
      throw new Error(`no block:\n${agent.output.slice(-1_500)}`);
    if (after.got.some((count, at) => count === before.got[at]))
      throw new Error("the phone or the broker has received nothing");
  }
  const medianOf = (at: number) => median(samples.map((sample) => sample[at]!));
  return {
    intervals,
    blocks: after.blocks - before.blocks,
    missing: agent.named("reading.missing").length,
    bytes: (after.bytes - before.bytes) / intervals,
    laterBytes: Math.max(0, after.later - before.later) / intervals,
    flushes: (after.flushes - before.flushes) / intervals,
    hasOwnWriteBack,
    mebibytes: { agent: medianOf(0), page: medianOf(1), files: fileMiB() },
    activity,
  };
}

function laterBytesOf(data: string): number {
  return Object.entries(LATER_BYTES).reduce((sum, [file, factor]) => {
    const bytes = existsSync(join(data, file)) ? readFileSync(join(data, file)) : Buffer.alloc(0);
    return sum + factor * bytes.findLastIndex((byte) => byte !== 0);
  }, 0);
}

/** @param count What was counted, or the reason why this machine cannot count. */
function figuresOf(
  where: string,
  count: Count | string,
  intervalMs: number,
  cardTarget: Figure["target"],
): readonly Figure[] {
  const rows = [
    {
      id: "home-card",
      what: `bytes written in a day with everything on, ${where}`,
      unit: "MB",
      target: cardTarget,
    },
    {
      id: "home-memory",
      what: `PSS of agent and web UI with everything on, ${where}`,
      unit: "MiB",
      target: null,
    },
  ] as const;
  if (typeof count === "string") return rows.map((row) => ({ ...row, value: null, baseline: count }));
  const { agent, page, files } = count.mebibytes;
  const daily = (bytes: number) => (bytes * INTERVALS_A_DAY) / 1e6;
  const length = intervalMs === QUARTER_HOUR_MS ? "15 min" : `only ${intervalMs / 1000} s, taken as 15 min`;
  const card = [
    `counted ${count.intervals} × ${length}, blocks: ${count.blocks}, missing readings: ${count.missing}`,
    `${rounded(count.flushes)} flushes an interval`,
    `includes an estimated ${rounded(daily(count.laterBytes))} MB for full journals`,
    count.hasOwnWriteBack ? "the kernel's write-back" : "write-back imitated every 35 s",
  ];
  const memory = [
    `anonymous: agent ${rounded(agent)}, web UI ${rounded(page)}`,
    `files ${rounded(files)}`,
    `${rounded(count.activity.wakeUps)} wake-ups a second, ${rounded(count.activity.cpuPercent)} % of a core`,
  ];
  return [
    { ...rows[0], value: daily(count.bytes + count.laterBytes), baseline: card.join("; ") },
    { ...rows[1], value: agent + page + files, baseline: memory.join("; ") },
  ];
}
