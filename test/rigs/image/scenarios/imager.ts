/**
 * Boots a card on which Raspberry Pi Imager has left its settings and its kernel arguments. In the same boot, it
 * checks the time servers, `edso selftest` and what status.txt says about the network.
 */
import * as assert from "uvu/assert";
import { IMAGER_ARGUMENTS, IMAGER_FILES, IMAGER_SECRETS } from "../../../support/deploy/imagerSettings.ts";
import type { Home } from "../home.ts";
import { type Lab, newHome } from "../lab.ts";
import { DHCP_TIME_SERVER } from "../network.ts";
import { checkNetworkFaults, statusSays } from "../networkFaults.ts";
import { checkSelftest } from "../selftest.ts";
import { foundByFiles, runs } from "../streetByFiles.ts";

/** Nothing answers at this address, which is in the rig's own network. */
const NAMED_TIME_SERVER = "10.83.0.3";
const LIMIT_MS = 300_000;

/** Runs the scenario. */
export async function imager(lab: Lab): Promise<void> {
  const { notes, directory } = lab;
  const home = await newHome(lab, "imager");
  const { card } = home.parts;
  const settings = `ntp = "${NAMED_TIME_SERVER}"\nrtc = "ds3231"\n${await card.read("edso.toml")}`;
  await card.write("edso.toml", `${settings}\n[line]\nboard = "2-ch-rs485-hat"\n`);
  for (const [name, text] of Object.entries(IMAGER_FILES)) await card.write(name, text);
  try {
    await notes.test("before the first boot, the card has Imager's secrets and a status.txt", async () => {
      assert.equal(await card.bootPartitionHas(IMAGER_SECRETS), IMAGER_SECRETS);
      assert.match(`${await card.read("status.txt")}`, /^This card has not started a gateway yet\.\r\n/);
    });
    await home.start({ append: IMAGER_ARGUMENTS });
    await home.opens();
    await checkBoot(home, lab);
    await checkTime(home, lab);
    await foundByFiles(home, directory);
    await runs(home);
    await checkSelftest(home, notes);
    await home.shell.run("sudo systemctl stop edso");
    await checkNetworkFaults(home, notes);
    await notes.test("no unit has failed", async () => {
      assert.is(await home.shell.run("systemctl --failed --no-legend --plain"), "");
    });
  } finally {
    await home.end();
  }
}

async function checkBoot({ shell, parts }: Home, { notes }: Lab): Promise<void> {
  await notes.test("the gateway boots normally with Imager's kernel arguments", async () => {
    assert.match(await shell.run("cat /proc/cmdline"), IMAGER_ARGUMENTS);
    await shell.until("the boot has finished", "systemctl is-active --quiet multi-user.target", LIMIT_MS);
    assert.is(await shell.run("cat /etc/hostname"), "imager\n");
  });
  await notes.test("status.txt reports Imager's settings, the HAT, the RTC and the evaluation", async () => {
    // On a busy host, the emulator can exceed the time limit that is meant for a real board.
    if ((await shell.run("systemctl show -P Result edso-firstboot")) === "timeout\n") {
      notes.say("edso-firstboot ran out of time, and is run again");
      await shell.run(
        "sudo systemctl restart edso-firstboot && sudo systemctl restart edso-status",
        2 * LIMIT_MS,
      );
    }
    const status = await statusSays(shell, "Address *10");
    notes.say(`status.txt:\n${status}`);
    assert.match(status, /^3 problems need your attention/);
    for (const text of [
      "Raspberry Pi Imager were not applied",
      '"2-ch-rs485-hat" cannot be used',
      "evaluation only",
    ])
      assert.match(status, text);
    assert.match(status, "the real-time clock was not enabled");
  });
  await notes.test("no block of the boot partition has Imager's secrets any more", async () => {
    await shell.run("sync");
    assert.equal(await parts.card.bootPartitionHas(IMAGER_SECRETS), []);
  });
  await notes.test("an SSH login says that the image is for evaluation", async () => {
    assert.match(await shell.greeting(), "for evaluation only");
  });
}

async function checkTime({ shell }: Home, { notes }: Lab): Promise<void> {
  await notes.test("chrony has the time servers from DHCP and from edso.toml", async () => {
    for (const server of [DHCP_TIME_SERVER, NAMED_TIME_SERVER])
      await shell.until(`chrony asks ${server}`, `chronyc -n -c sources | grep -F ,${server},`, LIMIT_MS);
  });
  const security = await shell.run("sudo systemd-analyze security --no-pager edso-dhcp-time edso-status");
  for (const [, unit, exposure = ""] of security.matchAll(/exposure level for (\S+): ([\d.]+)/g))
    notes.figure(`exposure of ${unit}`, exposure);
}
