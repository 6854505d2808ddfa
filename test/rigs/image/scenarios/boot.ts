/** Tests the time from power-on to the first signed reading, and who can log in. */

import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import * as assert from "uvu/assert";
import { activeSince, nextReading } from "../events.ts";
import type { Home } from "../home.ts";
import { type Lab, newHome } from "../lab.ts";
import { ownerOnCard } from "../ownerOnCard.ts";
import { openPorts, portsTold } from "../portScan.ts";
import { keepSettled } from "../settledCard.ts";
import { foundByFiles, runs } from "../streetByFiles.ts";
import { checkUnits } from "../units.ts";

const run = promisify(execFile);
const LOGIN_LIMIT_MS = 600_000;
const SECURITY = join(import.meta.dirname, "../../../../SECURITY.md");

/** Runs the scenario. */
export async function boot(lab: Lab): Promise<void> {
  const home = await newHome(lab, "boot");
  try {
    await firstStart(home, lab);
    await home.shutDown();
    await keepSettled(home, lab.directory);
    await laterStart(home, lab);
    await checkUnits(home, lab.notes);
    await whoGetsIn(home, lab);
    await ownerOnCard(home, lab);
  } finally {
    await home.end();
  }
}

/** At the first start, the gateway creates its keys and reads edso.toml. The household then founds a street of one. */
async function firstStart(home: Home, { notes, directory }: Lab): Promise<void> {
  const startedS = Date.now() / 1000;
  await home.start();
  await notes.test("a new card lets the installer's key in", () => home.opens());
  notes.figure("first start: SSH login by key, s", Date.now() / 1000 - startedS);
  await notes.test("status.txt says what was applied", async () => {
    const status = await home.shell.until("status.txt", "sudo cat /boot/firmware/status.txt", 120_000);
    notes.say(status.replaceAll("\r\n", "\n").split("\n")[0] ?? "");
    assert.match(status, /boot/);
  });
  await notes.test("a genesis starts the agent", async () => {
    await foundByFiles(home, directory);
    await runs(home);
  });
  await notes.test("the first reading over /dev/ttyUSB0 is in the ledger", async () => {
    notes.figure(
      "first start: first signed reading in the ledger, s",
      (await nextReading(home, 0)) - startedS,
    );
  });
}

/** Starts a gateway that already has a street, and measures the times that a household sees after a power cut. */
async function laterStart(home: Home, { notes }: Lab): Promise<void> {
  const startedS = Date.now() / 1000;
  const guest = await home.start();
  await notes.test("the agent starts automatically after a reboot", async () => {
    notes.figure("login prompts, s", await guest.console.says(/ login: /, LOGIN_LIMIT_MS));
    await home.opens();
    notes.figure("SSH login by key, s", Date.now() / 1000 - startedS);
    await runs(home);
    notes.figure("edso READY, s", (await activeSince(home, "edso")) - startedS);
    notes.figure("first signed reading in the ledger, s", (await nextReading(home, 0)) - startedS);
  });
}

async function whoGetsIn(home: Home, { notes }: Lab): Promise<void> {
  await notes.test("nobody logs in with a password", async () => {
    for (const user of ["installer", "root", "edso"])
      assert.equal(await methodsFor(user, home.address), "publickey");
  });
  await notes.test("the open ports are those of SECURITY.md", async () => {
    const page = await readFile(SECURITY, "utf8");
    const open = await openPorts(home.address);
    notes.figure("open TCP ports", open.join(" "));
    assert.equal(open, portsTold(page, "TCP"));
    // A scan cannot detect UDP ports, so the test reads which ones the firewall accepts from any source port.
    const rules = await home.shell.run("sudo nft list ruleset");
    const udp = [...rules.matchAll(/^\s*udp dport (.+) accept/gm)].flatMap(
      ([, ports]) => ports?.match(/\d+/g) ?? [],
    );
    notes.figure("open UDP ports", udp.join(" "));
    assert.equal(udp.map(Number), portsTold(page, "UDP"));
  });
}

/**
 * Returns the authentication methods that the server offers to a client without credentials.
 *
 * @source RFC 4252, section 5.1
 */
async function methodsFor(user: string, address: string): Promise<string> {
  const options = [
    "-F",
    "/dev/null",
    "-o",
    "PreferredAuthentications=none",
    "-o",
    "StrictHostKeyChecking=no",
  ];
  const asked = [...options, "-o", "UserKnownHostsFile=/dev/null", `${user}@${address}`, "true"];
  const told = await run("ssh", asked).then(
    () => "nothing is asked",
    ({ stderr }: { stderr: string }) => stderr,
  );
  return /Permission denied \(([^)]*)\)/.exec(told)?.[1] ?? told;
}
