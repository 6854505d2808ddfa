/** Tests the Debian package in a separate system, from the first install to the purge. */
import { existsSync, lstatSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type Architecture, PLATFORMS } from "../../../deploy/deb/architectures.ts";
import { buildDeb, bundlePrograms } from "../../../deploy/deb/buildDeb.ts";
import manifest from "../../../package.json" with { type: "json" };
import { streetVersions, unpackStreet } from "../../released/storedStreet.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";
import { DebianRoot, emulatorOf } from "./debianRoot.ts";

/** The offset of the machine field in a program's ELF header. */
const ELF_MACHINE = 18;
/** Node, and five native modules. */
const PROGRAMS = 6;
/** Matches a complete key, but not the text with which a library looks for one. Also matches npm and GitHub tokens. */
const SECRET =
  /-----BEGIN [A-Z ]*PRIVATE KEY-----\s+[A-Za-z0-9+/=\s]{40,}-----END|_authToken\s*=|npm_[A-Za-z0-9]{36}|gh[ps]_[A-Za-z0-9]{36}/;
/** Loads every native module, and then runs `edso --version`. */
const LOAD_ALL = [
  ...Object.keys(manifest.dependencies).map((name) => `await import(${JSON.stringify(name)});`),
  'process.argv.push("edso", "--version");',
  'await import("./edso.js");',
].join("\n");

const work = await mkdtemp(join(tmpdir(), "edso-installed-"));
await bundlePrograms();
const test = suite("installed package");
test.after(() => rm(work, { recursive: true, force: true }));

for (const architecture of ["amd64", "arm64"] as const) {
  if (process.getuid?.() !== 0) leaveOut(`installing on ${architecture}`, "dpkg needs root");
  else if (emulatorOf(architecture) === null)
    leaveOut(
      `installing on ${architecture}`,
      "install qemu-user-static, libstdc++6-arm64-cross and libatomic1-arm64-cross",
    );
  else
    test(`on ${architecture} it takes over a stored gateway, keeps it through an upgrade, and leaves nothing after a purge`, () =>
      installUpgradePurge(architecture));
}

test("a key in a package would be found", () => {
  assert.match(`-----BEGIN PRIVATE KEY-----\n${"MC4C".repeat(12)}\n-----END PRIVATE KEY-----`, SECRET);
});

async function installUpgradePurge(architecture: Architecture): Promise<void> {
  const out = join(work, architecture);
  const { path } = await buildDeb({ architecture, out, compression: "gzip", epochSeconds: 1_700_000_000 });
  const root = new DebianRoot(await mkdtemp(join(work, "root-")));
  await root.dpkg("--install", path);
  checkFiles(root, architecture);
  await root.node(architecture, ["edso.js", "--compile"]);
  assert.ok(existsSync(join(root.path, "usr/lib/edso/edso.js.bytecode")));
  const version = await root.node(architecture, ["--input-type=module", "--eval", LOAD_ALL]);
  assert.is(version, `${manifest.version}\n`);

  const street = await unpackStreet(streetVersions()[0] ?? "", await mkdtemp(join(work, "street-")));
  const folder = street.directoryOf("dep1");
  const key = readdirSync(join(folder, "keys"))[0] ?? "";
  const keyText = readFileSync(join(folder, "keys", key), "utf8");
  await root.node(architecture, ["takeOver.js", "--root", root.path, folder]);
  assert.not.ok(existsSync(join(folder, "keys")));

  const status = join(root.path, "var/lib/dpkg/status");
  writeFileSync(status, readFileSync(status, "utf8").replace(/^Version: .*$/m, "Version: 0.0.1"));
  await root.dpkg("--install", path);
  assert.is(root.read(`var/lib/edso/keys/${key}`), keyText);
  assert.match(await verifiedLedger(root, architecture), `ledger is valid: height ${street.height},`);

  await root.dpkg("--purge", "edso");
  const left = readdirSync(root.path, { recursive: true, encoding: "utf8" });
  assert.equal(
    left.filter((name) => name.includes("edso")),
    [],
  );
  assert.not.match(root.read("etc/passwd"), "edso");
}

/** Checks that the programs have the package's architecture, and that no file holds a key, password or token. */
function checkFiles(root: DebianRoot, architecture: Architecture): void {
  const names = readdirSync(root.path, { recursive: true, encoding: "utf8" });
  const files = names.filter((name) => lstatSync(join(root.path, name)).isFile());
  let programs = 0;
  for (const name of files) {
    const bytes = readFileSync(join(root.path, name));
    assert.not.ok(SECRET.test(bytes.toString("latin1")), name);
    if (bytes.subarray(0, 4).toString("latin1") !== "\x7fELF") continue;
    programs++;
    assert.is(bytes.readUInt16LE(ELF_MACHINE), PLATFORMS[architecture].elfMachine, name);
  }
  assert.is(programs, PROGRAMS);
}

function verifiedLedger(root: DebianRoot, architecture: Architecture): Promise<string> {
  const config = join(root.path, "etc/edso/edso.yaml");
  return root.node(architecture, ["edso.js", "ledger", "verify", "--config", config], {
    EDSO_DATA_DIRECTORY: join(root.path, "var/lib/edso"),
    EDSO_GENESIS_FILE: join(root.path, "var/lib/edso/genesis.cbor"),
  });
}

test.run();
