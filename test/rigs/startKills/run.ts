/** Kills a lone site's agent again and again while it starts on a nearly full disk, and checks that its ledger is whole. */
import { readdir, rm, statfs, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { withSmallDisk } from "../../integration/adapters/store/smallDisk.ts";
import { buildProgram } from "../../support/demoProcess.ts";
import { type LoneSite, withLoneSite } from "../../support/loneSite.ts";
import { withTemporaryDirectory } from "../../support/temporaryDirectory.ts";
import { drawnSeed, parseFlags, runRig, type Totals, valueFlag, whole } from "../rig.ts";

const KIB = 1_024;
/** The agent votes only with 64 MiB free. */
const DISK_MIB = 96;
/** The free space before each start, in turn. All are below the bound, so no start adds a block. */
const FREE_KIB = [30 * KIB, 512, 64, 8, 0];
/** A kill comes up to this many times the duration of a whole start after the process began. */
const LATEST_KILL = 1.2;

type Options = { readonly kills: number; readonly blocks: number; readonly seed: number };

process.exitCode = await runRig<Options>({
  name: "start-kills",
  usage: "usage: npm run rig -- start-kills [--kills 50] [--blocks 10] [--seed N]",
  read: (args) => {
    const options = { kills: valueFlag(50), blocks: valueFlag(10), seed: valueFlag(drawnSeed()) };
    const { values } = parseFlags({ args: [...args], options });
    const [kills, blocks] = [whole("kills", values.kills, 1), whole("blocks", values.blocks, 1)];
    return { kills, blocks, seed: whole("seed", values.seed) };
  },
  run: async (options) => {
    await buildProgram();
    const results: boolean[] = [];
    await withSmallDisk(DISK_MIB, ({ directory }) =>
      withTemporaryDirectory((scratch) =>
        withLoneSite(join(directory, "site"), scratch, async (site) => {
          results.push(...(await killAndCheck(site, directory, options)));
        }),
      ),
    );
    const passed = results.filter(Boolean).length;
    return { passed, failed: results.length - passed } satisfies Totals;
  },
});

async function killAndCheck(site: LoneSite, disk: string, options: Options): Promise<readonly boolean[]> {
  const [data, filler] = [join(disk, "site"), join(disk, "filler")];
  const beganMs = performance.now();
  site.start(data);
  await site.status(data, () => true);
  const startMs = performance.now() - beganMs;
  const { ledger: before } = await site.status(data, ({ ledger }) => ledger.height >= options.blocks);
  await site.end("SIGKILL");

  const random = seededRandom(options.seed);
  let refused = 0;
  for (let kill = 0; kill < options.kills; kill += 1) {
    await leaveFree(disk, filler, FREE_KIB[kill % FREE_KIB.length]! * KIB);
    const agent = site.start(data);
    await sleep(random() * LATEST_KILL * startMs);
    await site.end("SIGKILL");
    if (agent.child.signalCode !== "SIGKILL") refused += 1;
  }
  console.log(
    `seed ${options.seed}: ${options.kills} starts after block ${before.height}; ${refused} ended on the full disk before their kill`,
  );

  await rm(filler);
  const verified = JSON.parse(await site.edso(["ledger", "verify", "--json", "--data", data]));
  const shown = JSON.parse(await site.edso(["ledger", "show", `${before.height}`, "--json", "--data", data]));
  site.start(data);
  const after = await site.status(
    data,
    ({ ledger, hindrances }) => ledger.height > verified.height || hindrances.length > 0,
  );
  const setAside = (await readdir(data)).filter((name) => name.includes("damaged"));
  return [
    report(`every block verifies, up to height ${verified.height}`, verified.ok && verified.stateEqual),
    report(`block ${before.height} has the same hash`, shown.blockHash === before.head),
    report(`nothing was set aside ${setAside.join(" ")}`, setAside.length === 0),
    report(`the site makes blocks again ${after.observesCode ?? ""}`, after.hindrances.length === 0),
  ];
}

async function leaveFree(disk: string, filler: string, freeBytes: number): Promise<void> {
  await rm(filler, { force: true });
  const { bavail, bsize } = await statfs(disk);
  await writeFile(filler, Buffer.alloc(bavail * bsize - freeBytes));
}

function report(claim: string, holds: boolean): boolean {
  console.log(`${holds ? "ok  " : "FAIL"} ${claim.trim()}`);
  return holds;
}
