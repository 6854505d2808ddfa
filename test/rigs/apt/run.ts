/**
 * `npm run rig -- apt` installs and upgrades the real package from a signed repository on loopback, with the commands of
 * docs/reference/installation.md, in a disposable copy of this machine's system.
 */
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { buildDeb, bundlePrograms } from "../../../deploy/deb/buildDeb.ts";
import { KEYRING } from "../../../deploy/release/aptRepository.ts";
import manifest from "../../../package.json" with { type: "json" };
import { type Ended, SystemCopy } from "../../integration/deploy/systemCopy.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { createArchiveKey, publish, withServedFolder } from "../../support/deploy/aptServer.ts";
import { guideBlock } from "../../support/guides/guideCommands.ts";
import { Notes } from "../emulated/notes.ts";
import { leftOut, positionalsOf, runRig, type Totals } from "../rig.ts";

type Place = {
  readonly work: string;
  readonly served: string;
  readonly system: SystemCopy;
  readonly url: string;
};

const GUIDE = "docs/reference/installation.md";
const LATER_VERSION = "99.0.0";
const ARCHITECTURE = process.arch === "arm64" ? "arm64" : "amd64";
const LATER_FILE = `edso_${LATER_VERSION}_${ARCHITECTURE}.deb`;
const CODE_FILE = "/var/lib/edso/claim-code";
/** The copy runs as root. It must know no other source of packages, and use no proxy. */
const PREPARE = `rm -rf /etc/apt/sources.list /etc/apt/sources.list.d/* /var/lib/apt/lists/*
echo 'Acquire::http::Proxy::127.0.0.1 "DIRECT"; APT::Get::Assume-Yes "true";' >/etc/apt/apt.conf.d/99rig`;

process.exitCode = await runRig({
  name: "apt",
  usage: "npm run rig -- apt",
  read: (args) => positionalsOf(args, 0),
  run,
});

async function run(): Promise<Totals | number> {
  const system = await SystemCopy.start();
  if (typeof system === "string") return leftOut("installing from an APT repository", system);
  const notes = new Notes((line) => console.log(line));
  notes.begin("apt");
  try {
    await withTemporaryDirectory(async (work) => {
      const served = join(work, "served");
      const request = {
        architecture: ARCHITECTURE,
        compression: "gzip",
        epochSeconds: 1_700_000_000,
      } as const;
      await bundlePrograms();
      await buildDeb({ ...request, out: served });
      await buildDeb({ ...request, out: work, version: LATER_VERSION });
      for (const name of ["archive.asc", "other.asc"]) await createArchiveKey(join(work, name));
      await withServedFolder(served, "127.0.0.1", (url) => check({ work, served, system, url }, notes));
    });
  } finally {
    await system.stop();
  }
  return notes.totals;
}

async function check(place: Place, notes: Notes): Promise<void> {
  const { work, served, system, url } = place;
  const key = join(work, "archive.asc");
  await notes.test("the manual's commands add the repository and install edso", async () => {
    await publish(served, key);
    mkdirSync(system.path("/tmp/download"), { recursive: true });
    cpSync(join(served, KEYRING), system.path(`/tmp/download/${KEYRING}`));
    const source = guideBlock(GUIDE, "Signed-By").replace(/https:\S+/, url);
    await succeeds(place, [PREPARE, source, guideBlock(GUIDE, "apt install edso")].join("\n"));
    assert.is(await succeeds(place, "edso --version"), `${manifest.version}\n`);
    writeFileSync(system.path(CODE_FILE), "K7QM-2X9F\n");
  });
  const refuses = (what: string, message: RegExp, tamper: () => unknown) =>
    notes.test(`apt refuses ${what}`, async () => {
      await publishLater(place, key);
      await tamper();
      const { out, error } = await shell(
        place,
        `rm -rf /var/lib/apt/lists/*\n${guideBlock("docs/guides/maintenance.md", "--only-upgrade")}`,
      );
      assert.match(out + error, message);
      assert.is(await succeeds(place, "edso --version"), `${manifest.version}\n`);
    });
  await refuses("a repository that another key has signed", /NO_PUBKEY|Missing key/, () =>
    publish(served, join(work, "other.asc")),
  );
  await refuses("a repository without a signature", /does not have a Release file/, () =>
    rmSync(join(served, "InRelease")),
  );
  await refuses("a changed list of packages", /Hash Sum mismatch/, () =>
    flipByte(join(served, "Packages.gz")),
  );
  await refuses("a changed package", /Hash Sum mismatch/, () => flipByte(join(served, LATER_FILE)));
  await notes.test("the manual's commands upgrade edso, and its data stays", async () => {
    await publishLater(place, key);
    await succeeds(place, guideBlock("docs/guides/maintenance.md", "--only-upgrade"));
    assert.is(await succeeds(place, `edso --version; cat ${CODE_FILE}`), `${LATER_VERSION}\nK7QM-2X9F\n`);
  });
}

async function publishLater({ work, served }: Place, key: string): Promise<void> {
  cpSync(join(work, LATER_FILE), join(served, LATER_FILE));
  await publish(served, key);
}

/** Changes a file without changing its size. In a gzip file, the fifth byte belongs to the timestamp. */
function flipByte(path: string): void {
  const bytes = readFileSync(path);
  bytes.writeUInt8(bytes.readUInt8(4) ^ 1, 4);
  writeFileSync(path, bytes);
}

function shell({ system }: Place, script: string): Promise<Ended> {
  return system.run("bash", "-ec", `export LC_ALL=C; sudo() { "$@"; }; cd /tmp/download\n${script}`);
}

async function succeeds(place: Place, script: string): Promise<string> {
  const { exit, out, error } = await shell(place, script);
  assert.is(exit, 0, `${out}${error}`);
  return out;
}
