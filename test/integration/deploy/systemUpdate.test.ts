/** The operating system's updates with the real apt and dpkg, in a copy of this machine's system. */
import { once } from "node:events";
import { readFile, stat } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { leaveOut } from "../../support/runner/leaveOut.ts";
import { POWER_CUT, SystemWorld } from "./systemWorld.ts";
import { OLD } from "./updateWorld.ts";

const PROBLEM = "/run/edso-update/system.json";

const HOME = "/var/lib/edso-update/system";

const test = suite("updates of the operating system");
const gateway = await SystemWorld.start();
if (typeof gateway === "string") leaveOut("updates of the operating system", gateway);
else {
  test.before(async () => {
    for (const name of ["tool", "board"]) await gateway.install(name, "1");
  });
  test.after(() => gateway.world.stop());
  declareUpdates(gateway);
  declareFaults(gateway);
  declareLastingObstacles(gateway);
  declareReachedTurns(gateway);
}
test.run();

function declareUpdates(gateway: SystemWorld): void {
  const { world } = gateway;

  test("a package is updated and kept after a restart, but edso is not updated", async () => {
    await world.put("/srv/packages/edso_9.deb", await readFile(await world.build("9", "sound")));
    await gateway.publish("tool", "2");
    assert.equal(await gateway.night(), ["restart", "done"], gateway.output);
    assert.is(await gateway.versionOf("tool"), "2");
    assert.is(await world.installed(), `${OLD} installed`);
    assert.match(await gateway.sh("apt-cache policy edso"), "Candidate: 9");
    assert.is(await gateway.sh("ls /var/lib/edso-update/system"), "");
    assert.equal(await gateway.night(), ["done"]);
    await gateway.sh("rm /srv/packages/edso_9.deb");
  });

  test("nothing is installed while an update of edso runs or waits for its rollback", async () => {
    await gateway.publish("tool", "3");
    const hold = "echo held; exec tail -f /dev/null";
    const locked = world.system.spawn("flock", "/run/edso-update/lock", "sh", "-c", hold);
    await once(locked.stdout ?? locked, "data");
    const during = await gateway.run();
    process.kill(-(locked.pid ?? 0), "SIGKILL");
    await world.put("/var/lib/edso-update/trial.json", "{}");
    const after = await gateway.run();
    await gateway.sh("rm /var/lib/edso-update/trial.json");
    assert.equal([during, after, await gateway.versionOf("tool")], ["failure", "failure", "2"]);
    assert.is(await gateway.run(), "restart");
    assert.not.ok(world.system.has(PROBLEM));
    await gateway.boot();
    await gateway.run();
  });

  test("a restart that another program asks for does not interrupt the trial of edso", async () => {
    await gateway.sh("touch /run/reboot-required /var/lib/edso-update/trial.json");
    const during = await gateway.run();
    await gateway.sh("rm /var/lib/edso-update/trial.json");
    assert.equal([during, ...(await gateway.night())], ["failure", "restart", "done"]);
  });
}

function declareFaults(gateway: SystemWorld): void {
  const { world } = gateway;
  const problem = async () => JSON.parse(await world.read(PROBLEM));

  test("a server that cannot be reached is reported to everyone until a run succeeds", async () => {
    await gateway.sh("rm /srv/online");
    assert.is(await gateway.run(), "failure");
    await gateway.sh("connect");
    const { what, why, next } = await problem();
    assert.match(`${what} ${why} ${next}`, /not be downloaded.*Failed to fetch.*internet connection/);
    assert.is((await stat(world.system.path(PROBLEM))).mode & 0o777, 0o644);
    assert.is(await gateway.run(), "done");
    assert.not.ok(world.system.has(PROBLEM));
  });

  test("a package that cannot be unpacked is reported, and causes no restart", async () => {
    await gateway.publish("tool", "4", { tree: "script preinst 'exit 3'" });
    assert.is(await gateway.run(), "failure");
    const { what, why } = await problem();
    assert.match(`${what} ${why}`, /not be installed.*tool_4/);
  });

  test("nothing is installed if the disk has no room for the earlier packages", async () => {
    await gateway.publish("tool", "5");
    await gateway.sh("mount -t tmpfs -o size=10m tmpfs /var/lib/edso-update");
    const ending = await gateway.run();
    await gateway.sh("umount /var/lib/edso-update");
    assert.equal([ending, await gateway.versionOf("tool")], ["failure", "3"]);
    assert.match((await problem()).why, /has \d+ MiB free, but the update and its rollback need \d{3} MiB/);
  });

  test("the run after a power cut in dpkg completes the installation", async () => {
    await gateway.publish("tool", "6", { tree: `script preinst '${POWER_CUT}'` });
    assert.is(await gateway.run(), "power cut");
    assert.match(await gateway.sh("dpkg --status tool"), "reinstreq half-installed");
    await gateway.boot();
    assert.equal(await gateway.night(), ["restart", "done"], gateway.output);
    assert.is(await gateway.versionOf("tool"), "6");
    assert.not.ok(world.system.has(PROBLEM));
  });

  test("an update that would remove a package is reported, unless the administrator holds it", async () => {
    await gateway.publish("tool", "7", { field: "Conflicts: board" });
    assert.is(await gateway.run(), "done");
    assert.is((await problem()).why, "apt keeps back tool");
    await gateway.sh("apt-mark hold tool");
    await gateway.run();
    assert.not.ok(world.system.has(PROBLEM));
  });
}

function declareLastingObstacles(gateway: SystemWorld): void {
  const { world } = gateway;

  test("a source that has closed is reported, and the updates of the others are installed", async () => {
    await gateway.install("extra", "1");
    await gateway.sh("dpkg --add-architecture armhf");
    await gateway.install("foreign", "1", { tree: "sed -i '/^Architecture/s/all/armhf/' DEBIAN/control" });
    await gateway.sh(`rm /srv/packages/extra_* /srv/packages/foreign_*; echo 'Suite: a' >/srv/packages/Release
      echo 'deb [trusted=yes] copy:/srv/closed ./' >/etc/apt/sources.list.d/closed.list`);
    await gateway.publish("board", "2");
    // apt still has the last list of the closed source, with three newer versions of one package and one of another.
    await gateway.sh(`cd /srv/packages
      printf 'SHA256:\\n %s %s Packages\\n' "$(sha256sum <Packages | cut -c 1-64)" "$(stat -c %s Packages)" >>Release
      printf 'Package: %s\\nVersion: 1:%s\\nArchitecture: %s\\nFilename: ./extra.deb\\nSize: 9\\nSHA256: %064d\\n\\n' \\
        extra 2 all 2 extra 3 all 3 extra 4 all 4 foreign 2 armhf 5 >/var/lib/apt/lists/_srv_closed_._Packages`);

    assert.equal(await gateway.night(), ["restart", "failure"], gateway.output);
    assert.equal([await gateway.versionOf("board"), await gateway.versionOf("extra")], ["2", "1"]);
    assert.match(await world.read(PROBLEM), /Some updates.*srv\/closed\/.*extra\.deb/);

    await gateway.sh(`dpkg --purge foreign:armhf; dpkg --remove-architecture armhf
      rm /etc/apt/sources.list.d/closed.list /srv/packages/Release /var/lib/apt/lists/*Release`);
    assert.is(await gateway.run(), "done", gateway.output);
    assert.not.ok(world.system.has(PROBLEM));
  });

  test("a gateway that is switched off whenever it waits gives up the night, and then its turn", async () => {
    await gateway.publish("board", "3");
    await world.put("/root/on-sleep", "kill -KILL 0");
    const waits = [];
    for (let day = 1; day <= 6; day++) {
      assert.is(await gateway.run(), "power cut");
      waits.push(/Waiting until/.test(gateway.output) ? "night" : "turn");
      await gateway.sh(`sed -i '/^2020-/!s/..*/2020-01-0${day}/' ${HOME}/missed`);
    }
    assert.equal(waits, ["night", "night", "turn", "turn", "turn", "turn"]);

    assert.equal(await gateway.night(), ["restart", "done"], gateway.output);
    assert.equal(
      [await gateway.versionOf("board"), await gateway.sh(`ls ${HOME}; rm /root/on-sleep`)],
      ["3", ""],
    );
  });

  test("a wait for neighbours is reported from its tenth day until it ends, also after a boot", async () => {
    await gateway.publish("board", "4");
    await world.setNeighbour("away");
    await gateway.sh(`seq -f '2020-01-%02g ann has not returned' 9 >${HOME}/postponed`);
    assert.is(await gateway.run(), "done");
    assert.match(await world.read(PROBLEM), /postponed since 2020-01-01.*zoe has not returned/);
    assert.not.match(await world.read(`${HOME}/missed`), /\d/, "a postponed turn was not missed");

    await gateway.boot();
    await world.put("/root/on-sleep", "rm /root/on-sleep; kill -KILL 0");
    assert.is(await gateway.run(), "power cut");
    assert.match(await world.read(PROBLEM), "zoe has not returned");

    await gateway.passDays(7);
    assert.is(await gateway.run(), "restart", gateway.output);
    assert.not.ok(world.system.has(PROBLEM));
  });
}

function declareReachedTurns(gateway: SystemWorld): void {
  const { world } = gateway;

  test("a gateway that reaches its turn by day keeps it, although it is switched off in each evening's wait", async () => {
    await gateway.boot();
    await gateway.publish("board", "5");
    await gateway.sh(
      `rm -rf /var/lib/edso-update/absences.json ${HOME}/*; seq -f '2020-01-%02g' 5 >${HOME}/missed`,
    );
    assert.is(await gateway.run(), "done");
    assert.match(gateway.output, /this gateway's turn.*postponed/s);

    await world.put("/root/on-sleep", "rm /root/on-sleep; kill -KILL 0");
    assert.is(await gateway.run(), "power cut");

    await gateway.passDays(7);
    assert.is(await gateway.run(), "restart", gateway.output);
    assert.match(gateway.output, "this gateway's turn");
    assert.not.match(gateway.output, "Waiting until", "it still does not wait for the night");
  });
}
