/** Checks edso's units with the image's own systemd. */
import * as assert from "uvu/assert";
import type { Home } from "./home.ts";
import type { Notes } from "./notes.ts";

/** The highest exposure allowed for the agent, on systemd's scale from 0 to 10. */
const MOST_EXPOSURE = 1.5;
const SERVICES = [
  "edso",
  "edso-page",
  "edso-firstboot",
  "edso-status",
  "edso-return",
  "edso-update",
  "edso-host-keys",
  "edso-grow-data",
  "edso-compile",
];

/** Checks the units of a running home, and records the results in `notes`. */
export async function checkUnits({ shell }: Home, notes: Notes): Promise<void> {
  notes.figure("systemd", (await shell.run("systemctl show -P Version")).trim());
  await notes.test("no unit has failed", async () => {
    const failed = await shell.run("systemctl --failed --no-legend --plain");
    assert.is(failed, "", failed);
  });
  await notes.test("the board's watchdog is active, and the data partition fills the SD card", async () => {
    assert.is(await shell.run("cat /sys/class/watchdog/watchdog0/state"), "active\n");
    assert.ok(Number(await shell.run("df --output=size -BG /data | tr -dc 0-9")) > 1);
  });
  await notes.test("systemd finds no fault in edso's units", async () => {
    const told = await shell.run("sudo systemd-analyze verify --man=no /usr/lib/systemd/system/edso*.* 2>&1");
    assert.is(told, "", told);
  });
  await notes.test(`the agent's exposure is ${MOST_EXPOSURE} at most`, async () => {
    const told = await shell.run(`sudo systemd-analyze security --no-pager ${SERVICES.join(" ")}`);
    const found = [...told.matchAll(/exposure level for (\S+): ([\d.]+)/g)];
    for (const [, unit, exposure = ""] of found) notes.figure(`exposure of ${unit}`, exposure);
    assert.ok(Number(found.find(([, unit]) => unit === "edso.service")?.[2]) <= MOST_EXPOSURE);
  });
}
