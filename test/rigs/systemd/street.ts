/**
 * `npm run rig -- street-systemd` runs a street of seven gateways, each with the real package under the systemd of a
 * Debian container. It causes five faults in five homes, and prints what a sixth gateway shows in 80 columns.
 *
 * The intervals last 20 seconds, and the meters are simulated. The wrong clock is wrong only for the agent, because
 * containers share the kernel's clock. The outdated gateway runs this build with a lower newest protocol version.
 */
import { existsSync, mkdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { buildDeb, bundlePrograms } from "../../../deploy/deb/buildDeb.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { Notes } from "../emulated/notes.ts";
import { FILES, Network } from "../regionSystemd/network.ts";
import { parseFlags, runRig, type Totals } from "../rig.ts";
import { BUILD, placeSystem, runInOwnNetwork } from "./preparation.ts";
import { SevenHomes } from "./sevenHomes.ts";

const OPTIONS = { keep: { type: "string" }, inside: { type: "boolean", default: false } } as const;
const FAULTS = [
  "NEIGHBOUR_CLOCK_WRONG oak-5",
  "NEIGHBOUR_NOT_VOTING oak-4",
  "NEIGHBOUR_NO_READINGS oak-2",
  "NEIGHBOUR_OUTDATED oak-6",
  "PEER_OFFLINE oak-3",
];
const ROWS = [
  /^! oak-2 +LAN +\S+, meter-timeout /m,
  /^! oak-3 +offline /m,
  /^! oak-4 +LAN .* no$/m,
  /^! oak-5 +LAN .* \+3 h /m,
  /^! oak-6 +LAN .* \d+ \(old\) /m,
  /^ {2}oak-7 +LAN .* yes/m,
];

process.exitCode = await runRig({
  name: "street-systemd",
  usage: `npm run rig -- street-systemd [--keep DIR]
  --keep DIR  keeps the package there, and uses that of an earlier run`,
  read: (args) => parseFlags({ args: [...args], options: OPTIONS }).values,
  run: ({ inside, keep }) => {
    if (inside) return runInside(new Network(keep ?? ""));
    return keep === undefined ? withTemporaryDirectory(prepareAndEnter) : prepareAndEnter(keep);
  },
});

async function prepareAndEnter(work: string): Promise<number> {
  mkdirSync(work, { recursive: true });
  await placeSystem(join(work, FILES.smallSystem));
  if (!existsSync(join(work, FILES.gateway))) {
    await bundlePrograms();
    renameSync(
      (await buildDeb({ ...BUILD, out: work, compression: "zstd" })).path,
      join(work, FILES.gateway),
    );
  }
  return runInOwnNetwork(["--keep", work]);
}

async function runInside(network: Network): Promise<Totals> {
  const notes = new Notes((line) => console.log(line));
  const street = new SevenHomes(network);
  network.start();
  notes.begin("street");
  try {
    const steps = {
      "seven gateways settle, and no home is marked": found,
      "five faults in five homes become the only faults that oak-1 reports of its neighbours": causeFaults,
      "`edso peers` on oak-1 shows each of them in 80 columns": show,
    };
    for (const [name, step] of Object.entries(steps))
      if ((await notes.test(name, () => step(street))) === null) break;
    if (notes.totals.failed > 0) console.log(await street.screen("peers").catch(String));
    return notes.totals;
  } finally {
    await street.stop();
  }
}

async function found(street: SevenHomes): Promise<void> {
  await street.found();
  await street.until("all homes have a reading", ({ homes = [] }) =>
    homes.every(({ lastReadingAt, missing }) => lastReadingAt !== null && missing === null),
  );
  const screen = await street.screen("peers");
  console.log(screen);
  assert.not.match(screen, /^!/m);
}

/**
 * Five of the seven voters must keep voting. The upgrade is signed while oak-6 is off, and stays scheduled because
 * only four homes then send readings that support it.
 */
async function causeFaults(street: SevenHomes): Promise<void> {
  await street.putClockAhead("oak-5", 3 * 3_600_000);
  await street.home("oak-3").kill();
  await street.home("oak-6").sh("systemctl stop edso.path edso");
  await street.until("the version of oak-6 is unknown", ({ homes = [] }) =>
    homes.some(({ name, protocolVersion }) => name === "oak-6" && protocolVersion === null),
  );
  await street.upgrade();
  await street.home("oak-6").sh("systemctl start edso");
  street.silenceMeter("oak-2");
  await street.fillDisk("oak-4");
  await street.until("the five faults have lasted", ({ health }) => {
    const reported = health?.faults.flatMap(({ code, subject }) =>
      subject?.startsWith("oak-") ? `${code} ${subject}` : [],
    );
    return reported?.sort().join() === FAULTS.join();
  });
}

async function show(street: SevenHomes): Promise<void> {
  const peers = await street.screen("peers");
  const status = await street.screen("status");
  console.log(`${peers}\n${status}`);
  for (const row of ROWS) assert.match(peers, row);
  assert.not.match(peers + status, /.{81}/);
}
