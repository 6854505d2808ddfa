/** The running service and its operator's commands: TLS, a database that fails, metrics, the lock and the unit. */
import { execFileSync, spawnSync } from "node:child_process";
import {
  chownSync,
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { suite, test } from "uvu";
import * as assert from "uvu/assert";
import type { StopSignal } from "../../../agent/cli/shared/terminal/terminal.ts";
import { readUploadAnswer } from "../../../agent/core/region/uploadAnswer.ts";
import { regionExamples } from "../../../agent/region/cli/commands.ts";
import type { Database } from "../../../agent/region/database/database.ts";
import { MIGRATIONS } from "../../../agent/region/database/migrations.ts";
import { openPostgres } from "../../../agent/region/database/postgres.ts";
import { connectionOf, networksOf } from "../../../agent/region/http/connection.ts";
import { lockDirectory } from "../../../agent/region/operator/directoryLock.ts";
import { RegionError } from "../../../agent/region/regionError.ts";
import { type Service, startService } from "../../../agent/region/service/startService.ts";
import { createRegion } from "../../../agent/region/service/storedSettings.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { until } from "../../support/base/until.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { edsoArguments, usageFault } from "../../support/commands/commandLines.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { hasPostgres, PostgresCluster } from "../../support/region/postgresCluster.ts";
import { edsoRegion } from "../../support/region/regionCli.ts";
import { TEST_SETTINGS } from "../../support/region/testRegion.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const INIT = ["init", "--name", "Upper Valley", "--time-zone", "europe/berlin", "--currency", "eur"];
const PASSWORD = "a-secret-password";

test("the reference of the commands is up to date, and each example is valid", async () => {
  const stored = readFileSync(join(ROOT, "docs/reference/region/commands.md"), "utf8");
  assert.ok(stored === (await edsoRegion(["manual"])).out, "run `npm run docs`");
  for (const [line] of regionExamples())
    assert.is(await usageFault(edsoArguments(line)[0] ?? []), null, line);
});

test("a gateway says that the service is installed separately", async () => {
  const { exit, errorJson } = await edso(["region", "serve", "--data", "x", "--json"]);
  assert.equal([exit, errorJson().code], [69, "REGION_NOT_INSTALLED"]);
});

test("invalid settings are refused before anything is created", () =>
  withTemporaryDirectory(async (directory) => {
    const data = ["--data", join(directory, "data")];
    const url = `postgresql://edso:${PASSWORD}@localhost/edso`;
    writeFileSync(join(directory, "text"), `${url} and more`);
    for (const [words, code] of [
      [["serve"], "REGION_NOT_CREATED"],
      [["serve", "--listen", "0.0.0.0:8443"], "REGION_TLS_NEEDED"],
      [["serve", "--listen", "[::]:8443", "--behind-proxy", "10.0.0.0/8"], "REGION_NOT_CREATED"],
      [["serve", "--behind-proxy", "10.0.0.0/33"], "CLI_USAGE"],
      [["serve", "--listen", "8443"], "CLI_USAGE"],
      [["serve", "--tls-key", "key.pem"], "CLI_USAGE"],
      [[...INIT.with(4, "CET")], "CLI_USAGE"],
      [[...INIT.with(6, "EURO")], "CLI_USAGE"],
      [[...INIT, "--database-url-file", url], "CLI_USAGE"],
      [[...INIT, "--database-url-file", join(directory, "text")], "CLI_USAGE"],
      [["login", "add", "a", "--role", "supplier"], "CLI_USAGE"],
      [["login", "add", "a", "--role", "supplier", "--area", "North Side"], "REGION_BAD_REQUEST"],
      [["restore", join(directory, "text")], "REGION_BACKUP_DAMAGED"],
    ] as const) {
      const run = await edsoRegion([...words, ...data]);
      assert.equal([run.code, run.error.includes(PASSWORD)], [code, false], words.join(" "));
    }
    assert.equal(readdirSync(directory), ["text"]);
    if (process.getuid?.() === 0) chownSync(directory, 65_534, 65_534);
    const foreign = process.getuid?.() === 0 ? directory : "/";
    assert.is((await edsoRegion(["login", "list", "--data", foreign])).code, "REGION_DATA_OWNER");
  }));

test("a command sends its token nowhere over plain HTTP, and recognises another server", async () => {
  const env = { EDSO_REGION_TOKEN: "edso_0" };
  const send = async () => ({ status: 502, type: "text/html", bytes: Buffer.from("<h1>") });
  const codeAt = async (url: string) => (await edsoRegion(["whoami", "--url", url], { env, send })).code;
  assert.is(await codeAt("http://region.example.org"), "CLI_USAGE");
  assert.is(await codeAt("https://region.example.org"), "REGION_ANSWER_INVALID");
});

test("only a named proxy can name the client, and an IPv6 client is its network", () => {
  const proxies = networksOf(["10.0.0.0/8"]);
  for (const [address, forwardedFor, client, isHttps] of [
    ["192.0.2.1", "198.51.100.1", "192.0.2.1", false],
    ["::ffff:10.0.0.1", "203.0.113.9, 198.51.100.1, 10.0.0.2", "198.51.100.1", true],
    ["10.0.0.1", "unknown", "10.0.0.1", true],
    ["2001:0db8::1:2:3:4:5", null, "2001:db8:0:1::/64", false],
  ] as const)
    assert.equal(connectionOf({ address, forwardedFor, isHttps: false }, proxies), { client, isHttps });
});

test("one of many gets the lock of a directory, also after its holder has died", () =>
  withTemporaryDirectory(async (parent) => {
    const data = join(parent, "a-path-that-is-too-long-for-a-socket".repeat(4));
    mkdirSync(join(data, "database"), { recursive: true });
    mkdirSync(join(data, "sockets"));
    const dies =
      'require("net").createServer().listen("dead.sock", () => process.kill(process.pid, "SIGKILL"))';
    spawnSync(process.execPath, ["-e", dies], { cwd: join(data, "sockets") });
    assert.equal(readdirSync(join(data, "sockets")), ["dead.sock"]);
    const busy = () => new Response(null, { status: 423 });
    const locks = await Promise.all(Array.from({ length: 8 }, () => lockDirectory(data, busy)));
    const runs = [
      await edsoRegion(["serve", "--data", data]),
      await edsoRegion(["login", "list", "--data", data]),
    ];
    for (const lock of locks) await lock.release();
    assert.is(locks.filter(({ holder }) => holder === null).length, 1);
    assert.equal(
      runs.map(({ code }) => code),
      ["REGION_DATA_BUSY", "REGION_DATA_BUSY"],
    );
  }));

test("a backup that the service breaks off names that cause, and leaves no file", () =>
  withTemporaryDirectory(async (data) => {
    mkdirSync(join(data, "database"));
    const lock = await lockDirectory(data, (_, { socket }) => {
      socket.end("HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n1\r\na\r\n");
      return new Promise(() => {});
    });
    const { code } = await edsoRegion(["backup", join(data, "backup"), "--data", data]).finally(lock.release);
    assert.equal([code, readdirSync(data)], ["REGION_BACKUP_INTERRUPTED", ["database", "sockets"]]);
  }));

test("an embedded database that has lost its files is reported as damaged", () =>
  withTemporaryDirectory(async (data) => {
    mkdirSync(join(data, "database"));
    writeFileSync(join(data, "database/PG_VERSION"), "");
    assert.is((await edsoRegion(["login", "list", "--data", data])).code, "REGION_DATABASE_DAMAGED");
  }));

if (hasPrograms("the unit of the regional service", "systemd-analyze"))
  test("systemd accepts the unit and rates it as well protected", () =>
    withTemporaryDirectory(async (directory) => {
      const unit = join(directory, "edso-region.service");
      const text = readFileSync(join(ROOT, "deploy/region/edso-region.service"), "utf8");
      writeFileSync(
        unit,
        text.replace("/opt/edso-region/edso-region.mjs", "/bin/true").replace("/bin/kill", "/bin/true"),
      );
      const verified = spawnSync("systemd-analyze", ["verify", "--man=no", unit], { encoding: "utf8" });
      assert.equal([verified.status, verified.stderr.includes("edso-region")], [0, false], verified.stderr);
      execFileSync("systemd-analyze", ["security", "--offline=true", "--threshold=15", unit]);
    }));

test.run();

const onPostgres = suite<{ cluster: PostgresCluster }>("the regional service with a PostgreSQL server");
onPostgres.before(async (context) => {
  context.cluster = await new PostgresCluster().start();
});
onPostgres.after(({ cluster }) => cluster.remove());

onPostgres("it serves HTTPS, takes a new certificate on SIGHUP, and never shows its URL", ({ cluster }) =>
  withTemporaryDirectory(async (directory) => {
    const at = (name: string) => join(directory, name);
    // Windows PowerShell saves redirected output like this.
    const saveAsUtf16 = (path: string, text: string) => writeFileSync(path, `\ufeff${text}\r\n`, "utf16le");
    saveAsUtf16(at("url"), (await newDatabase(cluster, "secure")).replace("edso@", `edso:${PASSWORD}@`));
    const env = {
      EDSO_REGION_DATA: at("data"),
      EDSO_REGION_TLS_CERT: at("cert"),
      EDSO_REGION_TLS_KEY: at("cert.key"),
    };
    const run = (...words: string[]) => edsoRegion(words, { env });
    assert.equal((await run(...INIT, "--database-url-file", at("url"), "--json")).json(), {
      region: { name: "Upper Valley", timeZone: "Europe/Berlin", currency: "EUR" },
      engine: "postgresql",
    });
    assert.is(statSync(at("data/database-url")).mode & 0o777, 0o600);
    assert.is(
      (await run(...INIT, "--database-url-file", at("url"), "--data", at("other"))).code,
      "REGION_EXISTS",
    );
    saveAsUtf16(at("token"), (await run("login", "add", "a", "--role", "supplier", "--all-areas")).out);
    const install = (name: string, ...endings: string[]) => {
      for (const ending of endings) copyFileSync(at(name + ending), at(`cert${ending}`));
    };
    for (const name of ["first", "second"]) createCertificate(at(name));
    saveAsUtf16(at("second"), readFileSync(at("second"), "utf8"));
    install("first", "", ".key");
    const serving = await serve({ ...env, EDSO_REGION_METRIC_LISTEN: "127.0.0.1:0" });
    const whoami = async (ca: string) =>
      (await run("whoami", "--url", serving.url, "--token-file", at("token"), "--ca-file", at(ca))).code;
    try {
      assert.equal([await whoami("first"), await whoami("second")], [null, "REGION_CERTIFICATE_UNTRUSTED"]);
      assert.is((await run("serve", "--listen", new URL(serving.url).host)).code, "REGION_LISTEN_FAILED");
      install("second", "");
      await serving.signal("SIGHUP", /REGION_TLS_INVALID/);
      assert.is(await whoami("first"), null);
      install("second", ".key");
      await serving.signal("SIGHUP", /tls\.refused[\s\S]*tls\.loaded/);
      assert.is(await whoami("second"), null);
    } finally {
      await serving.signal("SIGTERM", /region\.stopped/);
    }
    const { exit, out } = await serving.ended;
    assert.equal(out.match(/(?<="variable":")\w+/g), ["EDSO_REGION_METRIC_LISTEN"]);
    assert.equal([exit, out.includes(PASSWORD), await whoami("second")], [0, false, "REGION_UNREACHABLE"]);
  }),
);

onPostgres(
  "it starts without its database, survives a crash of it, and follows its schema",
  async ({ cluster }) => {
    const url = await newDatabase(cluster, "faults");
    await withDatabase(url, (database) => createRegion(database, TEST_SETTINGS));
    await cluster.stop();
    const log = eventLog();
    const service = await startService({ openDatabase: () => openPostgres(url), log, jobs: [] });
    try {
      assert.is((await fetch(`${service.url}/health/live`)).status, 200);
      await healthIs(service, "REGION_DATABASE_DOWN");
      const refused = await fetch(`${service.url}/api/v1/uploads`, { method: "POST", body: "x" });
      const answer = readUploadAnswer(new Uint8Array(await refused.arrayBuffer()));
      assert.equal(
        [refused.status, answer.kind === "accept" && answer.value.refusal?.code],
        [503, "REGION_DATABASE_DOWN"],
      );
      assert.not.match(await (await fetch(`${service.url}/api/v1/session`)).text(), cluster.directory);
      await cluster.start();
      await healthIs(service, "ready");
      await cluster.kill();
      await healthIs(service, "REGION_DATABASE_DOWN");
      await cluster.start();
      await healthIs(service, "ready");
      await withDatabase(url, (database) => database.query("insert into migration (name) values ('later')"));
      await healthIs(service, "REGION_SCHEMA_NEWER");
      assert.is((await fetch(`${service.url}/api/v1/session`)).status, 503);
      await withDatabase(url, async (database) => {
        await database.query("drop table login, login_session");
        await database.query("delete from migration where name in ('later', 'logins')");
      });
      await healthIs(service, "ready");
      assert.is((await service.region().database.query("select from migration")).length, MIGRATIONS.length);
      assert.is(log.events.filter(({ event }) => event === "region.unavailable").length, 3);
    } finally {
      await service.stop();
    }
  },
);

onPostgres("health and metrics show a full database and a failing job", async ({ cluster }) => {
  const real = await openPostgres(await newDatabase(cluster, "full_disk"));
  await createRegion(real, TEST_SETTINGS);
  const disk = { isFull: false };
  const full = () => Promise.reject(new RegionError("REGION_DATABASE_FULL"));
  const database: Database = {
    ...real,
    transaction: (work) => (disk.isFull ? full() : real.transaction(work)),
  };
  const service = await startService({
    openDatabase: async () => database,
    log: eventLog(),
    metricsAddress: { host: "127.0.0.1", port: 0 },
    jobs: [{ name: "writer", everyMs: 50, run: (region) => region.database.transaction(async () => {}) }],
  });
  const scrape = async () =>
    (await (await fetch(service.metricsUrl ?? "")).text()).replace(/^(# \w+ )?(nodejs|process)_.*\n/gm, "");
  try {
    await fetch(`${service.url}/api/v1/uploads`, {
      method: "POST",
      body: "x",
      headers: { "content-type": "application/cbor" },
    });
    assert.is((await fetch(`${service.url}/metrics`)).status, 404);
    const healthy = await scrape();
    for (const line of [
      /^edso_region_ready 1$/m,
      /^edso_region_uploads_total\{result="[A-Z_]+"\} 1$/m,
      /streets\{condition="running"\} 0$/m,
      /backlog\{kind="area-days"\} 0$/m,
    ])
      assert.match(healthy, line);
    if (hasPrograms("the check of the region's metrics", "promtool"))
      execFileSync("promtool", ["check", "metrics"], { input: healthy });
    const page = readFileSync(join(ROOT, "docs/reference/region/service.md"), "utf8");
    for (const [, name] of healthy.matchAll(/^# TYPE (\w+)/gm)) assert.match(page, `\`${name}\``);
    disk.isFull = true;
    await healthIs(service, "REGION_DATABASE_FULL");
    assert.match(await scrape(), /job_failures_total\{name="writer"\} [1-9][\s\S]*^edso_region_ready 0$/m);
    disk.isFull = false;
    await healthIs(service, "ready");
  } finally {
    await service.stop();
  }
});

onPostgres(
  "it leaves another program's database alone, and says when it is starting",
  async ({ cluster }) => {
    const url = await newDatabase(cluster, "foreign_tables");
    await withDatabase(url, (database) => database.query("create table region (id integer)"));
    const env = { EDSO_REGION_DATABASE_URL: url, EDSO_REGION_DATA: join(cluster.directory, "none") };
    assert.is((await edsoRegion(INIT, { env })).code, "REGION_DATABASE_UNSUITABLE");
    const log = eventLog();
    const seen: unknown[] = [];
    const openDatabase = async () => {
      seen.push(await healthOf(String(log.events[0]?.fields.url)));
      return openPostgres(url);
    };
    const service = await startService({ openDatabase, log });
    const health = await healthOf(service.url).finally(service.stop);
    assert.equal([seen[0], health], ["REGION_STARTING", "REGION_NOT_CREATED"]);
    assert.is(
      (await withDatabase(url, (database) => database.query("select from pg_stat_user_tables"))).length,
      1,
    );
  },
);

onPostgres("it says so if another user owns its tables", async ({ cluster }) => {
  const url = await newDatabase(cluster, "other_owner");
  await withDatabase(url, async (database) => {
    await createRegion(database, TEST_SETTINGS);
    await database.query("create role other login");
  });
  const env = {
    EDSO_REGION_DATABASE_URL: url.replace("edso@", "other@"),
    EDSO_REGION_DATA: join(cluster.directory, "none"),
  };
  assert.is((await edsoRegion(["login", "list"], { env })).code, "REGION_DATABASE_UNSUITABLE");
});

if (hasPostgres("the running regional service")) onPostgres.run();

async function withDatabase<Result>(
  url: string,
  use: (database: Database) => Promise<Result>,
): Promise<Result> {
  const database = await openPostgres(url);
  return use(database).finally(() => database.close());
}

async function newDatabase({ url }: PostgresCluster, name: string): Promise<string> {
  await withDatabase(url, (database) => database.query(`create database ${name}`));
  return url.replace("/postgres?", `/${name}?`);
}

async function healthOf(url: string): Promise<string> {
  const response = await fetch(`${url}/health/ready`);
  const { status, code } = (await response.json()) as { status: string; code?: string };
  assert.is(response.status, status === "ready" ? 200 : 503);
  return code ?? status;
}

async function healthIs({ url }: Service, wanted: string): Promise<void> {
  let health = await healthOf(url);
  for (; health !== wanted; health = await healthOf(url)) await sleep(200);
  assert.is(health, wanted);
}

function createCertificate(path: string): void {
  const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", `${path}.key`];
  const name = ["-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1"];
  execFileSync("openssl", ["req", "-x509", ...key, ...name, "-out", path], { stdio: "pipe" });
}

/** Runs `edso region serve` in this process. `signal` resolves when the log matches. */
async function serve(env: Readonly<Record<string, string>>) {
  const state = { out: "", signal: (_: StopSignal) => {} };
  const ended = edsoRegion(["serve", "--listen", "127.0.0.1:0"], {
    env,
    onOut: (out) => Object.assign(state, { out }),
    onListen: (signal) => Object.assign(state, { signal }),
  });
  await until("the service has started", () => state.out.includes("region.started"));
  const signal = (name: StopSignal, logged: RegExp) => {
    state.signal(name);
    return until(`the log has ${logged}`, () => logged.test(state.out));
  };
  return { url: /"url":"([^"]+)"/.exec(state.out)?.[1] ?? "", signal, ended };
}
