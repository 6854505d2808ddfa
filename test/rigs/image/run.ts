/**
 * `npm run rig -- image` boots a gateway's image in qemu, with simulated meters on its USB adapter, and exposes it to
 * faults from the field. Each file in scenarios/ says what it checks. The exit code is 0 only if every test passed.
 */
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { leftOut, runRig, type Totals } from "../rig.ts";
import { readBootFiles } from "./bootFiles.ts";
import type { Lab } from "./lab.ts";
import { whyNot } from "./machine.ts";
import { enterNamespace, isInNamespace, Network } from "./network.ts";
import { figureTable, Notes } from "./notes.ts";
import { type ImageOptions, readImageOptions, type ScenarioName, USAGE } from "./options.ts";
import { endOnSignal } from "./ownProcesses.ts";
import { boot } from "./scenarios/boot.ts";
import { cards } from "./scenarios/cards.ts";
import { diskfull } from "./scenarios/diskfull.ts";
import { doctor } from "./scenarios/doctor.ts";
import { hotplug } from "./scenarios/hotplug.ts";
import { imager } from "./scenarios/imager.ts";
import { installer } from "./scenarios/installer.ts";
import { powercut } from "./scenarios/powercut.ts";
import { street } from "./scenarios/street.ts";
import { toml } from "./scenarios/toml.ts";
import { update } from "./scenarios/update.ts";
import { createSshKey } from "./shell.ts";
import { buildUpdate } from "./signedUpdate.ts";

const RUN: Readonly<Record<ScenarioName, (lab: Lab) => Promise<void>>> = {
  boot,
  cards,
  hotplug,
  toml,
  imager,
  update,
  street,
  installer,
  powercut,
  diskfull,
  doctor,
};
/** The largest number of guests in any scenario. */
const GUESTS = 2;
const BUILT = "image";

process.exitCode = await runRig({ name: "image", usage: USAGE, read: readImageOptions, run });

async function run(options: ImageOptions): Promise<Totals | number> {
  const lack = whyNot();
  if (lack !== null) return leftOut("the gateway's image", lack);
  if (!isInNamespace()) return enterOnce(options);
  endOnSignal();
  const directory = process.env.EDSO_RIG_DIRECTORY ?? "";
  const network = await Network.start(GUESTS);
  const notes = new Notes((line) => console.log(line));
  try {
    const key = await createSshKey(directory);
    const image = await readBootFiles(options.image ?? join(directory, BUILT));
    const lab: Lab = { boot: image, directory, key, notes, seed: options.seed, cuts: options.cuts };
    for (const name of options.scenarios) {
      notes.begin(name);
      await RUN[name](lab).catch((error: unknown) =>
        notes.test("it ran to its end", () => Promise.reject(error)),
      );
    }
  } finally {
    await network.stop();
  }
  console.log(`\n${figureTable(notes.figures).join("\n")}\n`);
  return notes.totals;
}

/** Builds the image first, while packages can still be fetched, and then runs the rest in a private network. */
async function enterOnce({ image, keep, scenarios }: ImageOptions): Promise<number> {
  const directory = keep ?? (await mkdtemp(join(tmpdir(), "edso-test-image-")));
  await mkdir(directory, { recursive: true });
  try {
    await buildProgram();
    if (image === null) await buildImage(join(directory, BUILT));
    if (scenarios.includes("street") || scenarios.includes("update")) await buildUpdate(directory);
    return await enterNamespace({ EDSO_RIG_DIRECTORY: directory });
  } finally {
    if (keep === null) await rm(directory, { recursive: true, force: true });
  }
}

async function buildImage(out: string): Promise<void> {
  const program = join(import.meta.dirname, "../../../deploy/image/main.ts");
  const args = ["--import", "tsx", program, "--arch", "arm64", "--test", "--out", out];
  await promisify(execFile)(process.execPath, args);
}
