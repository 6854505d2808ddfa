/** Checks what the package has done to the guest's system. These commands are not part of the guide's route. */
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { runTool } from "../../../deploy/runTool.ts";
import { createArchiveKey, publish, withServedFolder } from "../../support/deploy/aptServer.ts";
import { guideBlock } from "../../support/guides/guideCommands.ts";
import { readPartitions } from "../emulated/card.ts";
import { HOST_ADDRESS } from "../emulated/network.ts";
import { UPDATE_URL } from "./laptop.ts";
import { type Scene, settles } from "./route.ts";

/** The folder of the run's directory that has the package of a later version. */
export const REPOSITORY = "repository";
export const LATER_VERSION = "99.0.0";
const LIMIT_MS = 1_200_000;
const ALTERNATIVES = "docs/reference/installation.md";

/** Logs in with Imager's user and key, and checks Imager's other settings and the timers of the updates. */
export async function keepsSettings({ home }: Scene): Promise<void> {
  await home.opens();
  assert.is(await home.shell.run("hostname && timedatectl show -P Timezone"), "oak-1\nEurope/Vienna\n");
  assert.is(await home.shell.run("sudo cat /etc/edso/update.conf"), `EDSO_UPDATE_URL=${UPDATE_URL}\n`);
  assert.is(
    await home.shell.run("systemctl is-active edso-update.timer edso-system-update.timer"),
    "active\nactive\n",
  );
}

/** Checks that timesyncd uses the server from DHCP, and that the agent saw the clock being set in this boot. */
export async function usesRoutersTime({ home: { shell } }: Scene): Promise<void> {
  assert.is(await shell.run("timedatectl show-timesync -P ServerName"), `${HOST_ADDRESS}\n`);
  assert.match(await shell.run("timedatectl show-timesync -P SystemNTPServers"), /^\S+ .*pool\.ntp\.org/);
  await shell.run('sudo grep -qF "$(cat /proc/sys/kernel/random/boot_id)" /var/lib/edso/clock-set');
}

/** Checks the settings only, because the emulator's command line lengthens the watchdog's timeout. */
export async function restartsWhenHung({ home: { shell } }: Scene): Promise<void> {
  assert.match(
    await shell.run("systemd-analyze cat-config systemd/system.conf"),
    /^RuntimeWatchdogSec=15s$/m,
  );
  assert.is(await shell.run("cat /proc/sys/kernel/panic"), "10\n");
}

/** Enables the guide's HAT on the FAT partition and disables it again. The card is read from outside the guest. */
export async function togglesHat({ home }: Scene): Promise<void> {
  const texts = async () => [
    String(await home.parts.card.read("config.txt")),
    String(await home.parts.card.read("cmdline.txt")),
  ];
  const before = await texts();
  // This HAT also changes cmdline.txt.
  const enable = guideBlock("docs/guides/meters.md", "board enable").replace(
    "2-ch-rs485-hat",
    "rs485-can-hat",
  );
  await home.shell.run(enable);
  const [config = "", cmdline = ""] = await texts();
  assert.match(config, "dtoverlay=disable-bt");
  assert.not.match(cmdline, "serial0");
  await home.shell.run(enable.replace("enable", "disable"));
  assert.equal(await texts(), before);
}

/** Upgrades the running gateway from a signed repository with the manual's commands, until it settles again. */
export async function upgrades(scene: Scene): Promise<void> {
  const { shell } = scene.home;
  const folder = join(scene.directory, REPOSITORY);
  const key = join(scene.directory, "archive.asc");
  await createArchiveKey(key);
  await publish(folder, key);
  await shell.send(readFileSync(join(folder, "edso-archive-keyring.gpg")), "cat >edso-archive-keyring.gpg");
  await withServedFolder(folder, HOST_ADDRESS, async (url) => {
    await shell.run(`set -e\n${guideBlock(ALTERNATIVES, "Signed-By").replace(/https:\S+/, url)}`);
    await shell.run(
      `set -e\nyes | { ${guideBlock("docs/guides/maintenance.md", "--only-upgrade")}; }`,
      LIMIT_MS,
    );
  });
  assert.is(await shell.run("dpkg-query --show edso"), `edso\t${LATER_VERSION}\n`);
  await shell.run("systemctl is-active edso-page.socket && systemctl is-active edso");
  await settles(scene);
}

/** Purges the package while a one-shot unit runs, and checks that nothing of it is left in /etc or in systemd. */
export async function purges({ home: { shell } }: Scene): Promise<void> {
  await shell.run(`set -e
printf '[Service]\\nExecStartPre=/bin/sleep infinity\\nTimeoutStartSec=infinity\\n' >slow.conf
sudo install -D -m 644 slow.conf /run/systemd/system/edso-status.service.d/slow.conf
sudo systemctl daemon-reload
sudo systemctl restart --no-block edso-status.service
until [ "$(systemctl show --value -p SubState edso-status.service)" = start-pre ]; do sleep 1; done`);
  await shell.run("sudo apt-get purge --yes edso", LIMIT_MS);
  assert.is(
    await shell.run(
      "sudo find /etc /var/lib/edso* -name '*edso*' -not -path '/etc/apt/*' 2>/dev/null || true",
    ),
    "",
  );
  assert.is(await shell.run("systemctl list-units --plain --no-legend 'edso*'"), "");
}

/** Cuts the power, and reads the agent's log from the card. */
export async function keepsJournal({ home, directory }: Scene): Promise<void> {
  await home.cut();
  const { path } = home.parts.card;
  const partition = `${path}?offset=${(await readPartitions(path))[1]?.startBytes}`;
  // e2fsck replays the journal, and then fails because it reopens the file without the offset.
  await runTool("sh", ["-c", 'e2fsck -p -E journal_only "$1" || true', "sh", partition]);
  const copy = join(directory, "after-cut");
  mkdirSync(copy);
  await runTool("debugfs", ["-R", `rdump /var/log/journal ${copy}`, partition]);
  const log = await runTool("journalctl", [
    "--directory",
    join(copy, "journal"),
    "--unit=edso",
    "--output=cat",
  ]);
  assert.match(log, '"event":"agent.');
}
