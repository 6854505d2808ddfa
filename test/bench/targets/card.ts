/** Measures what one gateway of a street of seven writes to its SD card. */

import { execFile, execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import type { GatewayProcess } from "../../rigs/chaos/gatewayProcess.ts";
import { whyNot } from "../../rigs/powercut/machine.ts";
import { withTemporaryDirectory } from "../../support/temporaryDirectory.ts";
import { blocksOf } from "../street/gatewayLog.ts";
import { type MeasuredStreet, untilQuiet, withStreet } from "../street/measuredStreet.ts";
import type { Figure, Run } from "./figure.ts";

const STOP_MS = 30_000;
const INTERVALS_A_DAY = 96;
/**
 * The image's mount options. The journal commits five times as often here, so that each interval has its own commit.
 * @source deploy/image/initrd/init
 */
const MOUNT_OPTIONS = "noatime,lazytime,commit=1";
/** With these arguments, `dd` makes the kernel write a file's dirty pages and drop the others from the cache. */
const OUT_OF_CACHE = ["iflag=nocache", "count=0", "status=none"];
/** The size of the street, and the numbers of blocks for warming up and for measuring. */
const SIZES = {
  whole: { gateways: 7, intervalSeconds: 3, warming: 4, wanted: INTERVALS_A_DAY },
  quick: { gateways: 4, intervalSeconds: 2, warming: 2, wanted: 5 },
  smoke: { gateways: 1, intervalSeconds: 2, warming: 1, wanted: 1 },
} as const;

/** What was written to the device for each block. */
type Written = { readonly bytes: number; readonly flushes: number };
/** A failed round costs more writes. `smooth` counts the blocks without one. */
type Day = Written & { readonly blocks: number; readonly smooth: number };

export async function measureCard(run: Run): Promise<readonly Figure[]> {
  // A whole day includes a new ledger tail and most of a new vote journal.
  const [lack, card] = [whyNot(), SIZES[run.size]];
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
  return onCard(gateway, async (count, data) => {
    await afterBlocks(warming);
    const [before, from] = [count("synced"), blocksOf(gateway).length];
    // Imitate the kernel's write-back, which happens within half a minute and so in every real interval. It does not
    // flush.
    const writeBack = setInterval(
      () => execFile("dd", [`if=${join(data, "frames/frames.log")}`, ...OUT_OF_CACHE]),
      street.intervalMs,
    );
    const blocks = (await afterBlocks(wanted).finally(() => clearInterval(writeBack))) - from;
    const after = count();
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

/**
 * Moves a gateway's data to a loop device.
 * @source Linux, Documentation/block/stat.rst
 */
function onCard<Result>(
  gateway: GatewayProcess,
  use: (count: (first?: "synced") => Written, data: string) => Promise<Result>,
): Promise<Result> {
  const run = (program: string, ...args: readonly string[]) =>
    execFileSync(program, args, { encoding: "utf8" }).trim();
  return withTemporaryDirectory(async (directory) => {
    const [image, data, config] = [
      join(directory, "card"),
      join(directory, "data"),
      join(gateway.place.directory, CONFIG_FILE_NAME),
    ];
    await gateway.stop(STOP_MS);
    mkdirSync(data);
    run("mkfs.ext4", "-q", "-b", "4096", "-E", "lazy_itable_init=0,lazy_journal_init=0", image, "256M");
    run("mount", "-o", `loop,${MOUNT_OPTIONS}`, image, data);
    try {
      const device = basename(run("findmnt", "--noheadings", "--output=SOURCE", data));
      cpSync(gateway.place.directory, data, { recursive: true });
      // None of the data is in the page cache, as after a boot.
      run("sync", "--file-system", data);
      run("find", data, "-type", "f", "-exec", "dd", "if={}", ...OUT_OF_CACHE, ";");
      writeFileSync(
        config,
        readFileSync(config, "utf8").replace(/^dataDirectory: .*/m, `dataDirectory: ${data}`),
      );
      gateway.start();
      return await use((first) => {
        if (first === "synced") run("sync", "--file-system", data);
        const fields = readFileSync(`/sys/block/${device}/stat`, "latin1").trim().split(/ +/).map(Number);
        return { bytes: fields[6]! * 512, flushes: fields[15]! };
      }, data);
    } finally {
      await gateway.kill();
      run("umount", "--lazy", data);
    }
  });
}
