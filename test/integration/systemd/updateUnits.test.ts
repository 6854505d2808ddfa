/** Checks the units that update the system with systemd's own tools. */
import { execFile, spawnSync } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const UNITS = [
  "edso-return.service",
  "edso-update.service",
  "edso-update.timer",
  "edso-update-turn.service",
  "edso-system-update.service",
  "edso-system-update.timer",
];
/** Other units, which their own tests verify. */
const ELSEWHERE = /edso(-page|-status)?\.service/;

const test = suite("units of an update");

/**
 * Returns the faults that systemd finds, and the exposure of each service by name. `change` edits a unit's text first.
 */
async function analyse(change: (text: string) => string = (text) => text) {
  return withTemporaryDirectory(async (folder) => {
    for (const name of UNITS) {
      const text = change(await readFile(join(ROOT, "systemd", name), "utf8"));
      await writeFile(join(folder, name), text.replace(/^ExecStart=\S+/m, "ExecStart=/bin/true"));
    }
    const paths = UNITS.map((name) => join(folder, name));
    const faults = (await analyze("verify", "--man=no", ...paths)).split("\n");
    const exposure = new Map<string, string>();
    for (const path of paths.filter((name) => name.endsWith(".service"))) {
      const told = await analyze("security", "--offline=true", "--no-pager", path);
      const [, name = "", figure = ""] = /exposure level for (\S+): ([\d.]+)/.exec(told) ?? [];
      exposure.set(name, figure);
    }
    return { faults: faults.filter((line) => line !== "" && !ELSEWHERE.test(line)), exposure };
  });
}

function analyze(...args: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    execFile("systemd-analyze", [...args], (error, out, told) => {
      if (error !== null && typeof error.code !== "number") reject(error);
      else resolve(out + told);
    });
  });
}

test("are valid, and have the exposure that SECURITY.md gives", async () => {
  const { faults, exposure } = await analyse();
  assert.equal(faults, []);
  const page = await readFile(join(ROOT, "SECURITY.md"), "utf8");
  for (const [name, figure] of exposure)
    assert.match(page, `| \`${name.replace(".service", "")}\` | ${figure} |`);
});

test("a planted fault or additional rights are detected", async () => {
  const { faults, exposure } = await analyse((text) => text.replace("Type=oneshot", "Type=oneshoot"));
  assert.match(faults.join("\n"), "oneshoot");
  const open = await analyse((text) => text.replace(/^Protect.*\n/gm, ""));
  assert.ok(Number(open.exposure.get("edso-return.service")) > Number(exposure.get("edso-return.service")));
});

test("the rollback is skipped only while an updater holds the lock", () =>
  withTemporaryDirectory(async (folder) => {
    const unit = await readFile(join(ROOT, "systemd/edso-return.service"), "utf8");
    const [condition = ""] = /(?<=^ExecCondition=).+/m.exec(unit) ?? [];
    const words = ["sh", "-c", condition.replaceAll("/run/edso-update", folder)];
    const passes = (...prefix: readonly string[]) => spawnSync("env", [...prefix, ...words]).status === 0;
    assert.equal([passes(), passes("flock", join(folder, "lock")), passes()], [true, false, true]);
  }));

test.run();
