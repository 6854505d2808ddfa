/** An update of the operating system that cuts a gateway off is undone, with the real apt and dpkg. */
import { readFileSync } from "node:fs";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { updateReport } from "../../../agent/adapters/systemd/updateReport.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";
import { STATUS_FILE } from "./smallPackage.ts";
import { NETWORK_FILES, POWER_CUT, SYSTEM_UPDATE, SystemWorld } from "./systemWorld.ts";

const SETTING = `${NETWORK_FILES}/wifi.conf`;
const SOUND = { tree: `conffile ${SETTING} sound` };
/** Like a faulty wpasupplicant, it ends the network only at the next boot. */
const FAULTY = { tree: `conffile ${SETTING} faulty` };
/** As on a Raspberry Pi, its installation replaces the kernel that the board starts, and its removal does not. */
const kernel = (version: string) => ({ tree: `script postinst 'echo ${version} >/root/kernel8.img'` });

const TRIAL = "/var/lib/edso-update/system/trial";
/** Prints every name in /etc with its type, mode, owner, link target and content. */
const ETC = `find /etc -printf '%p %y %m %u:%g %l\\n' -type f -exec md5sum {} + | sort`;

const test = suite("the trial of the operating system's update");
const first = await SystemWorld.start();
const second = await SystemWorld.start();
if (typeof first === "string" || typeof second === "string")
  leaveOut("the trial of a system's update", `${first}`);
else {
  test.before.each(() => reset(first));
  test.after(async () => {
    for (const { world } of [first, second]) await world.stop();
  });
  declareUndoing(first);
  declareRestoredFiles(first);
  declareSettings(first);
  declareStuckPackage(first);
  declarePowerCuts(first);
  declareRouters(first);
  declareServers(first);
  declareNeighbours(first, second);
}
test.run();

function declareUndoing(gateway: SystemWorld): void {
  test("an update that ends the network is undone and reported, and only its correction is installed", async () => {
    await gateway.install("tool", "1");
    await gateway.publish("tool", "2");
    await gateway.publish("wifi", "2", FAULTY);
    assert.equal(await gateway.night(), ["restart", "restart", "done"], gateway.output);
    await assertRestored(gateway);
    assert.match(
      await undoneText(gateway),
      /was undone on .* could not reach the internet .* tool 2, wifi 2/,
    );

    assert.equal(await gateway.night(), ["done"], "the next night installs nothing");
    assert.match(await undoneText(gateway), "skips these versions");

    await gateway.publish("wifi", "3", SOUND);
    assert.equal(await gateway.night(), ["restart", "restart", "done"], gateway.output);
    assert.equal([await gateway.versionOf("wifi"), await gateway.versionOf("tool")], ["3", "2"]);
    assert.is(await undoneText(gateway), "");
  });

  for (const [fault, tree, why] of [
    ["ends the network at once", `${FAULTY.tree}; script postinst connect`, "could not reach the internet"],
    ["stops the agent", `conffile ${SETTING} agent-fails`, "the agent did not run"],
    ["cannot be configured", `${SOUND.tree}; script postinst 'exit 3'`, "could not be installed completely"],
  ] as const)
    test(`an update that ${fault} is undone before its restart`, async () => {
      await gateway.publish("wifi", "2", { tree });
      assert.equal(await gateway.night(), ["restart", "done"], gateway.output);
      await assertRestored(gateway);
      assert.match(await undoneText(gateway), why);
    });

  test("undoing waits for another program that installs packages", async () => {
    await gateway.publish("wifi", "2", FAULTY);
    assert.is(await gateway.run(), "restart");
    await gateway.boot();
    // The script passes on the output of a step only when that step has ended.
    const showsWait = `until grep -s Waiting /run/edso-system-update/log >&2; do
      kill -0 $$ || exit; perl -e 'select undef, undef, undef, 0.1'; done`;
    assert.is(await gateway.world.runBesideDpkg("sh", "-c", `${showsWait} & exec ${SYSTEM_UPDATE}`), 0);
    await gateway.boot();
    await assertRestored(gateway);
  });
}

function declareRestoredFiles(gateway: SystemWorld): void {
  test("undoing removes new packages and settings, and restores the kernel that the board starts", async () => {
    await gateway.install("linux-image-1", "1", kernel("1"));
    await gateway.install("raspi-firmware", "1", { tree: "script postinst 'echo copied >>/root/start.elf'" });
    await gateway.publish("linux-image-2", "1", kernel("2"));
    const tree = `${SOUND.tree}; conffile ${NETWORK_FILES}/new.conf`;
    await gateway.publish("wifi", "2", { field: "Depends: linux-image-2", tree: `${tree} faulty` });
    await gateway.night();
    await assertRestored(gateway);
    assert.is(await gateway.versionOf("linux-image-2"), null);
    assert.is(await gateway.world.read("/root/kernel8.img"), "1\n");
    assert.is(await gateway.world.read("/root/start.elf"), "copied\n", "the firmware is not written again");

    await gateway.publish("wifi", "3", { field: "Depends: linux-image-2", tree: `${tree} sound` });
    await gateway.night();
    assert.is(await gateway.world.read(`${NETWORK_FILES}/new.conf`), "sound\n");
  });

  test("the administrator's setting and diverted file survive undoing and the next update", async () => {
    await gateway.sh(`echo mine >${SETTING}
      dpkg-divert --local --rename --divert /usr/bin/wifi.packaged /usr/bin/wifi-1; echo mine >/usr/bin/wifi-1`);
    await gateway.publish("wifi", "2", {
      tree: `${SOUND.tree}; conffile ${NETWORK_FILES}/other.conf faulty`,
    });
    await gateway.night();
    assert.is(await gateway.sh("cat /usr/bin/wifi-1 /usr/bin/wifi.packaged"), "mine\n1\n");

    await gateway.publish("wifi", "3", { tree: `conffile ${SETTING} corrected` });
    await gateway.night();
    assert.equal([await gateway.versionOf("wifi"), await gateway.world.read(SETTING)], ["3", "mine\n"]);
    await gateway.sh("rm /usr/bin/wifi-1; dpkg-divert --local --no-rename --remove /usr/bin/wifi-1");
  });

  test("undoing keeps the files that the update has declared as its settings, or has moved", async () => {
    const [own, other, moved] = ["own", "other", "moved"].map((name) => `${NETWORK_FILES}/${name}.conf`);
    await gateway.sh(`echo mine | tee ${SETTING} ${own} ${other}`);
    await gateway.publish("added", "1", { tree: `conffile ${other} packaged` });
    await gateway.publish("wifi", "2", {
      field: "Depends: added",
      tree: `conffile ${own} packaged; conffile ${moved} packaged; conffile ${NETWORK_FILES}/new.conf faulty
        script postinst 'mv ${SETTING} ${moved}'`,
    });
    await gateway.night();
    assert.equal([await gateway.versionOf("wifi"), await gateway.versionOf("added")], ["1", null]);
    assert.is(
      await gateway.sh(`cd ${NETWORK_FILES}; grep . *.conf`),
      "other.conf:mine\nown.conf:mine\nwifi.conf:mine\n",
    );
  });
}

function declareSettings(gateway: SystemWorld): void {
  const prepare = `cd ${NETWORK_FILES}; mkdir gone folder-to-link; ln -s /root link-to-folder; ln -s a link
    echo old | tee changed deleted mode owner both gone/file folder-to-link/file 'two words'; chmod 600 deleted`;
  /** A package's script changes files of every kind, and its removal undoes none of that. */
  const changing = (more = "") => ({
    tree: `${SOUND.tree}; script postinst 'cd ${NETWORK_FILES}; [ ! -e added ] || exit 0
      echo faulty >changed; echo new | tee added both "two words"; rm -r deleted gone folder-to-link link-to-folder
      chmod 4711 mode; chown 1:1 owner; ln -sf b link; ln -s /root folder-to-link; mkdir -p link-to-folder new/inner
      echo new >link-to-folder/file; useradd --system added; dpkg-statoverride --add added added 755 /usr/bin/added
      ${more}'`,
  });

  test("undoing restores /etc exactly, and the copy is secret for as long as it exists", async () => {
    await gateway.sh(prepare);
    const before = await gateway.sh(ETC);
    await gateway.publish("wifi", "2", changing());
    assert.is(await gateway.run(), "restart", gateway.output);
    assert.is(
      await gateway.sh(`stat --format=%a:%U ${TRIAL}; ls ${TRIAL}/settings/etc | grep -x shadow`),
      "700:root\nshadow\n",
    );

    await gateway.boot();
    assert.equal(await gateway.night(), ["restart", "done"], gateway.output);
    await assertRestored(gateway);
    assert.equal(differences(before, await gateway.sh(ETC)), []);
    assert.is(await gateway.sh("dpkg --configure --pending; find /var/lib/edso-update -name shadow"), "");
  });

  for (const [when, more, ending] of [
    ["during the trial", "", "restart"],
    ["after a power cut in the installation", POWER_CUT, "power cut"],
  ] as const)
    test(`undoing keeps what the household has changed ${when}, also in a file that the update has changed`, async () => {
      await gateway.sh(prepare);
      await gateway.publish("wifi", "2", changing(more));
      assert.is(await gateway.run(), ending, gateway.output);
      await gateway.boot();
      await gateway.sh(
        `cd ${NETWORK_FILES}; echo mine | tee both own new/inner/own link-to-folder/own; chmod 600 own`,
      );

      await gateway.night();
      await assertRestored(gateway);
      assert.is(
        await gateway.sh(
          `cd ${NETWORK_FILES}; cat changed; grep -r mine | sort; stat -c %a own; ls link-to-folder`,
        ),
        "old\nboth:mine\nlink-to-folder/own:mine\nnew/inner/own:mine\nown:mine\n600\nown\n",
      );
      assert.not(gateway.world.system.has("/root/own"), "nothing is written through the earlier link");
    });

  test("the web UI can change nothing that would be undone, and can again as soon as dpkg has ended", async () => {
    // The Wi-Fi service runs as its unit starts it. Only its Node.js program is replaced, by one that changes /etc.
    const source = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
    const startOf = (unit: string) => /^ExecStart=(.*)$/m.exec(source(`systemd/${unit}`))?.[1];
    const node = "/usr/lib/edso/bin/node";
    await gateway.world.put(
      "/root/requests",
      `mkdir -p /run/edso-wifi
      sed 's|${node}|sh /root/change|' /root/pi-wifi >/root/wifi
      echo join | ${startOf("edso-wifi-request@.service")?.replace(/^\S+/, "sh /root/wifi")} >>/root/answers`,
    );
    await gateway.world.put("/root/change", `echo mine >${NETWORK_FILES}/$(basename $1 .js); echo changed`);
    await gateway.world.put("/root/pi-wifi", source("deploy/deb/files/libexec/pi-wifi"));
    const requests = "script postinst 'sh /root/requests'; script prerm 'sh /root/requests'";
    await gateway.publish("wifi", "2", { tree: `${FAULTY.tree}; ${requests}` });
    assert.is(await gateway.run(), "restart", gateway.output);

    // The trial waits for the network, and the household tries again meanwhile.
    await gateway.boot();
    await gateway.sh("echo 'rm /root/on-sleep; sh /root/requests' >/root/on-sleep");
    await gateway.night();

    await assertRestored(gateway);
    assert.is(await gateway.sh("uniq /root/answers"), "busy\nchanged\nbusy\n");
    assert.is(await gateway.sh(`cd ${NETWORK_FILES}; cat wifi`), "mine\n");
  });

  test("power cuts while /etc is saved and restored lose nothing, not even a change between two of them", async () => {
    // The power fails once in saving, and once in each step of undoing.
    const cutAtSync = `#!/bin/sh
      grep -qa system-settings /proc/$PPID/cmdline || exit 0
      mark=/root/cut-$(tr '\\0' '\\n' </proc/$PPID/cmdline | sed -n 3p)-$(cat ${TRIAL}/step 2>/dev/null)
      case $mark in *-save-* | *-undoing) [ -e "$mark" ] || { touch "$mark"; kill -KILL 0; } ;; esac`;
    await gateway.sh(`${prepare}; echo mine >own`);
    const before = await gateway.sh(`${ETC}; rm ${NETWORK_FILES}/own`);
    await gateway.publish("wifi", "2", changing());
    await gateway.sh('printf %s "$1" >/usr/local/bin/sync', cutAtSync);

    const endings = [];
    while (endings.at(-1) !== "done" && endings.length < 8) {
      endings.push(await gateway.run());
      await gateway.boot();
      if (endings.length === 4) await gateway.sh(`echo mine >${NETWORK_FILES}/own`);
    }
    await gateway.sh("echo '#!/bin/sh' >/usr/local/bin/sync");

    assert.equal(endings, ["power cut", "restart", "power cut", "power cut", "power cut", "restart", "done"]);
    await assertRestored(gateway);
    assert.equal(differences(before, await gateway.sh(ETC)), []);
  });

  test("an update that release 0.5.0 began is undone", async () => {
    // These are that release's commands, and it saved nothing else of /etc.
    await gateway.sh(`echo mine >${NETWORK_FILES}/own.conf
      conffiles() { dpkg-query --show --showformat='\${Conffiles}\\n' "$@" | awk 'NF > 0 { print $1 }'; }
      { conffiles && find /etc ! -type d; } >/root/conffiles
      conffiles wifi | sed 's/^/./' | tar --create --file=/root/conffiles.tar --directory=/ --files-from=-`);
    const before = await gateway.sh(ETC);
    await gateway.publish("wifi", "2", {
      tree: `${FAULTY.tree}; conffile ${NETWORK_FILES}/new.conf faulty; conffile ${NETWORK_FILES}/own.conf packaged`,
    });
    assert.is(await gateway.run(), "restart");
    await gateway.sh(`cd ${TRIAL}; rm -r settings* *.list changed not-purged; mv /root/conffiles* .`);

    await gateway.boot();
    assert.equal(await gateway.night(), ["restart", "done"], gateway.output);
    assert.is(await gateway.versionOf("wifi"), "1");
    const changed = differences(before, await gateway.sh(ETC));
    assert.equal(
      changed.filter((line) => !line.includes(".dpkg-dist")),
      [],
    );
  });
}

/** Returns the lines that only one of two texts has. */
function differences(one: string, other: string): readonly string[] {
  return [...new Set(one.split("\n")).symmetricDifference(new Set(other.split("\n")))];
}

function declareStuckPackage(gateway: SystemWorld): void {
  test("a package that cannot be removed stops neither the rest of the undoing nor later updates", async () => {
    await gateway.install("linux-image-1", "1", kernel("1"));
    await gateway.publish("linux-image-3", "1", kernel("3"));
    await gateway.publish("stuck", "1", { tree: "script prerm '[ -e /root/unstuck ]'" });
    await gateway.publish("wifi", "2", { field: "Depends: linux-image-3, stuck", ...FAULTY });
    await gateway.sh("dpkg --purge linux-image-2");
    assert.equal(await gateway.night(), ["restart", "failure"], gateway.output);
    assert.is(await gateway.world.read("/root/kernel8.img"), "1\n");

    assert.equal([await gateway.run(), ...(await gateway.night())], ["failure", "restart", "done"]);
    await assertRestored(gateway);
    assert.match(await undoneText(gateway), "could not be restored: stuck");

    await gateway.sh("touch /root/unstuck");
    await gateway.publish("wifi", "3", SOUND);
    await gateway.night();
    assert.is(await gateway.versionOf("wifi"), "3", gateway.output);
  });
}

function declarePowerCuts(gateway: SystemWorld): void {
  const cutIn = (name: string, action: string) =>
    `${FAULTY.tree}; script ${name} '[ "$1" != ${action} ] || { ${POWER_CUT}; }'`;
  const repeatedCut = "echo >>/root/waits; [ $(($(wc -l </root/waits) % 20)) != 0 ] || kill -KILL 0";

  for (const [step, tree, onSleep] of [
    ["while it is unpacked", cutIn("preinst", "upgrade"), ""],
    ["while it is configured", cutIn("postinst", "configure"), ""],
    ["while the gateway waits for the network", FAULTY.tree, `[ -e /srv/online ] || { ${POWER_CUT}; }`],
    ["every ten minutes without a network", FAULTY.tree, `[ -e /srv/online ] || { ${repeatedCut}; }`],
    ["while it is being undone", cutIn("postrm", "upgrade"), ""],
  ] as const)
    test(`an update that ends the network is undone after a power cut ${step}`, async () => {
      await gateway.world.put("/root/on-sleep", onSleep);
      await gateway.publish("wifi", "2", { tree });
      const endings = await gateway.night();
      assert.ok(endings.includes("power cut") && endings.at(-1) === "done", `${endings}\n${gateway.output}`);
      await assertRestored(gateway);
      assert.match(await undoneText(gateway), "skips these versions");
    });
}

function declareRouters(gateway: SystemWorld): void {
  const switchRouterOff = async () => {
    await gateway.publish("wifi", "2", SOUND);
    assert.is(await gateway.run(), "restart");
    await gateway.sh("touch /root/router-off");
    await gateway.boot();
  };

  test("a router that restarts during the trial does not undo the update", async () => {
    await switchRouterOff();
    const backAt = Number(await gateway.world.read("/root/seconds")) + 600;
    const comesBack = `[ $(cat /root/seconds) -lt ${backAt} ] || { rm -f /root/router-off; connect; }`;
    await gateway.world.put("/root/on-sleep", comesBack);
    assert.equal([await gateway.run(), await gateway.versionOf("wifi")], ["done", "2"]);
  });

  test("an update is tried again the next night if undoing it did not help", async () => {
    await switchRouterOff();
    assert.equal(await gateway.night(), ["restart", "failure"], gateway.output);
    assert.match(await undoneText(gateway), /undoing it did not help.*check the router/);

    await gateway.sh("rm /root/router-off; connect; : >/root/sleeps");
    await gateway.world.put("/root/on-sleep", 'echo "$1" >>/root/sleeps');
    await gateway.night();
    assert.match(await gateway.world.read("/root/sleeps"), /^\d+\n14400\n/, "it leaves out the first turn");
    assert.equal([await gateway.versionOf("wifi"), await undoneText(gateway)], ["2", ""]);
  });

  test("an update that was undone while the router happened to be off is tried again after a week", async () => {
    await switchRouterOff();
    assert.is(await gateway.run(), "restart");
    await gateway.sh("rm /root/router-off");
    await gateway.boot();
    assert.equal(await gateway.night(), ["done"]);

    await gateway.passDays(8);
    await gateway.night();
    assert.equal([await gateway.versionOf("wifi"), await undoneText(gateway)], ["2", ""]);
  });
}

function declareServers(gateway: SystemWorld): void {
  const list = "/etc/apt/sources.list.d/down.list";

  for (const [name, contents, version] of [
    ["keeps a sound update", SOUND, "2"],
    ["undoes a faulty update, and skips it", FAULTY, "1"],
  ] as const)
    test(`a trial during which one of apt's servers is down ${name}`, async () => {
      await gateway.publish("wifi", "2", contents);
      assert.is(await gateway.run(), "restart");
      await gateway.sh(
        `echo 'deb [trusted=yes] copy:/srv/down ./' >${list}; echo 'Suite: a' >/srv/packages/Release`,
      );
      await gateway.boot();
      await gateway.night();
      await gateway.sh(`rm -f ${list} /var/lib/apt/lists/*Release`);

      assert.is(await gateway.versionOf("wifi"), version, gateway.output);
      assert.match(await undoneText(gateway), contents === SOUND ? /^$/ : /skips these versions/);
    });
}

function declareNeighbours(first: SystemWorld, second: SystemWorld): void {
  const offerFaulty = async () => {
    await reset(second);
    for (const gateway of [first, second]) await gateway.publish("wifi", "2", FAULTY);
  };
  const showFirst = () =>
    second.world.setNeighbour(first.world.system.has("/srv/online") ? "connected" : "away");

  test("the second gateway installs nothing while the first is offline, nor after it has undone the update", async () => {
    await offerFaulty();
    assert.is(await first.run(), "restart");
    await first.boot();
    await showFirst();
    assert.equal(await second.night(), ["done"]);
    assert.match(second.output, "postponed, because zoe");

    await first.night();
    await showFirst();
    assert.equal(await second.night(), ["done"]);
    assert.match(second.output, "zoe was offline for long enough to have undone an update");
    await assertRestored(second);
  });

  test("the second gateway notices a trial that has failed before its own turn", async () => {
    await offerFaulty();
    for (const state of ["away", "connected"] as const) {
      await second.world.setNeighbour(state);
      await second.sh(`cp ${STATUS_FILE} /root/${state}`);
    }

    // The first wait is that for the night. The neighbour is then offline for four of the six looks before the turn.
    await second.sh("echo 1800 >/root/turn; : >/root/sleeps");
    const onSleep = `echo >>/root/sleeps
      case $(wc -l </root/sleeps) in 1) cp /root/away ${STATUS_FILE} ;; 6) cp /root/connected ${STATUS_FILE} ;; esac`;
    await second.world.put("/root/on-sleep", onSleep);
    assert.equal(await second.night(), ["done"]);
    assert.match(second.output, "zoe was offline for long enough");
  });

  test("a neighbour that stays offline delays an update by only a week", async () => {
    await reset(second);
    await second.publish("wifi", "2", SOUND);
    await second.world.setNeighbour("away");
    assert.equal(await second.night(), ["done"]);
    await second.passDays(7);
    assert.equal(await second.night(), ["restart", "done"], second.output);
  });
}

async function reset(gateway: SystemWorld): Promise<void> {
  await gateway.sh(`rm -rf /var/lib/edso-update/* /root/was-cut /root/on-sleep /root/router-off /srv/packages/*
    dpkg --purge wifi; rm -rf ${NETWORK_FILES}; apt-get clean; echo 0 >/root/turn`);
  await gateway.install("wifi", "1", { tree: `${SOUND.tree}; script postinst connect` });
  await gateway.boot();
}

async function assertRestored(gateway: SystemWorld): Promise<void> {
  assert.is(await gateway.versionOf("wifi"), "1", gateway.output);
  assert.is(await gateway.sh("cat /usr/bin/wifi-*; dpkg --verify wifi; dpkg --audit wifi"), "1\n");
  assert.ok(gateway.world.system.has("/srv/online"));
}

/** Returns what the agent reads about an update that was undone. */
async function undoneText({ world }: SystemWorld): Promise<string> {
  const undone = await updateReport(world.system.path("/run/edso-update")).systemUndone();
  return undone === null ? "" : `${undone.what} ${undone.why} ${undone.next}`;
}
