/** Installs the regional service from its archive, and follows the operator's guides on the embedded database. */
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { simulatedPolicy } from "../../../agent/region/simulation/streetGenesis.ts";
import { packRegion } from "../../../deploy/region/archive.ts";
import manifest from "../../../package.json" with { type: "json" };
import { guideBlock } from "../../support/guides/guideCommands.ts";
import {
  type GuideShell,
  outputWith,
  type Started,
  withGuideShell,
} from "../../support/guides/guideShell.ts";
import { buildProgram, edso } from "../../support/processes/demoProcess.ts";
import { hasPostgres, PostgresCluster, postgresProgram } from "../../support/region/postgresCluster.ts";
import { TEST_SETTINGS, testStreet } from "../../support/region/testRegion.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";

const DIST = resolve(import.meta.dirname, "../../../dist");
const SYSTEM_PATH = /(?<![\w/])\/(opt|etc\/edso-region|var\/lib\/edso-region|var\/backups\/edso-region)\b/g;
const ORIGIN = "https://localhost:8443";

test("the gateway's program, notices and npm package contain nothing of the service", async () => {
  await buildProgram();
  const sources = Object.keys(JSON.parse(await readFile(join(DIST, "metafile.json"), "utf8")).inputs);
  assert.ok(sources.includes("agent/cli/gateway/region.ts"));
  assert.equal(
    sources.filter((path) => /^agent\/region\/|node_modules\/(pg[-/]|@electric-sql\/)/.test(path)),
    [],
  );
  const database = /^(pg|@electric-sql\/pglite) \d/gm;
  assert.is((await readFile(join(DIST, "THIRD-PARTY-NOTICES"), "utf8")).match(database), null);
  assert.is((await readFile(join(DIST, "region/THIRD-PARTY-NOTICES"), "utf8")).match(database)?.length, 2);
  assert.equal(
    manifest.files.filter((path) => /^\/dist(\/?$|\/region|\/\*)/.test(path)),
    [],
  );
  assert.match((await edso("region", "--help")).stdout, "On the server:");
});

if (
  hasPostgres("the guides of the regional service") &&
  hasPrograms("those guides", "curl", "strace", "openssl")
)
  test("the guides to set up, back up and restore a region work as written", async () => {
    const cluster = await new PostgresCluster().start();
    await withGuideShell(async (shell) => {
      const adapt = await prepare(shell, cluster);
      let service: Started | null = null;
      const start = async () => {
        service = shell.start("env $(cat etc/edso-region/service.env) edso region serve");
        assert.match(await outputWith(["region.started"], service), "region.ready");
      };
      const stop = async (signal: NodeJS.Signals) => {
        service?.child.kill(signal);
        assert.is(await service?.exit, signal === "SIGKILL" ? -1 : 0, service?.output);
      };
      const before = async (text: string) => {
        if (/systemctl (enable|start)/.test(text)) await start();
        if (text.includes("systemctl stop")) await stop("SIGTERM");
        if (text.includes("street list")) await upload(shell);
        // The backup that follows must then take over the lock, and recover the database.
        if (text.includes("move.backup")) await crashAfterWrite(shell, stop);
      };
      await shell.run(adapt(guideBlock("docs/guides/region/set-up.md", "tar -xzf")));
      await shell.follow("docs/guides/region/set-up.md", { adapt, before });
      const counts = "select count(*) from street_interval union all select count(*) from login";
      assert.is(await shell.run(`psql -At -c '${counts}' edso_restored`), "4\n4\n");
    }).finally(() => cluster.remove());
  });

test.run();

/** Provides the archive, a street and a database, and returns the function that moves the guides' paths here. */
async function prepare(shell: GuideShell, cluster: PostgresCluster): Promise<(text: string) => string> {
  const at = (path: string) => join(shell.directory, path);
  for (const path of ["opt", "etc/edso-region", "var/backups/edso-region"])
    await mkdir(at(path), { recursive: true });
  await rm(at(".bin/edso"));
  const archive = await packRegion(shell.directory, 0);
  const street = await testStreet("birch-road", {
    policy: simulatedPolicy(TEST_SETTINGS, Date.now() - 3_600_000),
  });
  street.settleUntil(Date.now());
  await writeFile(at("genesis.cbor"), street.genesisFile);
  await writeFile(at("upload.cbor"), await street.sign(await street.uploadFrom(1, 4)));
  await writeFile(at("etc/edso-region/url.txt"), cluster.url.replace("/postgres?", "/edso?"));
  Object.assign(shell.env, {
    EDSO_REGION_DATA: at("var/lib/edso-region"),
    PGHOST: cluster.directory,
    PGUSER: "edso",
    PATH: [at(".bin"), dirname(process.execPath), dirname(postgresProgram("psql")), shell.env.PATH].join(":"),
  });
  await shell.run("createdb edso");
  return (text) =>
    text
      .replace(SYSTEM_PATH, (path) => at(path))
      .replace("/usr/local/bin", at(".bin"))
      .replace(/edso-region_\S+/, archive)
      .replace("[::]", "127.0.0.1")
      .replaceAll("region.example.org", "localhost");
}

function upload(shell: GuideShell): Promise<string> {
  const options = "--fail --silent --cacert region-ca.pem -H content-type:application/cbor -o answer.cbor";
  return shell.run(`curl ${options} --data-binary @upload.cbor ${ORIGIN}/api/v1/uploads`);
}

/** Kills the service after a commit, and checks that the next process flushes its write-ahead log. */
async function crashAfterWrite(
  shell: GuideShell,
  stop: (signal: NodeJS.Signals) => Promise<void>,
): Promise<void> {
  await shell.run("edso region login add last --role supplier --all-areas");
  await stop("SIGKILL");
  const traced = await shell.run("strace -f --seccomp-bpf -y -e trace=fsync edso region login renew last");
  assert.match(traced, /fsync\(\d+<.*\/pg_wal\/[0-9A-F]{24}>\) += 0/);
}
