/** Runs `npm run package` and `npm run sign` as an installer does, with only Node.js, npm and npm's shell on the PATH. */
import { spawnSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { PACKAGED_KEYS } from "../../../agent/adapters/systemd/updateKeyFiles.ts";
import { readCardPackage } from "../../../deploy/installer/installerFolder.ts";
import { publicKey } from "../../../deploy/release/releaseKey.ts";
import { runTool } from "../../../deploy/runTool.ts";
import { keyId, readHead } from "../../../deploy/update/bundle.ts";
import manifest from "../../../package.json" with { type: "json" };
import { leaveOut } from "../../support/runner/leaveOut.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const PASSPHRASE = "teapot violin harbour moss";
const UPDATE_URL = "https://updates.test/edso_arm64.edso-update";
const MOVED_URL = "https://moved.test/edso_arm64.edso-update";
const REPORTS_URL = "https://gateways:write-only@fleet.test/api/v1/write";
const NEWER = `${manifest.version}.1`;

const home = mkdtempSync(join(tmpdir(), "edso-installer-test-"));
const folder = join(home, "my keys");
const bin = join(home, "bin");
const reserve = join(home, "reserve-key.pem");
mkdirSync(bin);
symlinkSync(process.execPath, join(bin, "node"));
for (const name of ["npm", "sh"])
  symlinkSync((await runTool("sh", ["-c", `command -v ${name}`])).trim(), join(bin, name));

/** A later `--folder` in `args` replaces the test's folder. */
function npm(script: string, args: readonly string[], passphrase = PASSPHRASE) {
  const env = { ...process.env, PATH: bin, EDSO_RELEASE_PASSPHRASE: passphrase };
  const words = ["run", "--silent", script, "--", "--folder", folder, ...args];
  return spawnSync(join(bin, "npm"), words, { cwd: ROOT, env, encoding: "utf8" });
}

function assertRefused(code: string, ...command: Parameters<typeof npm>): void {
  const { status, stdout, stderr } = npm(...command);
  assert.match(stderr, new RegExp(`^${code}: `, "m"));
  assert.equal([status, stdout], [code === "DEPLOY_USAGE" ? 64 : 1, ""]);
}

const keysInFolder = () => ["update", "reserve"].map((kind) => publicKey(join(folder, `${kind}-key.pub`)));

/** Checks the package for new cards with dpkg-deb. */
async function assertCardPackage(version: string, url = UPDATE_URL): Promise<void> {
  const card = await readCardPackage(folder);
  assert.equal([card.version, card.updateUrl, card.keyIds], [version, url, keysInFolder().map(keyId)]);
  const fields = await runTool("dpkg-deb", ["--field", card.path, "Version", "Architecture"]);
  assert.is(fields, `Version: ${version}\nArchitecture: arm64\n`);
  const carried = 'dpkg-deb --fsys-tarfile "$0" | tar --extract --to-stdout ./usr/lib/edso/$1';
  assert.is(await runTool("sh", ["-c", carried, card.path, "update-url"]), `${url}\n`);
  assert.is(await runTool("sh", ["-c", carried, card.path, "reports-url"]), `${REPORTS_URL}\n`);
  const publicHalf =
    'openssl pkey -in "$0" -pubout -outform DER | tail -c 32 | od -An -vtx1 | tr -d " \\n"; echo';
  assert.is(
    await runTool("sh", ["-c", carried, card.path, "support-key.pub"]),
    await runTool("sh", ["-c", publicHalf, join(folder, "support-key.pem")]),
  );
  const listed = await runTool("dpkg-deb", ["--contents", card.path]);
  assert.equal(listed.match(new RegExp(`(?<=${PACKAGED_KEYS}/)\\w+(?=\\.pub)`, "g")), card.keyIds.toSorted());
}

const test = suite("the installer's commands");

test.after(() => rmSync(home, { recursive: true, force: true }));

test("refuse bad input before they create anything", () => {
  assertRefused("DEPLOY_USAGE", "package", ["--url", "https://updates.test/a b"]);
  assertRefused("DEPLOY_USAGE", "package", ["--url", "https://example.org/edso_arm64.edso-update"]);
  assertRefused("DEPLOY_USAGE", "sign", ["--version", "../1.0.0"]);
  assertRefused("RELEASE_KEY_IN_REPOSITORY", "package", ["--folder", "..keys/new"]);
  assertRefused("INSTALLER_FOLDER", "package", ["--folder", join(bin, "sh")]);
  assertRefused("INSTALLER_NO_PACKAGE", "sign", []);
  const withoutSeparator = ["run", "--silent", "sign", `--folder=${folder}`];
  assert.is(spawnSync("npm", withoutSeparator, { cwd: ROOT }).status, 64);
  assert.not(existsSync(folder));
});

test("the first build creates both keys and a package that trusts them", async () => {
  mkdirSync(folder);
  writeFileSync(join(folder, "reserve-key.pem.123-1.new"), "from an interrupted run");
  const { status, stdout, stderr } = npm("package", ["--url", UPDATE_URL, "--reports", REPORTS_URL]);
  assert.is(status, 0, stderr);
  assert.not.match(stdout, "write-only");
  assert.match(stdout, `Move ${join(folder, "reserve-key.pem")}`);
  assert.not(readdirSync(folder).some((name) => name.endsWith(".new")));
  await assertCardPackage(manifest.version);
  renameSync(join(folder, "reserve-key.pem"), reserve);
});

if (!existsSync("/usr/bin/lintian")) leaveOut("lintian", "install lintian");
else
  test("lintian accepts the package", async () => {
    const { path } = await readCardPackage(folder);
    // With `none`, lintian exits with 0, so the assertion can show its warnings and errors.
    assert.is(await runTool("lintian", ["--allow-root", "--fail-on", "none", path]), "");
  });

test("signing refuses an update that gateways would not accept, before the build", () => {
  assertRefused("DEPLOY_USAGE", "sign", ["--version", "99.0.0"]);
  assertRefused("INSTALLER_PASSPHRASE", "sign", ["--version", NEWER], "wrong");
  assertRefused("RELEASE_KEY", "sign", ["--version", NEWER, "--key-file", join(folder, "update-key.pub")]);
  const other = generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" });
  writeFileSync(join(folder, "update-key.pem"), other);
  assertRefused("INSTALLER_KEY_NOT_TRUSTED", "sign", ["--version", NEWER]);
});

test("the reserve key signs an update that replaces a lost update key and the update URL", async () => {
  const trusted = keysInFolder();
  // A folder of release 0.5.0 has no support key either.
  rmSync(join(folder, "support-key.pem"));
  rmSync(join(folder, "update-key.pem"));
  assertRefused("INSTALLER_KEY_MISSING", "sign", ["--version", NEWER]);
  rmSync(join(folder, "update-key.pub"));
  assertRefused("INSTALLER_KEY_MISSING", "package", []);
  const { status, stdout, stderr } = npm("sign", [
    "--version",
    NEWER,
    "--key-file",
    reserve,
    "--url",
    MOVED_URL,
  ]);
  assert.is(status, 0, stderr);
  assert.match(stderr, "Creating a new update key in");
  assert.match(stdout, `If gateways still check ${UPDATE_URL}, also publish it there.`);
  await assertCardPackage(NEWER, MOVED_URL);
  const card = await readCardPackage(folder);
  assert.equal(
    trusted.map((key) => card.keyIds.includes(keyId(key))),
    [false, true],
  );
  const bundle = readFileSync(join(folder, `edso_${NEWER}_arm64.edso-update`));
  const head = readHead(bundle, trusted);
  const { version, sha256, bytes: size } = card;
  assert.equal(head?.facts, { package: "edso", version, architecture: "arm64", size, sha256 });
  assert.ok(bundle.subarray(head?.length).equals(readFileSync(card.path)));
});

test("a changed package, a missing one and a damaged record are not used for cards", async () => {
  const { path } = await readCardPackage(folder);
  const refusal = () => readCardPackage(folder).catch((error) => error.code);
  writeFileSync(path, readFileSync(path).fill(0, 1000, 1100));
  assert.is(await refusal(), "INSTALLER_NO_PACKAGE");
  // Node cannot read a file of this size at once, and would give that as the cause.
  truncateSync(path, 3 * 2 ** 30);
  assert.match(await readCardPackage(folder).catch((error) => error.explanation.why), /has changed since/);
  rmSync(path);
  assert.is(await refusal(), "INSTALLER_NO_PACKAGE");
  appendFileSync(join(folder, "builds.json"), "x");
  assert.is(await refusal(), "INSTALLER_FOLDER");
});

test.run();
