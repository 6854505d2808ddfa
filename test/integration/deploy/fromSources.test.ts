/** What the installation from the sources does before it downloads anything. The rig `from-zip` runs all of it. */
import { spawnSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { NODE_VERSION } from "../../../deploy/deb/architectures.ts";
import { sourceEpoch } from "../../../deploy/deb/sourceEpoch.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const SCRIPT = readFileSync(join(ROOT, "deploy/install.sh"), "utf8");
const AWAIT_LOCK = "deploy/deb/files/libexec/await-lock";
/** These programs stand in for those of a system, so that the script cannot change this one. */
const SYSTEM = {
  id: "echo 0",
  df: "echo Avail; echo 9000",
  awk: withMemory(927_000),
  dpkg: 'if [ "$1" = --print-architecture ]; then echo arm64; else /usr/bin/dpkg "$@"; fi',
  "apt-get": 'case "$*" in *update) ;; *) echo "apt-get $*"; exit 100 ;; esac',
};
const TOOLS = [
  "sh",
  "env",
  "tr",
  "dirname",
  "tail",
  "sed",
  "mktemp",
  "chmod",
  "rm",
  "mkdir",
  "sha256sum",
  "cut",
  "perl",
];
const PAIR = generateKeyPairSync("ed25519");
const PUBLIC_KEY = String(PAIR.publicKey.export({ type: "spki", format: "pem" }));
const URL = "https://updates.test/edso_arm64.edso-update?a=1&b=$2";

function withMemory(kibibytes: number): string {
  return `echo 'MemTotal:  ${kibibytes} kB' | /usr/bin/awk "$1"`;
}

function install(
  directory: string,
  changed: Readonly<Record<string, string>>,
  script = SCRIPT,
  args: readonly string[] = [],
) {
  const bin = join(directory, "bin");
  for (const folder of [bin, join(directory, "deploy")]) mkdirSync(folder);
  for (const name of TOOLS) symlinkSync(`/usr/bin/${name}`, join(bin, name));
  for (const [name, text] of Object.entries({ ...SYSTEM, ...changed }))
    writeFileSync(join(bin, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const own = script.replaceAll("/etc/edso", directory).replaceAll("/var/lib/apt/lists", directory);
  writeFileSync(join(directory, "deploy/install.sh"), own);
  cpSync(join(ROOT, AWAIT_LOCK), join(directory, AWAIT_LOCK));
  writeFileSync(join(directory, "my key.pub"), PUBLIC_KEY.replaceAll("\n", "\r\n"));
  writeFileSync(join(directory, "private.pem"), PAIR.privateKey.export({ type: "pkcs8", format: "pem" }));
  writeFileSync(join(directory, "package-lock.json"), "{}");
  const options = { cwd: directory, env: { PATH: bin }, encoding: "utf8" } as const;
  return spawnSync("/bin/sh", ["deploy/install.sh", ...args], options);
}

const test = suite("installation from the sources");

for (const [obstacle, changed, status, message] of [
  ["a user other than root", { id: "echo 1000" }, 77, "Run: sudo sh deploy/install.sh"],
  ["a 32-bit system", { dpkg: "echo armhf" }, 69, "needs a 64-bit system"],
  ["a full card", { df: "echo Avail; echo ' 300'" }, 73, "only 300 MB are free"],
  [
    "a Zero 2 W",
    { awk: withMemory(436_224) },
    69,
    "has 426 MiB.\nBuild the package on a laptop and prepare a card",
  ],
  ["lists that stay locked", { "apt-get": "exit 75" }, 75, "still using apt"],
  ["no internet connection", { "apt-get": "exit 100" }, 69, "Check the internet connection"],
] as const)
  for (const lineEnd of ["\n", "\r\n"])
    test(`install.sh with ${JSON.stringify(lineEnd)} names the obstacle: ${obstacle}`, () =>
      withTemporaryDirectory(async (directory) => {
        const run = install(directory, changed, SCRIPT.replaceAll("\n", lineEnd));
        assert.is(run.status, status, run.stderr);
        assert.match(run.stderr, message);
        assert.not.match(run.stderr, "not found");
      }));

for (const [args, status, message] of [
  [["--trust"], 64, "usage"],
  [["--trust", "missing.pub"], 66, "cannot be read"],
  [["--trust", "private.pem"], 65, "is not an ed25519 public key"],
  [["--url", URL], 64, "needs a key"],
  [["--url", "https://example.org/edso"], 64, "only an example"],
  [["--url", "example.org/edso"], 64, "must begin with"],
  [["--url", `${URL}\nNODE_OPTIONS=x`], 64, "must not contain"],
] as const)
  test(`install.sh refuses ${JSON.stringify(args)} before it changes anything`, () =>
    withTemporaryDirectory(async (directory) => {
      const run = install(directory, {}, SCRIPT, args);
      assert.equal([run.status, run.stdout], [status, ""], run.stderr);
      assert.match(run.stderr, message);
    }));

test("install.sh locks apt's lists, and sets up the key and the update address", () =>
  withTemporaryDirectory(async (directory) => {
    const programs = {
      ...Object.fromEntries(
        ["node", "npm", "tar", "chown", "runuser", "apt-mark"].map((name) => [name, "true"]),
      ),
      // apt fails unless the script holds the lock for it.
      "apt-get": `case "$*" in *update) ! LOCK_WAIT_SECONDS=0 perl ${AWAIT_LOCK} --file lock /bin/true ;; esac`,
      systemctl: 'echo "systemctl $*"',
    };
    const run = install(directory, programs, SCRIPT, ["--trust", "my key.pub", "--url", URL]);
    assert.is(run.status, 0, run.stderr);
    assert.match(run.stdout, "systemctl enable --now edso-update.timer");
    const keys = join(directory, "update-keys");
    assert.equal(
      readdirSync(keys).map((name) => readFileSync(join(keys, name), "utf8")),
      [PUBLIC_KEY],
    );
    assert.is(readFileSync(join(directory, "update.conf"), "utf8"), `EDSO_UPDATE_URL=${URL}\n`);
  }));

test("install.sh does not run a Node.js that differs from the pinned one", () =>
  withTemporaryDirectory(async (directory) => {
    const programs = {
      ...Object.fromEntries(["chown", "apt-get", "apt-mark"].map((name) => [name, "true"])),
      ...Object.fromEntries(
        ["grep", "basenc", "base64", "sha512sum"].map((name) => [name, `exec /usr/bin/${name} "$@"`]),
      ),
      runuser: 'shift 3; exec "$@"',
      node: "echo arm64",
      npm: '[ "$1" = pack ] && echo changed >../node.tgz && echo node.tgz',
      tar: `[ "$2" != --directory ] || [ "$1" = --create ] || /usr/bin/cp --recursive ${ROOT}/deploy "$3"`,
    };
    const run = install(directory, programs);
    assert.is(run.status, 70, run.stderr);
    assert.match(run.stderr, `Node.js ${NODE_VERSION} does not match its pinned hash.`);
  }));

test("install.sh stops before the build if apt cannot install the build tools", () =>
  withTemporaryDirectory(async (directory) => {
    const run = install(directory, {});
    assert.is(run.status, 100);
    assert.not.match(run.stdout, "Step 2");
  }));

for (const program of ["build.js", "dist/edso.js"])
  test(`${program} tells a user of Node.js 24 which version it needs`, () => {
    const asOld = `data:text/javascript,Object.defineProperty(process.versions, "node", { value: "24.24.0" })`;
    const run = spawnSync(process.execPath, ["--import", asOld, program], { cwd: ROOT, encoding: "utf8" });
    assert.is(run.status, 69);
    assert.match(run.stderr, /^edso needs Node\.js 26 or later, but this is Node\.js 24/);
  });

test("sources without commits take their time from package.json", () =>
  withTemporaryDirectory(async (directory) => {
    writeFileSync(join(directory, "package.json"), "{}");
    utimesSync(join(directory, "package.json"), 1_800_000_000, 1_800_000_000);
    assert.is(await sourceEpoch({}, directory), 1_800_000_000);
  }));

test("a clone on Windows has LF in scripts, and the bank files keep their CRLF", () =>
  withTemporaryDirectory(async (directory) => {
    const git = (...args: string[]) => assert.is(spawnSync("git", args, { cwd: directory }).status, 0);
    const files = ["deploy/deb/files/postinst", "test/vectors/bankFiles/ing.csv"];
    for (const file of [".gitattributes", ...files]) cpSync(join(ROOT, file), join(directory, file));
    git("init");
    git("add", ".");
    git("-c", "core.autocrlf=true", "checkout-index", "--all", "--prefix=clone/");
    for (const file of files)
      assert.is(
        readFileSync(join(directory, "clone", file), "latin1"),
        readFileSync(join(ROOT, file), "latin1"),
      );
  }));

test.run();
