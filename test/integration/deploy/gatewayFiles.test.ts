/** Checks the files that the SD card image adds to Debian, with the programs that read them. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const OVERLAY = join(ROOT, "deploy/image/overlay");
const CARD = join(ROOT, "deploy/image/card");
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

test("apt offers no package that would rewrite the boot partition, and still offers others", () =>
  withTemporaryDirectory(async (folder) => {
    const names = ["raspi-firmware", "flash-kernel", "linux-image-arm64", "linux-image-6.12.1-arm64", "nano"];
    const entries = names.map(
      (name) => `Package: ${name}\nVersion: 1\nArchitecture: all\nFilename: x\nSize: 1\n`,
    );
    writeFileSync(join(folder, "Packages"), entries.join("\n"));
    writeFileSync(join(folder, "status"), "");
    const settings = {
      Dir: folder,
      "Dir::State::status": join(folder, "status"),
      "Dir::Etc::PreferencesParts": join(CARD, "etc/apt/preferences.d"),
    };
    const options = Object.entries(settings).map(([name, value]) => `-o${name}=${value}`);
    const args = [...options, "--with-source", join(folder, "Packages"), "policy", ...names];
    const policy = execFileSync("apt-cache", args, { env: { ...process.env, LC_ALL: "C" }, stdio: "pipe" });
    assert.equal(
      [...policy.toString().matchAll(/Candidate: (\S+)/g)].map(([, version]) => version),
      ["(none)", "(none)", "(none)", "(none)", "1"],
    );
  }));

test("the time servers from DHCP become chrony's sources, and chrony reloads only after a change", () =>
  withTemporaryDirectory(async (folder) => {
    const state = join(folder, "state");
    const sources = join(folder, "networkd.sources");
    mkdirSync(join(folder, "bin"));
    writeFileSync(join(folder, "bin/chronyc"), '#!/bin/sh\necho "$@"\n', { mode: 0o755 });
    const env = { PATH: `${join(folder, "bin")}:${process.env.PATH}` };
    const run = (text: string) => {
      writeFileSync(state, text);
      const said = execFileSync(join(CARD, "usr/lib/edso-image/dhcp-time"), [state, sources], { env });
      return [said.toString(), readFileSync(sources, "utf8")];
    };
    const leased = "OPER_STATE=routable\nDNS=192.0.2.53\nNTP=192.0.2.1 * a;b 2001:db8::1\n";
    const both = "server 192.0.2.1 iburst\nserver 2001:db8::1 iburst\n";
    assert.equal(run(leased), ["reload sources\n", both]);
    assert.equal(run(leased), ["", both]);
    assert.equal(run("OPER_STATE=off\n"), ["reload sources\n", "\n"]);
  }));

test.run();
