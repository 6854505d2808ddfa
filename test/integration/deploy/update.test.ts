/** `edso update` with real packages and the real dpkg, in a copy of this machine's system. */
import { once } from "node:events";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { resultIn, updateReport } from "../../../agent/adapters/systemd/updateReport.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";
import { bundleOf, STATUS_FILE } from "./smallPackage.ts";
import { ARCHITECTURE, BUNDLE, OLD, privateKey, UPDATER, UpdateWorld, WAY_BACK } from "./updateWorld.ts";

const NEW = "0.2.0";
const RESULT = "/run/edso-update/result.json";
const OTHER = ARCHITECTURE === "arm64" ? "amd64" : "arm64";

const test = suite("edso update");
const world = await UpdateWorld.start();
if (typeof world === "string") leaveOut("edso update with dpkg", world);
else {
  test.after(() => world.stop());
  await declareOutcomes(world);
  declareWebUi(world);
  declareWarnings(world);
  declarePostponements(world);
  declareUpdateUrls(world);
  await declareRefusals(world);
  await declareObstacles(world);
  declareBrokenSystems(world);
}
test.run();

async function declareOutcomes(world: UpdateWorld): Promise<void> {
  const [first, second] = world.keys;

  test("a working version stays, and the household's data is unchanged", async () => {
    await world.install();
    await mkdir(world.system.path("/var/lib/edso/ledger"), { recursive: true });
    await world.put("/var/lib/edso/votes.journal", "own votes");
    await world.put("/etc/edso/edso.yaml", "name: dep1\n");
    const bundle = await bundleOf(await world.build(NEW, "sound"), second);
    const { exit, state, from, to, error } = await world.update(bundle);
    assert.equal({ exit, state, from, to }, { exit: 0, state: "updated", from: OLD, to: NEW }, error);
    assert.match(error, "this gateway is the DSO");
    await world.checkFiles(NEW);
    assert.is((await world.result()).state, "updated");
    assert.is(await world.read("/var/lib/edso/votes.journal"), "own votes");
    assert.is(await world.read("/etc/edso/edso.yaml"), "name: dep1\n");
    assert.is((await world.update(bundle)).state, "current");
  });

  test("a system that leaves out documentation can be updated", async () => {
    await world.install();
    const page = "/usr/share/doc/edso/README.md";
    assert.is((await world.system.run("rm", page)).exit, 0);
    const { state, error } = await world.update(await bundleOf(await world.build(NEW, "sound"), first));
    assert.is(state, "updated", error);
  });

  test("a version that does not vote, does not start or cannot be installed is rolled back", async () => {
    const cases = [
      [
        await world.build("0.3.0", "never-votes"),
        "UPDATE_UNHEALTHY",
        /blocks without a vote from this gateway/,
      ],
      [await world.build("0.3.1", "broken"), "UPDATE_UNHEALTHY", /no such library/],
      [
        await world.build("0.3.2", "sound", { afterInstall: "exit 3" }),
        "UPDATE_NOT_INSTALLED",
        /exit status 3/,
      ],
    ] as const;
    await world.install();
    for (const [deb, code, why] of cases) {
      const ended = await world.update(await bundleOf(deb, first));
      assert.equal([ended.state, ended.code, ended.from], ["returned", code, OLD], ended.error);
      assert.match(ended.why, why);
      await world.checkFiles(OLD);
      assert.is((await world.result()).code, code);
    }
  });

  test("the timer skips a version that was rolled back, and installs the next", async () => {
    await world.install();
    const broken = await bundleOf(await world.build("0.3.3", "broken"), first);
    assert.is((await world.update(broken, "--unattended")).state, "returned");
    assert.is((await world.update(broken, "--unattended")).state, "skipped");
    assert.is((await world.result()).code, "UPDATE_UNHEALTHY");
    const next = await bundleOf(await world.build("0.3.4", "sound"), first);
    assert.is((await world.update(next, "--unattended")).state, "updated");
    await world.install();
  });
}

function declareWebUi(world: UpdateWorld): void {
  const { system, keys } = world;
  test("a version whose web UI crashes is rolled back, even if no agent runs", async () => {
    const server = createServer(async ({ url, socket }, response) => {
      if (url === "/healthz" && !system.has("/run/crashes")) return void response.end();
      // Like systemd, the socket fails only after the web UI has been requested.
      await world.put("/run/socket-state", "failed");
      socket.destroy();
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    const listen = `Listen=[::]:${(server.address() as AddressInfo).port} (Stream)`;
    const systemctl = `#!/bin/sh\necho '${listen}'; echo "ActiveState=$(cat /run/socket-state)"\n`;
    try {
      await world.install(await world.build(OLD, "absent"));
      await world.put("/run/socket-state", "active");
      await writeFile(system.path("/usr/local/bin/systemctl"), systemctl, { mode: 0o755 });
      const crashing = await world.build("0.4.0", "absent", { afterInstall: "touch /run/crashes" });
      const ended = await world.update(await bundleOf(crashing, keys[0]));
      assert.equal([ended.state, ended.why], ["returned", "the new web UI does not start"]);
      await world.checkFiles(OLD);
      await system.run("sh", "-c", "rm /run/crashes; echo active >/run/socket-state");
      const kept = await world.update(await bundleOf(await world.build(NEW, "absent"), keys[0]));
      assert.match(kept.why, "the web UI responds");
    } finally {
      server.close().closeAllConnections();
      await system.run("rm", "/usr/local/bin/systemctl");
      await world.install();
    }
  });
}

function declareWarnings(world: UpdateWorld): void {
  const { system, keys } = world;
  test("a failed download neither makes the timer retry a version, nor outlasts the next download", async () => {
    const broken = await bundleOf(await world.build("0.5.0", "broken"), keys[0]);
    assert.is((await world.update(broken, "--unattended")).state, "returned");
    await world.update(broken.subarray(0, 60), "--unattended");
    assert.is((await world.result()).code, "UPDATE_CUT_SHORT");
    assert.is((await world.update(broken, "--unattended")).state, "skipped");
    assert.is((await world.result()).code, "UPDATE_UNHEALTHY");
    assert.is((await world.update(broken)).state, "returned", "a person may try it again");
  });

  test("the warning of a rollback ends when dpkg installs another version", async () => {
    assert.ok(system.has(RESULT));
    await world.install(await world.build(NEW, "sound"));
    assert.equal(
      [RESULT, "/var/lib/edso-update/result.json"].filter((path) => system.has(path)),
      [],
    );
    await world.install();
  });

  test("a wrong file that a person has named leaves no warning", async () => {
    assert.is((await world.update("")).code, "UPDATE_CUT_SHORT");
    assert.match((await system.run(...UPDATER, "/root/missing")).out, "UPDATE_NO_FILE");
    assert.not.ok(system.has(RESULT));
  });
}

function declarePostponements(world: UpdateWorld): void {
  test("the timer waits for a voter that is offline, but only three times", async () => {
    const bundle = await bundleOf(await world.build(NEW, "sound"), world.keys[0]);
    await world.setNeighbour("away");
    const states = [];
    for (let day = 0; day < 4; day++) states.push((await world.update(bundle, "--unattended")).state);
    await world.system.run("rm", STATUS_FILE);
    await world.install();
    assert.equal(states, ["skipped", "skipped", "skipped", "updated"]);
  });
}

function declareUpdateUrls(world: UpdateWorld): void {
  const { system, keys } = world;
  const settings = "/etc/edso/update.conf";
  const timer = (action: string) => system.run("systemctl", "--root=/", action, "edso-update.timer");
  const state = async () => [
    system.has(settings) ? (await world.read(settings)).trim().replace("EDSO_UPDATE_URL=", "") : null,
    (await timer("is-enabled")).out.trim(),
  ];
  const updateTo = async (version: string, updateUrl: string) => {
    const ended = await world.update(
      await bundleOf(await world.build(version, "sound", { updateUrl }), keys[0]),
    );
    assert.is(ended.state, "updated", ended.error);
    return state();
  };

  test("a signed update sets, changes and removes the update URL, and keeps the administrator's later choice", async () => {
    assert.equal(await updateTo("0.6.0", "https://first.test/a?b&c"), [
      "https://first.test/a?b&c",
      "enabled",
    ]);

    await world.put(settings, "EDSO_UPDATE_URL=https://own.test/\n");
    await timer("disable");
    assert.equal(await updateTo("0.6.1", "https://first.test/a?b&c"), ["https://own.test/", "disabled"]);
    assert.equal(await updateTo("0.6.2", "https://second.test/"), ["https://second.test/", "disabled"]);
    assert.equal(await updateTo("0.6.3", "none"), [null, "disabled"]);
  });

  test("no package gives an update URL to a household that has removed its installer's keys", async () => {
    await mkdir(system.path("/etc/edso/update-keys"));
    await world.put("/etc/edso/update-keys/removed.pub", "The keys were removed by the household.\n");
    await world.install(await world.build("0.6.4", "sound", { updateUrl: "https://third.test/" }));
    await system.run("rm", "-r", "/etc/edso/update-keys");
    assert.equal(await state(), [null, "disabled"]);
    await world.install();
  });
}

async function declareRefusals(world: UpdateWorld): Promise<void> {
  for (const [what, code, bundle] of await badBundles(world))
    test(`${what} is refused, and nothing changes`, async () => {
      await refused(world, code, bundle, "--unattended");
      assert.is((await world.result()).code, code);
    });
}

/** A description of a bad bundle, the code with which it is refused, and the file. */
type BadBundle = readonly [string, string, Buffer | string];

async function badBundles(world: UpdateWorld): Promise<readonly BadBundle[]> {
  const [key] = world.keys;
  const deb = await world.build(NEW, "sound");
  const good = await bundleOf(deb, key);
  const headBytes = good.length - (await readFile(deb)).length;
  const foreign = await world.build(NEW, "absent", { architecture: OTHER });
  const older = await world.build("0.0.9", "sound");
  return [
    ["a bare package", "UPDATE_NO_BUNDLE", await readFile(deb)],
    ["an empty file", "UPDATE_CUT_SHORT", ""],
    ["one of a later format", "UPDATE_NO_BUNDLE", "edso-update 2\n"],
    ["one without a signature", "UPDATE_UNSIGNED", "edso-update 1\n{}\n\n"],
    ["a stranger's", "UPDATE_UNSIGNED", await bundleOf(deb, privateKey())],
    ["one whose facts were changed", "UPDATE_TAMPERED", flipped(good, 40)],
    ["one whose package was changed", "UPDATE_TAMPERED", flipped(good, good.length - 1)],
    ["one with something added", "UPDATE_TAMPERED", Buffer.concat([good, Buffer.from("x")])],
    ["one that ends in its first lines", "UPDATE_CUT_SHORT", good.subarray(0, 60)],
    ["one that ends before its package", "UPDATE_CUT_SHORT", good.subarray(0, headBytes)],
    ["one that ends in its package", "UPDATE_CUT_SHORT", good.subarray(0, -1)],
    ["one that says more than its package", "UPDATE_TAMPERED", await bundleOf(deb, key, { version: "9" })],
    ["one for another computer", "UPDATE_OTHER_ARCHITECTURE", await bundleOf(foreign, key)],
    ["another package", "UPDATE_OTHER_PACKAGE", await bundleOf(deb, key, { package: "curl" })],
    ["an older one", "UPDATE_OLDER", await bundleOf(older, key)],
  ];
}

async function declareObstacles(world: UpdateWorld): Promise<void> {
  const { system, keys } = world;
  const report = updateReport(system.path("/run/edso-update"), system.path("/"));
  const good = await bundleOf(await world.build(NEW, "sound"), keys[0]);

  test("nothing changes without free space or without a trusted key", async () => {
    const home = "/var/lib/edso-update";
    await system.run("mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", home);
    await refused(world, "UPDATE_NO_SPACE", good);
    assert.is((await report.last())?.code, "UPDATE_NO_SPACE");
    await system.run("umount", home);
    assert.is(await report.last(), null, "the warning ends when there is space");
    const packaged = "/usr/lib/edso/update-keys";
    const own = system.path("/etc/edso/update-keys");
    await system.run("mount", "-t", "tmpfs", "tmpfs", packaged);
    const withoutKey = await world.update(good);
    await mkdir(own);
    await writeFile(`${own}/mine.pub`, "no key");
    const withBadKey = await world.update(good);
    await rm(own, { recursive: true });
    await system.run("umount", packaged);
    assert.equal([withoutKey.code, withBadKey.code], ["UPDATE_NO_KEYS", "UPDATE_KEY_FILE"]);
  });

  test("an update and a rollback wait for another program that installs packages", async () => {
    await world.put(BUNDLE, good);
    assert.is(await world.runBesideDpkg(...UPDATER, "--unattended", BUNDLE), 0);
    await world.checkFiles(NEW);

    await world.put("/var/lib/edso-update/former.deb", await readFile(await world.build(OLD, "sound")));
    await world.put("/var/lib/edso-update/next.deb", await readFile(await world.build(NEW, "sound")));
    await world.put("/var/lib/edso-update/trial.json", "{}");
    assert.is(await world.runBesideDpkg(...WAY_BACK), 0);
    await world.checkFiles(OLD);
  });

  test("a lock that stays held changes nothing, and does not count against the version", async () => {
    const release = await world.holdDpkgLock();
    const { out } = await system.run("env", "LOCK_WAIT_SECONDS=0", ...UPDATER, "--unattended", BUNDLE);
    await release();
    assert.is(resultIn(out, ["refused"])?.code, "UPDATE_DPKG_LOCKED");
    await world.checkFiles(OLD);
    assert.is((await world.update(good, "--unattended")).state, "updated");
    await world.install();
  });

  test("nothing changes while another update runs", async () => {
    const locked = system.spawn("flock", "/run/edso-update/lock", "sh", "-c", "echo held; sleep 60");
    await once(locked.stdout ?? locked, "data");
    assert.is((await system.run(...UPDATER, "x")).exit, 75);
    assert.is(resultIn((await system.run(...UPDATER, "--requested")).out, ["refused"])?.code, "UPDATE_BUSY");
    process.kill(-(locked.pid ?? 0), "SIGKILL");
  });
}

async function refused(
  world: UpdateWorld,
  code: string,
  bundle: Buffer | string,
  ...flags: readonly string[]
): Promise<void> {
  const ended = await world.update(bundle, ...flags);
  assert.equal([ended.state, ended.code], ["refused", code], ended.why);
  assert.ok(ended.exit > 0 && ended.next.length > 0);
  await world.checkFiles(OLD);
}

function flipped(bytes: Buffer, at: number): Buffer {
  const changed = Buffer.from(bytes);
  changed[at] = (changed[at] ?? 0) ^ 1;
  return changed;
}

function declareBrokenSystems(world: UpdateWorld): void {
  test("no update is attempted if it could not be rolled back, or after an unexpected failure", async () => {
    await world.install();
    const bundle = await bundleOf(await world.build(NEW, "sound"), world.keys[0]);
    await world.put("/var/lib/edso-update/trial.json", "{}");
    assert.is((await world.update(bundle)).code, "UPDATE_NOT_RETURNED");
    await world.system.run("rm", "/var/lib/edso-update/trial.json");
    await world.system.run("mkdir", "-p", "/etc/edso/update-keys");
    await world.system.run("ln", "-s", "/nowhere", "/etc/edso/update-keys/gone.pub");
    assert.is((await world.update(bundle)).code, "UPDATE_FAILED");
    await world.put("/root/half.deb", await readFile(await world.build(NEW, "sound")));
    await world.system.run("dpkg", "--unpack", "/root/half.deb");
    assert.is((await world.update(bundle)).code, "UPDATE_NOT_KEPT");
  });
}
