/** A prepared card's first start, with the real script, dpkg and maintainer scripts in a copy of this system. */
import { mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { parse } from "yaml";
import { DEFAULT_LISTEN, planGateway } from "../../../agent/config/stored/newGateway.ts";
import { prepareCard } from "../../../deploy/card/prepareCard.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { writeImagerCard, writeInstallerFolder } from "../../support/deploy/imagerCard.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";
import { OLD, UpdateWorld } from "./updateWorld.ts";

const BOOT = "/boot/firmware";
const CODE = "/var/lib/edso/claim-code";
const CERTIFICATE = "/var/lib/edso/owner/gateway.pem";
const URL = "https://example.org/edso.edso-update";
const PATH = "PATH=/root/bin:/usr/sbin:/usr/bin:/sbin:/bin";
/** The copy runs no systemd and is no Pi. Its `sync` counts down, and then ends the script as a power cut would. */
const STAND_INS = {
  dpkg: '[ "$1" != --print-architecture ] || exec cat /root/architecture\nexec /usr/bin/dpkg "$@"',
  systemctl: '[ "$1" = start ] || exec /usr/bin/systemctl $(echo "$@" | sed s/--now//)',
  "systemd-run": 'echo "$*"',
  sync: "left=$(($(cat /root/flushes) - 1)); echo $left >/root/flushes; [ $left != 0 ] || kill -KILL 0",
};

const test = suite("the first start of a prepared card");
const world = await UpdateWorld.start();

if (typeof world === "string") leaveOut("the first start of a prepared card", world);
else {
  const { system } = world;
  const deb = readFileSync(await world.build(OLD, "absent"));
  const status = () => world.read(`${BOOT}/status.txt`);
  const run = async (script: string, flushes = -1) => {
    await world.put("/root/flushes", `${flushes}\n`);
    return system.run("env", PATH, "sh", `${BOOT}/${script}`);
  };
  const start = async (flushes = -1) => (await run("edso/install.sh", flushes)).exit;
  let code = "";
  let pem = "";
  let hotspot = {};
  let supportKey = "";

  test.before.each(async () => {
    await system.run("dpkg", "--force-remove-reinstreq", "--purge", "edso");
    await system.run("rm", "-rf", BOOT, "/var/lib/edso", "/var/lib/edso-card", "/etc/edso");
    mkdirSync(system.path("/root/bin"), { recursive: true });
    for (const [name, text] of Object.entries(STAND_INS))
      writeFileSync(system.path(`/root/bin/${name}`), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    await world.put("/root/architecture", "arm64\n");
    writeImagerCard(system.path(BOOT));
    await withTemporaryDirectory(async (folder) => {
      ({ code, hotspot, pem, supportKey } = await prepareCard(
        system.path(BOOT),
        writeInstallerFolder(folder, deb, URL),
        [],
      ));
    });
  });
  test.after(() => world.stop());

  const assertInstalled = async () => {
    assert.match((await system.run("dpkg", "--status", "edso")).out, "install ok installed");
    for (const path of [CODE, `${CODE}.label`]) assert.is(await world.read(path), `${code}\n`);
    assert.is(statSync(system.path(CODE)).mode & 0o777, 0o600);
    assert.is((await system.run("stat", "--format=%U", CODE, `${CODE}.label`)).out, "edso\nedso\n");
    assert.is(await world.read(CERTIFICATE), pem);
    assert.is((await system.run("stat", "--format=%a %U", CERTIFICATE)).out, "600 edso\n");
    assert.is(await world.read("/var/lib/edso-wifi/hotspot"), `edso-oak-1 ${hotspot.password}\n`);
    assert.is((await system.run("stat", "--format=%a %U %G", "/var/lib/edso-wifi")).out, "750 root edso\n");
    assert.is(await world.read("/etc/edso/support-key.pem"), supportKey);
    assert.is((await system.run("stat", "--format=%a %U", "/etc/edso/support-key.pem")).out, "600 root\n");
    assert.is(await world.read("/etc/edso/update.conf"), `EDSO_UPDATE_URL=${URL}\n`);
    const units = ["edso-page.service", "edso-status.path", "edso-update.timer", "edso-system-update.timer"];
    const states = await system.run("systemctl", "--root=/", "is-enabled", ...units);
    assert.is(states.out, "enabled\n".repeat(units.length));
  };

  test("installs edso with the label's code and the updates, and removes its files from the card", async () => {
    assert.is(await start(), 0, await status());
    await assertInstalled();
    assert.not.ok(system.has(`${BOOT}/edso`));
    assert.not.ok(system.has("/var/lib/edso-card/rtc"));
  });

  test("records the label's name, and makes a new gateway rely on the card's real-time clock", async () => {
    const trust = () => {
      const meters = [{ role: "consumption", definition: "eastron-sdm120", unitId: 1, serial: "1" }];
      const lines = [{ port: "/dev/ttyUSB0", baudRate: 9600, parity: "none", stopBits: 1, meters }];
      const home = { name: "oak-1", microgridId: "oak", area: "oak", connectionRatingW: 17_250 };
      const wanted = { ...home, lines, listen: [DEFAULT_LISTEN] };
      const { config } = planGateway(system.path("/var/lib/edso"), wanted, {
        definitions: ["eastron-sdm120"],
      });
      return parse(config).clock?.trust ?? "ntp";
    };
    await withTemporaryDirectory(async (folder) => {
      await prepareCard(system.path(BOOT), writeInstallerFolder(folder, deb, URL), ["rtc-ds3231"]);
    });
    assert.is(trust(), "ntp");
    assert.is(await start(), 0, await status());
    assert.equal([await world.read("/var/lib/edso-card/name"), trust()], ["oak-1\n", "rtc"]);
  });

  test("waits for another program that installs packages", async () => {
    await world.put("/root/flushes", "-1\n");
    assert.is(await world.runBesideDpkg("env", PATH, "sh", `${BOOT}/edso/install.sh`), 0, await status());
    await assertInstalled();
  });

  test("the hook repeats cloud-init's steps only until the installation begins, and then leaves the user's files", async () => {
    const done = "/var/lib/cloud/instance/sem/config_users_groups";
    const boot = async () => {
      await system.run("install", "-D", "/dev/null", done);
      return [(await run("vendor-data")).out.includes("edso/install.sh"), system.has(done)];
    };
    await world.put(`${BOOT}/edso/oak-1.backup`, "");
    assert.equal(await boot(), [true, false]);
    await start(2);
    assert.equal(await boot(), [true, true]);
    await start();
    assert.equal(await boot(), [false, true]);
    assert.is((await system.run("ls", `${BOOT}/edso`)).out, "oak-1.backup\n");
  });

  test("finishes although every start is interrupted one flush later than the one before", async () => {
    let flushes = 1;
    while (system.has(`${BOOT}/edso/install.sh`) && (await start(flushes)) === null) flushes += 1;
    assert.ok(flushes > 8, `${flushes} starts: ${await status()}`);
    await assertInstalled();
  });

  test("a repeated installation keeps the keys and the code that has replaced the label's", async () => {
    for (let flushes = 1; !system.has(CODE); flushes++) assert.is(await start(flushes), null);
    await world.put(CODE, "0000-1234\n");
    await world.put("/var/lib/edso/ledger.key", "the key");
    assert.is(await start(), 0, await status());
    assert.equal(
      [await world.read(CODE), await world.read("/var/lib/edso/ledger.key")],
      ["0000-1234\n", "the key"],
    );
  });

  const REFUSED = {
    "this one is armhf": () => world.put("/root/architecture", "armhf\n"),
    "already holds a gateway": () => system.run("mkdir", "/var/lib/edso"),
    "package on the card is damaged": () => world.put(`${BOOT}/edso/edso.deb`, deb.subarray(0, 5_000)),
  };
  for (const [cause, change] of Object.entries(REFUSED))
    test(`installs nothing, also at the next start, if status.txt says: ${cause}`, async () => {
      await change();
      assert.equal([await start(), await start()], [1, 1]);
      assert.match(
        await status(),
        new RegExp(`^edso is not installed.\r\n\r\nCause .*${cause}.*\r\nRemedy `),
      );
      assert.not.ok(system.has("/usr/bin/edso"));
    });

  test("names a full card, and finishes once there is space", async () => {
    await system.run("sh", "-c", "mkdir -p /usr/lib/edso && mount -t tmpfs -o size=64k tmpfs /usr/lib/edso");
    const exit = await start();
    await system.run("umount", "/usr/lib/edso");
    assert.is(exit, 1);
    assert.match(await status(), "the SD card is full");
    assert.is(await start(), 0, await status());
    await assertInstalled();
  });
}

test.run();
