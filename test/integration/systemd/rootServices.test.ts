/** Each unit that runs as root is valid, and SECURITY.md gives a reason for each open point. */
import { execFile } from "node:child_process";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const REPOSITORY = fileURLToPath(new URL("../../../", import.meta.url));
const SERVICES = [
  "edso-status",
  "edso-return",
  "edso-update",
  "edso-update-request@",
  "edso-clock@",
  "edso-name",
  "edso-access",
  "edso-access-request@",
  "edso-support",
  "edso-pi-settings",
  "edso-wifi",
  "edso-wifi-request@",
];
/** `✗ RestrictAddressFamilies=~AF_UNIX  Service may …  0.1` */
const OPEN = /^✗ (\w+)=/gm;

/** Runs `use` on copies of the units whose programs exist on this machine. */
async function withUnits(use: (folder: string) => Promise<void>): Promise<void> {
  await withTemporaryDirectory(async (folder) => {
    for (const name of await readdir(join(REPOSITORY, "systemd"))) {
      if (!/\.(service|path|socket|timer)$/.test(name)) continue;
      const text = await readFile(join(REPOSITORY, "systemd", name), "utf8");
      await writeFile(join(folder, name), text.replace(/^(Exec\w+=[-+]?)\/\S+/gm, `$1${process.execPath}`));
    }
    await use(folder);
  });
}

async function analyze(...args: readonly string[]): Promise<string> {
  const { stdout, stderr } = await promisify(execFile)("systemd-analyze", [...args]);
  return stdout + stderr;
}

const test = suite("units that run as root");

test("systemd finds no fault in them", () =>
  withUnits(async (folder) => {
    const names = [
      ...SERVICES.map((name) => `${name}.service`),
      "edso-status.path",
      "edso.path",
      "edso-wifi.timer",
      "edso-name.timer",
      "edso-support.timer",
      "edso-wifi-request.socket",
      "edso-clock.socket",
      "edso-access-request.socket",
      "edso-update-request.socket",
      "edso-outbound.socket",
      "edso-outbound@.service",
      "edso-relay.service",
      "edso-tunnel.service",
      "edso-tunnel-ssh.socket",
      "edso-tunnel-ssh@.service",
    ];
    const told = await analyze("verify", "--man=no", ...names.map((name) => join(folder, name)));
    // These units refer to edso.service, which has settings that older systemd versions do not know.
    assert.equal(
      told.split("\n").filter((line) => line !== "" && !line.includes("/edso.service:")),
      [],
    );
  }));

for (const service of SERVICES)
  test(`${service}: SECURITY.md has its exposure, and a reason for each open point`, () =>
    withUnits(async (folder) => {
      const told = await analyze(
        "security",
        "--offline=true",
        "--no-pager",
        join(folder, `${service}.service`),
      );
      const rows = (await readFile(join(REPOSITORY, "SECURITY.md"), "utf8"))
        .split("\n")
        .filter(
          (line) => SERVICES.some((name) => line.startsWith(`| \`${name}\``)) || line.startsWith("| all |"),
        );
      const exposure = /exposure level for \S+: ([\d.]+)/.exec(told)?.[1];
      assert.ok(
        rows.some((row) => row.startsWith(`| \`${service}\``) && row.includes(` | ${exposure} |`)),
        `exposure ${exposure}`,
      );
      const open = [...told.matchAll(OPEN)].map(([, name]) => name);
      assert.ok(open.length > 0);
      assert.equal(
        open.filter((name) => !rows.some((row) => row.includes(`\`${name}\``))),
        [],
      );
    }));

test.run();
