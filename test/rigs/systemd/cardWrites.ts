/**
 * `npm run rig -- card-writes DEB` counts the bytes that a gateway writes to its disk, and scales them to a day.
 *
 * The package runs under the systemd of a Debian container with NetworkManager and Avahi, and with the settings and
 * timers of a Raspberry Pi. The whole system is on an ext4 file system of its own, so the loop device's count includes
 * every unit, the system's log and the file system's journal. The street has one home with two simulated meters, and
 * quarter hours in real time. Daily timers count only if they fire during the run.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { Notes } from "../emulated/notes.ts";
import { parseFlags, runRig, type Totals, UsageError, valueFlag, whole } from "../rig.ts";
import { Container } from "./container.ts";
import { FILES, foundAlone, installPackage } from "./gateway.ts";
import { placeSystem, runInOwnNetwork } from "./preparation.ts";

const INTERVAL_MS = 900_000;
const INTERVALS_A_DAY = 96;
/** By this time after a boundary, the kernel has written what the boundary has caused. */
const WRITE_BACK_MS = 90_000;
const SECTOR_BYTES = 512;
const MAX_MB_A_DAY = 20;
const RUNNING = "edso.service edso-name.timer edso-wifi.timer edso-status.path NetworkManager avahi-daemon";

process.exitCode = await runRig({
  name: "card-writes",
  usage: `npm run rig -- card-writes DEB [--intervals N]
  DEB            a package for this computer's architecture, from \`npm run deb\` of any release
  --intervals N  the quarter hours to count; the default is 4`,
  read: (args) => {
    const options = { intervals: valueFlag(4), inside: { type: "boolean" }, work: valueFlag("") } as const;
    const { values, positionals } = parseFlags({ args: [...args], options, allowPositionals: true });
    if (positionals.length !== 1) throw new UsageError("name one package");
    return {
      ...values,
      deb: resolve(`${positionals[0]}`),
      intervals: whole("intervals", values.intervals, 1),
    };
  },
  run: ({ deb, intervals, inside, work }) => {
    if (inside) return measure(deb, intervals, work);
    return withTemporaryDirectory(async (folder) => {
      await placeSystem(join(folder, FILES.system), ["network-manager", "avahi-daemon"]);
      return runInOwnNetwork(["--work", folder, "--intervals", `${intervals}`, deb]);
    });
  },
});

async function measure(deb: string, intervals: number, work: string): Promise<Totals> {
  const disk = join(work, "disk");
  const image = join(work, "disk.img");
  mkdirSync(disk);
  // By default, the kernel would still be initialising the file system during the count.
  execFileSync("mkfs.ext4", ["-q", "-E", "lazy_itable_init=0,lazy_journal_init=0", image, "2G"]);
  execFileSync("mount", ["-o", "loop,noatime", image, disk]);

  try {
    const container = await Container.create(join(work, FILES.system), join(disk, "root"));
    return await countWrites(container, deb, intervals, disk).finally(() => container.destroy());
  } finally {
    execFileSync("umount", [disk]);
  }
}

async function countWrites(
  container: Container,
  deb: string,
  intervals: number,
  disk: string,
): Promise<Totals> {
  const notes = new Notes((line) => console.log(line));
  notes.begin(basename(deb));
  // The package takes a system with this file for a Raspberry Pi.
  await container.sh("mkdir -p /boot/firmware && touch /boot/firmware/config.txt");
  await installPackage(container, deb);
  await foundAlone(container, INTERVAL_MS / 1_000);
  // A prepared card enables this unit, which rewrites status.txt.
  await container.sh("systemctl enable --now edso-status.path");

  // The first boundary only begins the metering, and the first block creates files that later blocks reuse.
  notes.say("the street is founded; the count begins after its first block");
  await sleep(2 * INTERVAL_MS - (Date.now() % INTERVAL_MS) + WRITE_BACK_MS);
  execFileSync("sync", ["--file-system", disk]);
  const since = `@${Math.floor(Date.now() / 1_000)}`;
  const before = writtenBytes(disk);
  await sleep(intervals * INTERVAL_MS);
  const bytes = writtenBytes(disk) - before;

  const megabytes = (bytes / 1e6 / intervals) * INTERVALS_A_DAY;
  const log = await container.sh(`journalctl --since ${since} --no-pager --quiet`);
  console.log(log);
  console.log(await container.sh(`find / -xdev -newermt ${since}`));
  notes.figure("MB a day", megabytes);

  await notes.test("the agent has committed a block in each interval, beside the timers", async () => {
    await container.sh(`for unit in ${RUNNING}; do systemctl is-active "$unit"; done`);
    const blocks = log.match(/block\.committed/g)?.length ?? 0;
    if (blocks < intervals) throw new Error(`it committed ${blocks} blocks`);
  });
  await notes.test(`the system writes at most ${MAX_MB_A_DAY} MB a day`, () => {
    if (megabytes > MAX_MB_A_DAY) throw new Error(`it wrote ${bytes} bytes in ${intervals} intervals`);
  });
  return notes.totals;
}

/** @source linux, Documentation/block/stat.rst: the seventh field counts the written sectors. */
function writtenBytes(disk: string): number {
  const device = `${execFileSync("findmnt", ["--noheadings", "--output", "SOURCE", disk])}`.trim();
  const fields = readFileSync(`/sys/block/${basename(device)}/stat`, "utf8").match(/\d+/g) ?? [];
  return Number(fields[6]) * SECTOR_BYTES;
}
