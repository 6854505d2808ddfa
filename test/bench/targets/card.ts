/** Measures what one gateway of a street of seven writes to its SD card. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import type { GatewayProcess } from "../../rigs/chaos/gatewayProcess.ts";
import { whyNot } from "../../rigs/powercut/machine.ts";
import { blocksOf } from "../street/gatewayLog.ts";
import { type MeasuredStreet, untilQuiet, withStreet } from "../street/measuredStreet.ts";
import type { Figure, Run } from "./figure.ts";
import { type Card, type Written, withCard, writeBack } from "./loopCard.ts";

const STOP_MS = 30_000;
const INTERVALS_A_DAY = 96;
/**
 * Mount options that spare an SD card. The journal commits five times as often here, so that each interval has its own commit.
 */
const MOUNT_OPTIONS = "noatime,lazytime,commit=1";
/** The size of the street, and the numbers of blocks for warming up and for measuring. */
const SIZES = {
  whole: { gateways: 7, intervalSeconds: 3, warming: 4, wanted: INTERVALS_A_DAY },
  quick: { gateways: 4, intervalSeconds: 2, warming: 2, wanted: 5 },
  smoke: { gateways: 1, intervalSeconds: 2, warming: 1, wanted: 1 },
} as const;

/** What was written for each block. A failed round costs more writes. `smooth` counts the blocks without one. */
type Day = Written & { readonly blocks: number; readonly smooth: number };

export async function measureCard(run: Run): Promise<readonly Figure[]> {
  // A whole day includes a new ledger tail and most of a new vote journal.
  const lack = whyNot();
  const card = SIZES[run.size];
  const written = lack === null ? await withStreet(run, card, (street) => writtenIn(street, card)) : null;
  const what = `bytes written to the SD card in a day, ${card.gateways} gateways`;
  const value = written && (written.bytes * INTERVALS_A_DAY) / 1e6;
  const baseline =
    written === null
      ? `${lack}`
      : `${written.blocks} blocks, ${written.smooth} of them in round 0; ${written.flushes.toFixed(1)} flushes a block`;
  return [{ id: "card", what, unit: "MB", value, target: { atMost: 5 }, baseline }];
}

function writtenIn(
  street: MeasuredStreet,
  { warming, wanted }: { warming: number; wanted: number },
): Promise<Day> {
  const gateway = street.gateways[0]!;
  const afterBlocks = async (more: number) => {
    const goal = blocksOf(gateway).length + more;
    await street.until(`${more} blocks`, () => blocksOf(gateway).length >= goal);
    await untilQuiet(street);
    return blocksOf(gateway).length;
  };
  return onCard(gateway, async ({ data, written, sync }) => {
    await afterBlocks(warming);
    await sync();
    const before = written();
    const from = blocksOf(gateway).length;
    // Imitate the kernel's write-back, which happens within half a minute and so in every real interval. It does not
    // flush.
    const writing = setInterval(() => writeBack(join(data, "frames/frames.log")), street.intervalMs);
    const blocks = (await afterBlocks(wanted).finally(() => clearInterval(writing))) - from;
    const after = written();
    return {
      blocks,
      smooth: blocksOf(gateway)
        .slice(from, from + blocks)
        .filter(({ round }) => round === 0).length,
      bytes: (after.bytes - before.bytes) / blocks,
      flushes: (after.flushes - before.flushes) / blocks,
    };
  });
}

/** Restarts a gateway with its data on a loop device. */
async function onCard<Result>(
  gateway: GatewayProcess,
  use: (card: Card) => Promise<Result>,
): Promise<Result> {
  await gateway.stop(STOP_MS);
  return withCard(gateway.place.directory, MOUNT_OPTIONS, (card) => {
    const config = join(gateway.place.directory, CONFIG_FILE_NAME);
    const moved = readFileSync(config, "utf8").replace(/^dataDirectory: .*/m, `dataDirectory: ${card.data}`);
    writeFileSync(config, moved);
    gateway.start();
    return use(card).finally(() => gateway.kill());
  });
}
