/** Tests what the package's scripts turn on and off, with a small package in a system that is not running. */
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { writeControl } from "../../../deploy/deb/control.ts";
import { PackageTree } from "../../../deploy/deb/packageTree.ts";
import { systemFiles } from "../../../deploy/deb/systemFiles.ts";
import { runTool } from "../../../deploy/runTool.ts";
import { HOTSPOT } from "../../../deploy/wifi/profiles.ts";
import { writeDeb } from "../../support/deploy/writeDeb.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";
import { DebianRoot } from "./debianRoot.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const WEB_UI = [
  "etc/systemd/system/multi-user.target.wants/edso-page.service",
  "etc/systemd/system/sockets.target.wants/edso-page.socket",
];
const ANNOUNCEMENT = "etc/avahi/services/edso.service";
const POWER_SAVING = "etc/NetworkManager/conf.d/50-edso-wifi.conf";
const JOURNAL = "etc/systemd/journald.conf.d/50-edso.conf";
const SETTINGS = [
  "etc/NetworkManager/dispatcher.d/50-edso-time",
  "etc/sysctl.d/50-edso.conf",
  JOURNAL,
  "etc/systemd/system.conf.d/30-edso-watchdog.conf",
];

const work = await mkdtemp(join(tmpdir(), "edso-scripts-"));
const deb = await buildPackage();
const test = suite("maintainer scripts");
test.after(() => rm(work, { recursive: true, force: true }));

test("the package has every setting of the repository", async () => {
  const listed = await runTool("dpkg-deb", ["--contents", deb]);
  const folder = join(ROOT, "firmware-config/settings");
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  for (const name of names) assert.match(listed, `./usr/share/edso/raspberry-pi/${name}`);
});

if (process.getuid?.() !== 0) leaveOut("installing the package", "dpkg needs root");
else {
  test("on a Raspberry Pi, a fresh installation turns everything on, and a purge removes it", async () => {
    const root = await installedOn("pi");
    const everything = [...WEB_UI, ANNOUNCEMENT, ...SETTINGS];
    assert.equal(present(root, everything), everything);
    for (const path of SETTINGS)
      assert.ok(existsSync(join(root.path, readlinkSync(join(root.path, path)))), path);
    assert.match(root.read(ANNOUNCEMENT), "_http._tcp");
    // NetworkManager does not start if a link in its configuration leads nowhere, as it would after a rollback.
    assert.ok(lstatSync(join(root.path, POWER_SAVING)).isFile());
    await root.dpkg("--install", deb);
    assert.equal(present(root, everything), everything);
    await root.dpkg("--purge", "edso");
    const left = readdirSync(root.path, { recursive: true, encoding: "utf8" });
    assert.equal(
      left.filter((name) => name.includes("edso")),
      [],
    );
  });

  test("an upgrade keeps what the owner has turned off, and a purge keeps the owner's file", async () => {
    const root = await installedOn("pi");
    const removed = [...WEB_UI, ANNOUNCEMENT, POWER_SAVING, ...SETTINGS];
    for (const path of removed) rmSync(join(root.path, path));
    // Earlier releases did not enable the web UI, so they left no record of its units.
    for (const unit of ["service", "socket"])
      rmSync(join(root.path, `var/lib/systemd/deb-systemd-helper-enabled/edso-page.${unit}.dsh-also`));
    await root.dpkg("--install", deb);
    assert.equal(present(root, removed), []);
    writeFileSync(join(root.path, JOURNAL), "[Journal]\n");
    await root.dpkg("--purge", "edso");
    assert.is(root.read(JOURNAL), "[Journal]\n");
  });

  test("the gateway's own network is closed if no remaining program would close it", async () => {
    const root = await installedOn("pi");
    mkdirSync(dirname(join(root.path, HOTSPOT)), { recursive: true });
    const staysOpen = async (...args: string[]) => {
      writeFileSync(join(root.path, HOTSPOT), "");
      await root.dpkg(...args);
      return existsSync(join(root.path, HOTSPOT));
    };

    assert.ok(await staysOpen("--install", deb));
    assert.not.ok(await staysOpen("--install", await buildPackage("0.4.0")));
    assert.not.ok(await staysOpen("--remove", "edso"));
  });

  test("another computer gets the web UI, and keeps its own journal, watchdog and time servers", async () => {
    assert.equal(present(await installedOn("pc"), [...WEB_UI, POWER_SAVING, ...SETTINGS]), WEB_UI);
  });
}

test.run();

async function buildPackage(version = "1.0.0"): Promise<string> {
  const tree = new PackageTree();
  const script = readFileSync(join(ROOT, "deploy/deb/files/libexec/pi-settings"));
  await tree.put("usr/lib/edso/libexec/pi-settings", script, 0o755);
  for (const { from, to, mode } of systemFiles(ROOT))
    await tree.put(to, readFileSync(join(ROOT, from)), mode);
  await writeControl(tree, { version, architecture: "arm64", epochSeconds: 0 }, ROOT);
  return writeDeb(tree, join(work, `edso-${version}.deb`));
}

async function installedOn(computer: "pi" | "pc"): Promise<DebianRoot> {
  const root = new DebianRoot(await mkdtemp(join(work, "root-")));
  if (computer === "pi") {
    mkdirSync(join(root.path, "boot/firmware"), { recursive: true });
    writeFileSync(join(root.path, "boot/firmware/config.txt"), "");
  }
  await root.dpkg("--install", deb);
  return root;
}

/** Returns the paths that exist. A link counts even though its target is only valid inside the system. */
function present(root: DebianRoot, paths: readonly string[]): readonly string[] {
  return paths.filter((path) => lstatSync(join(root.path, path), { throwIfNoEntry: false }) !== undefined);
}
