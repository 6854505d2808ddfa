/** status.txt is written with the capabilities of its unit, for a household that belongs to another user. */
import { execFile } from "node:child_process";
import { chmodSync, chownSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";

const run = promisify(execFile);
const REPOSITORY = fileURLToPath(new URL("../../../", import.meta.url));
const OWNER = 4711;
const unit = readFileSync(join(REPOSITORY, "systemd/edso-status.service"), "utf8");

const test = suite("rights of the status program");

if (process.getuid?.() !== 0)
  leaveOut("the status program with its unit's capabilities", "only root has any to give away");
else
  test("they are enough to store a setup code that belongs to the household's user", () =>
    withTemporaryDirectory(async (root) => {
      chmodSync(root, 0o755);
      for (const folder of ["boot/firmware", "etc", "var/lib/edso"])
        mkdirSync(join(root, folder), { recursive: true });
      writeFileSync(join(root, "etc/passwd"), `edso:x:${OWNER}:${OWNER}::/:/bin/false\n`);
      const state = join(root, "var/lib/edso");
      chownSync(state, OWNER, OWNER);
      chmodSync(state, 0o700);
      await run(process.execPath, ["build.js", "deploy/bootPartition/main.ts", join(root, "status.mjs")], {
        cwd: REPOSITORY,
      });

      await writeStatus(root);
      assert.match(readFileSync(join(root, "boot/firmware/status.txt"), "latin1"), /Setup code +\w{4}-\w{4}/);
      assert.is(statSync(join(state, "claim-code")).uid, OWNER);
    }));

async function writeStatus(root: string): Promise<void> {
  const [, names = ""] = /^CapabilityBoundingSet=(.+)$/m.exec(unit) ?? [];
  const kept = names.split(" ").map((name) => `+${name.replace("CAP_", "").toLowerCase()}`);
  const rights = [`--bounding-set=-all,${kept.join()}`, "--inh-caps=-all", "--no-new-privs"];
  const args = [process.execPath, join(root, "status.mjs"), "--root", root];
  await run("setpriv", [...rights, ...args]);
}

test.run();
