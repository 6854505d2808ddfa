/**
 * `npm run rig -- debian-13` runs the tests of the first start and of updates with Debian 13's dpkg and apt, which a
 * prepared card has. Without this rig, they use those of this machine.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { runTool } from "../../../deploy/runTool.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { positionalsOf, runRig } from "../rig.ts";
import { placeSystem } from "../systemd/preparation.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const TESTS = ["firstStart", "update", "updateCut", "systemUpdate", "systemTrial"];

process.exitCode = await runRig({
  name: "debian-13",
  usage: `npm run rig -- debian-13 [${TESTS.join("|")}] …`,
  read: (args) => positionalsOf(args, TESTS.length),
  run: (names) => withTemporaryDirectory((work) => run(work, names.length > 0 ? names : TESTS)),
});

async function run(work: string, names: readonly string[]): Promise<number> {
  const archive = join(work, "system.tar");
  const system = join(work, "system");
  await placeSystem(archive);
  mkdirSync(system);
  await runTool("tar", ["--extract", "--file", archive, "--directory", system]);
  console.log(await runTool("dpkg-query", [`--root=${system}`, "--show", "base-files", "dpkg", "apt"]));

  const words = [
    "test",
    "--silent",
    "--",
    "--full",
    ...names.map((name) => `integration/deploy/${name}.test`),
  ];
  const env = { ...process.env, EDSO_TEST_SYSTEM: system };
  return spawnSync("npm", words, { cwd: ROOT, env, stdio: "inherit" }).status ?? 1;
}
