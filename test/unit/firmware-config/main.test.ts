/** `npm run lint:firmware` as an installer runs it: on the folder where the card is mounted. */

import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { heldToSchemas } from "../../support/commands/heldToSchemas.ts";

const MAIN = resolve(import.meta.dirname, "../../../firmware-config/main.ts");
const run = (...args: readonly string[]) =>
  spawnSync(process.execPath, ["--import", "tsx", MAIN, ...args], { encoding: "utf8" });

const command = suite("lint:firmware");

command("edso's own files have no fault", () => {
  const { status, stdout } = run();
  assert.is(status, 0, stdout);
  assert.match(stdout, /: no problems found\n$/);
});

command("the card's own list of overlays is used, warnings pass, an error ends with 78", () =>
  withTemporaryDirectory(async (card) => {
    mkdirSync(join(card, "overlays"));
    writeFileSync(
      join(card, "overlays/README"),
      "Name:   <The base DTB>\nParams: spi   On\n\nName:   mine\nParams: <None>\n",
    );
    writeFileSync(join(card, "cmdline.txt"), "root=/dev/sda2\r\n");
    writeFileSync(join(card, "config.txt"), "dtoverlay=mine\n");
    const warned = run(card);
    assert.is(warned.status, 0, warned.stdout);
    assert.match(warned.stdout, /^cmdline\.txt:1 warning: .*\[FILE_CRLF\]\n.*: errors 0, warnings 1\n$/);
    writeFileSync(join(card, "config.txt"), "dtoverlay=yours\n");
    const failed = run("--json", join(card, "config.txt"));
    assert.is(failed.status, 78, failed.stderr);
    heldToSchemas(failed.stdout);
    const { schema, ok, faults } = JSON.parse(failed.stdout);
    assert.equal([schema, ok, faults[0].code], ["edso.firmware-check/1", false, "CONFIG_OVERLAY_UNKNOWN"]);
  }),
);

command("what cannot be checked is said in a line", () =>
  withTemporaryDirectory(async (card) => {
    const missing = run(join(card, "nothing"));
    assert.is(missing.status, 66);
    assert.match(missing.stderr, /^lint:firmware: .*no such file/);
    mkdirSync(join(card, "config.txt"));
    assert.is(run(card).status, 66);
    const usage = run("--board", "unknown");
    assert.is(usage.status, 64);
    assert.match(usage.stderr, /^usage: .*\nboards: rs485-can-hat, /);
  }),
);

command.run();
