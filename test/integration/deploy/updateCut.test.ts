/** Cuts the power during `edso update`. The next boot finds or restores one complete version, never a mixture. */
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { isRunning } from "../../support/processes/isRunning.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";
import { bundleOf } from "./smallPackage.ts";
import type { SystemCopy } from "./systemCopy.ts";
import { BUNDLE, OLD, UPDATER, UpdateWorld, WAY_BACK } from "./updateWorld.ts";

const NEW = "0.2.0";
const FILES = "/usr/lib/edso/filler";
/**
 * The moments of the power cuts. A number is a fraction of an update's measured duration, and a name is a stage of
 * dpkg's work.
 */
const CUTS = [
  0.2,
  0.4,
  0.6,
  0.8,
  "first-file",
  "first-file",
  "files-renamed",
  "files-renamed",
  "postinst",
  "postinst",
] as const;

type Cut = (typeof CUTS)[number];

const test = suite("edso update, cut off");
const world = await UpdateWorld.start();
if (typeof world === "string") leaveOut("power cuts in an update", world);
else {
  test.after(() => world.stop());
  test("the next boot finds or restores the previous version, even if the rollback is interrupted too", () =>
    cutAndBoot(world));
}
test.run();

async function cutAndBoot(world: UpdateWorld): Promise<void> {
  const { system } = world;
  const bundle = await bundleOf(await world.build(NEW, "sound"), world.keys[0]);
  await world.install();
  const startMs = performance.now();
  assert.is((await world.update(bundle)).state, "updated");
  const wholeMs = performance.now() - startMs;
  const found = new Set<string>();
  for (const [index, cut] of CUTS.entries()) {
    await world.install();
    await cutWhile(system, [...UPDATER, BUNDLE], () => moment(system, cut, wholeMs));
    const isOnTrial = system.has("/var/lib/edso-update/trial.json");
    const state = await world.installed();
    found.add(`${state}${isOnTrial ? ", on trial" : ""}`);
    if (isOnTrial && index % 2 === 1) await cutWhile(system, WAY_BACK, () => sleep(wholeMs / 4));
    await boot(system);
    if (isOnTrial) {
      await world.checkFiles(OLD);
      assert.is((await world.result()).code, "UPDATE_INTERRUPTED");
      await boot(system);
      assert.is((await world.result()).code, "UPDATE_INTERRUPTED", "the boot after still tells it");
    } else {
      assert.is(await world.installed(), state);
      assert.match(state, / installed$/);
    }
  }
  console.log(`found at boot: ${[...found].join("; ")}`);
  assert.ok([...found].some((state) => state.includes("half-installed")));
  assert.ok([...found].some((state) => state.includes("half-configured, on trial")));
}

/** Runs a program, and kills it with all its descendants. */
async function cutWhile(
  system: SystemCopy,
  command: readonly string[],
  until: () => Promise<void>,
): Promise<void> {
  const program = system.spawn(...command);
  const ended = once(program, "close");
  await until();
  if (isRunning(program)) process.kill(-(program.pid ?? 0), "SIGKILL");
  await ended;
}

async function moment(system: SystemCopy, cut: Cut, wholeMs: number): Promise<void> {
  if (typeof cut === "number") return sleep(wholeMs * cut);
  if (cut === "postinst") {
    while (!isConfiguring(system));
    return;
  }
  const isThere = (name: string) =>
    cut === "first-file" ? name.endsWith(".dpkg-new") : name.endsWith(`-${NEW}`);
  // The loop does not pause, because dpkg handles all the files within milliseconds.
  while (!readdirSync(system.path(FILES)).some(isThere));
}

/** dpkg records each state in a numbered file before it acts, and may delete these files at any time. */
function isConfiguring(system: SystemCopy): boolean {
  const folder = system.path("/var/lib/dpkg/updates");
  try {
    return readdirSync(folder)
      .filter((name) => /^\d+$/.test(name))
      .map((name) => readFileSync(`${folder}/${name}`, "utf8"))
      .some((noted) => noted.includes("half-configured") && noted.includes(`\nVersion: ${NEW}\n`));
  } catch {
    return false;
  }
}

/** Imitates a boot: empties /run, lets tmpfiles.d put the last result there, and runs edso-return.service. */
async function boot(system: SystemCopy): Promise<void> {
  await system.run("sh", "-c", "rm -rf /run/edso-update; systemd-tmpfiles --create edso.conf");
  const { exit, error } = await system.run(...WAY_BACK);
  assert.is(exit, 0, error);
}
