/** Tests that the agent recovers when its adapter or the adapter's driver disappears, or its own event loop stalls. */
import * as assert from "uvu/assert";
import { firstEvent, nextReading, secondsOf } from "../events.ts";
import type { Home } from "../home.ts";
import type { Lab } from "../lab.ts";
import { settledHome } from "../settledCard.ts";
import { runs } from "../streetByFiles.ts";

const BACK_LIMIT_MS = 300_000;
/** systemd's watchdog restarts the agent after a minute of silence. */
const WATCHDOG_LIMIT_MS = 420_000;
/** Keeps the adapter's driver from loading automatically. */
const WITHOUT_DRIVER = "modprobe.blacklist=ftdi_sio";

/** Runs the scenario. */
export async function hotplug(lab: Lab): Promise<void> {
  const { notes } = lab;
  const home = await settledHome(lab, "hotplug");
  try {
    await home.start();
    await home.opens();
    await nextReading(home, 0);
    await notes.test("an adapter that was unplugged is found again automatically", () => replug(home, lab));
    await notes.test("an agent whose event loop hangs is started again", () => hang(home, lab));
    await home.shutDown();
    await notes.test("an adapter whose driver comes after the agent is read", () => lateDriver(home, lab));
  } finally {
    await home.end();
  }
}

async function replug(home: Home, { notes }: Lab): Promise<void> {
  await home.guest.unplugAdapter();
  await firstEvent(home, "line.port-gone", BACK_LIMIT_MS);
  await home.guest.plugAdapter();
  const pluggedS = Date.now() / 1000;
  const back = await firstEvent(home, "line.port-back", BACK_LIMIT_MS);
  notes.figure("adapter plugged in to port open again, s", secondsOf(back) - pluggedS);
  await nextReading(home, pluggedS);
}

async function hang(home: Home, { notes }: Lab): Promise<void> {
  const { shell } = home;
  const before = (await shell.run("systemctl show -P MainPID edso")).trim();
  await shell.run(`sudo kill -STOP ${before}`);
  const hungS = Date.now() / 1000;
  const other = `pid=$(systemctl show -P MainPID edso); test "$pid" != ${before} && test "$pid" != 0 && systemctl is-active -q edso`;
  await shell.until("systemd has started another agent", other, WATCHDOG_LIMIT_MS);
  notes.figure("event loop hung to READY again, s", Date.now() / 1000 - hungS);
  assert.match(await shell.run("sudo journalctl -b -u edso -o cat --no-pager -g watchdog -n 1"), /watchdog/i);
  await nextReading(home, hungS);
}

async function lateDriver(home: Home, { notes }: Lab): Promise<void> {
  await home.start({ append: WITHOUT_DRIVER });
  await home.opens();
  await runs(home);
  assert.equal((await home.shell.try("test -e /dev/ttyUSB0")).code, 1, "the driver was there from the start");
  await home.shell.run("sudo modprobe ftdi_sio");
  const loadedS = Date.now() / 1000;
  notes.figure(
    "driver loaded to first reading in the ledger, s",
    (await nextReading(home, loadedS)) - loadedS,
  );
}
