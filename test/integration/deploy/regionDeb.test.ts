/** Installs the regional service's package into a system that is not running. The rig `region-systemd` runs its unit. */
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { describePackage } from "../../../deploy/deb/control.ts";
import { PackageTree } from "../../../deploy/deb/packageTree.ts";
import { buildRegionDeb } from "../../../deploy/region/buildRegionDeb.ts";
import { runTool } from "../../../deploy/runTool.ts";
import { edsoArguments, usageFault } from "../../support/commands/commandLines.ts";
import { writeDeb } from "../../support/deploy/writeDeb.ts";
import { guideSteps } from "../../support/guides/guideSteps.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { edsoRegion } from "../../support/region/regionCli.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";
import { DebianRoot } from "./debianRoot.ts";

const GUIDES = resolve(import.meta.dirname, "../../../docs/guides/region");
/** A gateway's commands run as root or as the user `edso`. */
const AT_GATEWAY = /^.*\bsudo (-u edso )?edso (?!region).*$/gm;
const RELEASE = { architecture: process.arch === "arm64" ? "arm64" : "amd64", epochSeconds: 0 } as const;
/** dpkg runs a package's triggers only while its dependencies are installed. */
const DEPENDENCIES = `Package: systemd
Status: install ok installed
Version: 1
Architecture: all
Provides: libc6 (= 9), libatomic1, libgcc-s1, libstdc++6 (= 9), init-system-helpers (= 9)
`;

const work = await mkdtemp(join(tmpdir(), "edso-region-deb-"));
const test = suite("package of the regional service");
test.after(() => rm(work, { recursive: true, force: true }));

test("the service's program accepts every command that the guides give outside a gateway", async () => {
  const lines = readdirSync(GUIDES)
    .flatMap((page) => guideSteps(readFileSync(join(GUIDES, page), "utf8")))
    .flatMap(({ text }) => edsoArguments(text.replaceAll("\\\n", " ").replace(AT_GATEWAY, "")));
  assert.ok(lines.some((words) => words[1] === "supplier-key"));
  for (const words of lines) assert.is(await usageFault(words, true), null, `edso ${words.join(" ")}`);
});

if (process.getuid?.() !== 0) leaveOut("installing the package", "dpkg needs root");
else {
  await buildProgram();
  const deb = await buildRegionDeb({ ...RELEASE, out: work, compression: "gzip" });
  const root = new DebianRoot(await mkdtemp(join(work, "root-")));
  const at = (path: string) => join(root.path, path);
  const installed = (...words: readonly string[]) =>
    runTool(at("usr/lib/edso-region/bin/node"), [at("usr/lib/edso-region/edso-region.mjs"), ...words]);
  writeFileSync(at("var/lib/dpkg/status"), DEPENDENCIES);
  await root.dpkg("--install", deb.path);

  test("the installed program has the commands of the sources, and creates and encrypts keys", async () => {
    assert.is(await installed("region", "manual"), (await edsoRegion(["manual"])).out);
    const key = await installed("admin", "supplier-key", "--keys", join(work, "keys"));
    assert.match(key, /^0[23][0-9a-f]{64}\n$/);
    writeFileSync(join(work, "passphrase"), "teapot violin harbour moss");
    const secret = ["--passphrase-file", join(work, "passphrase")];
    await installed("admin", "seal", join(work, "keys"), "--out", join(work, "sealed"), ...secret);
    await installed("admin", "unseal", join(work, "sealed"), "--out", join(work, "copy"), ...secret);
    assert.is(await installed("admin", "regulator-key", "--keys", join(work, "copy")), key);
  });

  test("it brings its unit, man pages, guides and bill of materials, and enables nothing", () => {
    assert.match(
      root.read("usr/lib/systemd/system/edso-region.service"),
      "ExecStart=/usr/bin/edso-region serve",
    );
    assert.ok(existsSync(at("usr/share/man/man8/edso-region-serve.8.gz")));
    assert.ok(existsSync(at("usr/share/doc/edso-region/docs/guides/region/set-up.md")));
    assert.match(readFileSync(deb.sbom, "utf8"), "pkg:npm/%40electric-sql/pglite@");
    assert.not(existsSync(at("etc/systemd")));
    assert.is(statSync(at("etc/edso-region/service.env")).mode & 0o777, 0o640);
  });

  test("`edso` is this program only while the gateway's package is absent", async () => {
    assert.match(root.read("usr/bin/edso"), "edso-region.mjs");
    await root.dpkg("--install", await gatewayStandIn());
    assert.is(root.read("usr/bin/edso"), "gateway");
    assert.match(root.read("usr/bin/edso-region"), "edso-region.mjs");
    await root.dpkg("--remove", "edso");
    assert.match(root.read("usr/bin/edso"), "edso-region.mjs");
  });

  test("an upgrade keeps the settings, and a purge keeps the database, the backups and the certificate", async () => {
    const kept = ["etc/edso-region/key.pem", "var/backups/edso-region/a", "var/lib/edso-region/database/a"];
    for (const path of [...kept, "etc/edso-region/service.env"]) {
      mkdirSync(dirname(at(path)), { recursive: true });
      writeFileSync(at(path), "own");
    }
    await root.dpkg("--install", deb.path);
    assert.is(root.read("etc/edso-region/service.env"), "own");
    await root.dpkg("--purge", "edso-region");
    const left = readdirSync(root.path, { recursive: true, withFileTypes: true })
      .filter((entry) => !entry.isDirectory())
      .map(({ parentPath, name }) => join(parentPath, name).slice(root.path.length + 1));
    assert.equal(left.filter((path) => path.includes("edso")).sort(), kept);
    assert.match(root.read("etc/passwd"), /^edso-region:/m);
  });
}

test.run();

/** Builds a package with the two files of the gateway's package whose names this package could also want. */
async function gatewayStandIn(): Promise<string> {
  const tree = new PackageTree();
  for (const name of ["usr/bin/edso", "usr/share/man/man1/edso-region.1.gz"]) await tree.put(name, "gateway");
  const described = { name: "edso", depends: [], recommends: ["passwd"], description: "gateway" };
  await describePackage(tree, described, { ...RELEASE, version: "1.0.0" });
  return writeDeb(tree, join(work, "edso.deb"));
}
