/** The web UI's units are valid, and docs/reference/web-ui.md gives their exposure and a reason for each open point. */
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const REPOSITORY = fileURLToPath(new URL("../../../", import.meta.url));
const UNITS = ["edso-page.service", "edso-page.socket"];
/** `✗ RestrictAddressFamilies=~AF_UNIX  Service may …  0.1` */
const OPEN = /^✗ (\w+)=/gm;

/** Runs `use` on copies of the units whose program exists on this machine. */
async function withUnits(change: (text: string) => string, use: (paths: readonly string[]) => Promise<void>) {
  await withTemporaryDirectory(async (folder) => {
    for (const name of UNITS) {
      const text = await readFile(join(REPOSITORY, "systemd", name), "utf8");
      await writeFile(join(folder, name), change(text.replace("=/usr/bin/edso", `=${process.execPath}`)));
    }
    await use(UNITS.map((name) => join(folder, name)));
  });
}

async function analyze(...args: readonly string[]): Promise<string> {
  const ended = promisify(execFile)("systemd-analyze", [...args]);
  const { stdout, stderr } = await ended.catch((error: { stdout: string; stderr: string }) => error);
  return stdout + stderr;
}

const test = suite("units of the page");

test("systemd finds no fault in them, and finds one that is planted", async () => {
  const verify = (paths: readonly string[]) => analyze("verify", "--man=no", ...paths);
  await withUnits(
    (text) => text,
    async (paths) => assert.is(await verify(paths), ""),
  );
  await withUnits(
    (text) => text.replace("Type=exec", "Type=exce"),
    async (paths) => assert.match(await verify(paths), "exce"),
  );
});

test("the web UI's reference page gives their exposure, and a reason for each open point", () =>
  withUnits(
    (text) => text,
    async ([service = ""]) => {
      const told = await analyze("security", "--offline=true", "--no-pager", service);
      const page = await readFile(join(REPOSITORY, "docs/reference/web-ui.md"), "utf8");
      const exposure = /exposure level for \S+: ([\d.]+)/.exec(told)?.[1];
      assert.match(page, `exposure level of ${exposure}. These restrictions`);
      const open = [...told.matchAll(OPEN)].map(([, name]) => name);
      assert.ok(open.length > 0);
      assert.equal(
        open.filter((name) => !page.includes(`\`${name}\``)),
        [],
      );
    },
  ));

test.run();
