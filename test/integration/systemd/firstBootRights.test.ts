/** First boot with the capabilities of its unit, and a household that belongs to another user. */
import { execFile } from "node:child_process";
import {
  chmodSync,
  chownSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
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
const CARD = `name = "dep1"
[[meter]]
role = "consumption"
definition = "eastron-sdm630"
unit = "1"
serial = "7"
`;
const unit = readFileSync(join(REPOSITORY, "systemd/edso-firstboot.service"), "utf8");

const test = suite("rights of first boot");

if (process.getuid?.() !== 0)
  leaveOut("first boot with its unit's capabilities", "only root has any to give away");
else
  test("they are enough to create the household, which belongs only to its user", () =>
    withTemporaryDirectory(async (root) => {
      chmodSync(root, 0o755);
      for (const folder of ["boot/firmware", "etc", "var/lib/edso", "dev/serial/by-id"])
        mkdirSync(join(root, folder), { recursive: true });
      writeFileSync(join(root, "dev/serial/by-id/usb-adapter"), "");
      writeFileSync(join(root, "etc/passwd"), `edso:x:${OWNER}:${OWNER}::/:/bin/false\n`);
      writeFileSync(join(root, "boot/firmware/edso.toml"), CARD);
      const state = join(root, "var/lib/edso");
      chownSync(state, OWNER, OWNER);
      chmodSync(state, 0o700);
      const program = await programsIn(root);
      for (const _start of ["first", "second"]) {
        const said = await firstBoot(root, program);
        assert.is(
          said,
          "The gateway is still starting, and has not checked its network yet.\n",
          readFileSync(join(root, "boot/firmware/status.txt"), "latin1"),
        );
        rmSync(join(root, "run"), { recursive: true });
      }
      assert.match(
        readFileSync(join(root, "boot/firmware/status.txt"), "latin1"),
        /State +waiting to join a street/,
      );
      for (const name of ["keys/ledger.key", "edso.yaml", "claim-code", "edso.toml.json"])
        assert.is(statSync(join(state, name)).uid, OWNER, name);
    }));

/** Builds both programs as the package has them, so that they run without a compiler. Returns the path of `edso`. */
async function programsIn(root: string): Promise<string> {
  symlinkSync(join(REPOSITORY, "node_modules"), join(root, "node_modules"));
  for (const [entry, name] of [
    ["agent/main.ts", "edso.mjs"],
    ["deploy/firstBoot/main.ts", "firstBoot.mjs"],
  ] as const)
    await run(process.execPath, ["build.js", entry, join(root, name)], { cwd: REPOSITORY });
  const program = join(root, "edso");
  writeFileSync(program, `#!/bin/sh\nexec ${process.execPath} ${join(root, "edso.mjs")} "$@"\n`);
  chmodSync(program, 0o755);
  return program;
}

async function firstBoot(root: string, program: string): Promise<string> {
  const [, names = ""] = /^CapabilityBoundingSet=(.+)$/m.exec(unit) ?? [];
  const kept = names.split(" ").map((name) => `+${name.replace("CAP_", "").toLowerCase()}`);
  const rights = [`--bounding-set=-all,${kept.join()}`, "--inh-caps=-all", "--no-new-privs"];
  const args = [process.execPath, join(root, "firstBoot.mjs"), "--root", root, "--edso", program];
  return (await run("setpriv", [...rights, ...args])).stdout;
}

test.run();
