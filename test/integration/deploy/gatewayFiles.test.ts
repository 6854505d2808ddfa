/** Checks the files that the SD card image adds to Debian, with the programs that read them. */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/temporaryDirectory.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const OVERLAY = join(ROOT, "deploy/image/overlay");
const RULES = join(OVERLAY, "etc/nftables.conf");
const ROW = /^\| (\d+) (TCP|UDP) \|/gm;

const test = suite("files of the gateway");

test("nft accepts the rules, and refuses a planted fault", () =>
  withTemporaryDirectory(async (folder) => {
    const check = (path: string) => execFileSync("nft", ["--check", "--file", path], { stdio: "pipe" });
    check(RULES);
    const wrong = join(folder, "nftables.conf");
    writeFileSync(wrong, readFileSync(RULES, "utf8").replace("policy drop", "policy dorp"));
    assert.throws(() => check(wrong), "dorp");
  }));

test("SECURITY.md lists the ports that the rules open", () => {
  const page = readFileSync(join(ROOT, "SECURITY.md"), "utf8");
  const listed = [...page.matchAll(ROW)].map(([, port, protocol]) => `${protocol?.toLowerCase()} ${port}`);
  const opened = [...readFileSync(RULES, "utf8").matchAll(/^ +(tcp|udp) dport (\d+) accept/gm)];
  assert.equal(
    listed,
    opened.map(([, protocol, port]) => `${protocol} ${port}`),
  );
});

test("the scripts exist and the shells can parse them", () => {
  for (const name of [
    "initrd/init",
    "overlay/usr/lib/edso-image/host-keys",
    "card/usr/lib/edso-image/grow-data",
  ]) {
    const path = join(ROOT, "deploy/image", name);
    assert.ok(existsSync(path), name);
    execFileSync("sh", ["-n", path]);
  }
});

test.run();
