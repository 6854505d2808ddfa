/**
 * `npm run rig -- from-zip` installs edso from a ZIP file of the last commit on a clean Debian 13, with the commands of
 * docs/reference/installation.md. The system runs in a chroot, so its units are enabled but not started.
 */
import { execFile } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import * as assert from "uvu/assert";
import { runTool } from "../../../deploy/runTool.ts";
import manifest from "../../../package.json" with { type: "json" };
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { guideBlock } from "../../support/guides/guideCommands.ts";
import { debianPart } from "../emulated/debianPart.ts";
import { Notes } from "../emulated/notes.ts";
import { positionalsOf, runRig, type Totals } from "../rig.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const GUIDE = "docs/reference/installation.md";
/** Raspberry Pi OS Lite has these packages, and no Node.js. */
const SYSTEM = {
  name: "from-zip",
  variant: "apt",
  components: "main",
  packages: ["systemd", "sudo", "unzip", "ca-certificates", "iproute2"],
  options: [],
} as const;
/** The mounts disappear with the namespace. */
const IN_CHROOT = 'mount -t proc proc "$1/proc" && mount --rbind /dev "$1/dev" && exec chroot "$@"';

process.exitCode = await runRig({
  name: "from-zip",
  usage: "npm run rig -- from-zip",
  read: (args) => positionalsOf(args, 0),
  run: () => withTemporaryDirectory(check),
});

async function check(work: string): Promise<Totals> {
  const root = await cleanSystem(work);
  const notes = new Notes((line) => console.log(line));
  const sh = async (script: string, ...namespaces: readonly string[]) => {
    const words = ["--mount", ...namespaces, "sh", "-c", IN_CHROOT, "sh", root, "sh", "-ec", script];
    const env = { PATH: "/usr/sbin:/usr/bin", HOME: "/root" };
    return (await promisify(execFile)("unshare", words, { env, maxBuffer: 2 ** 24 })).stdout;
  };
  const checksums = () => sh("cat /var/lib/dpkg/info/edso.md5sums");
  notes.begin("from-zip");
  await notes.test("the manual's commands install edso, and leave no build folder", async () => {
    await sh(`cd /root\n${guideBlock(GUIDE, "unzip")}`);
    assert.is((await sh("edso --version")).trim(), manifest.version);
    assert.is((await sh("systemctl is-enabled edso.service edso-page.socket")).trim(), "enabled\nenabled");
    assert.equal(readdirSync(join(root, "var/tmp")), []);
  });
  await notes.test(
    "sources with CRLF replace the installed package, and give the same scripts and units",
    async () => {
      const scripts = (list: string) =>
        list.split("\n").filter((line) => /libexec|systemd|usr\/s?bin/.test(line));
      const before = await checksums();
      await sh(
        "cd /root/edso-* && grep -rIlZ '' . | xargs -0 sed -i 's/$/\\r/' && sudo sh deploy/install.sh",
      );
      assert.not.equal(await checksums(), before);
      assert.ok(scripts(before).length > 0);
      assert.equal(scripts(await checksums()), scripts(before));
    },
  );
  await notes.test("without the build tools, the installed program settles a block", async () => {
    await sh("apt-get --yes autoremove && ! command -v node");
    await sh("ip link set lo up && edso demo --intervals 1 --data /root/street", "--net");
  });
  await notes.test("the package can be purged", () => sh("apt-get --yes purge edso && ! command -v edso"));
  return notes.totals;
}

/** Returns the root of a new system that has the ZIP file, and this machine's way to the package registries. */
async function cleanSystem(work: string): Promise<string> {
  const archive = await debianPart(SYSTEM, {
    architecture: process.arch === "arm64" ? "arm64" : "amd64",
    epochSeconds: 1_700_000_000,
    cache: join(homedir(), ".cache/edso/image"),
    mirror: "http://deb.debian.org",
  });
  const root = join(work, "system");
  mkdirSync(root);
  await runTool("tar", ["--extract", "--file", archive, "--directory", root]);
  for (const path of ["/etc/resolv.conf", "/etc/hosts", "/usr/local/share/ca-certificates"]) {
    rmSync(join(root, path), { recursive: true, force: true });
    cpSync(path, join(root, path), { recursive: true, dereference: true });
  }
  await runTool("chroot", [root, "update-ca-certificates"]);
  const zip = join(root, "root/edso-main.zip");
  await runTool("git", ["archive", "--prefix=edso-main/", "--output", zip, "HEAD"], { cwd: ROOT });
  return root;
}
