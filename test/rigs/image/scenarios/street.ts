/**
 * Two guests and two host processes form a street with only their setup codes. They keep settling through an update and
 * the replacement of an SD card.
 */
import { readFile } from "node:fs/promises";
import { setTimeout as pause } from "node:timers/promises";
import * as assert from "uvu/assert";
import type { Home } from "../home.ts";
import { HostHome } from "../hostHome.ts";
import { type Lab, newHome } from "../lab.ts";
import { gapsOf, heldIn } from "../ledgerReadings.ts";
import { replaceCard } from "../replacement.ts";
import { NEWER_VERSION, signedUpdate, trustRig, UPDATE_LIMIT_MS } from "../signedUpdate.ts";

const STREET = "rig-street";
/** This is short so that blocks come soon, but long enough for an emulated board to vote in time. */
const INTERVAL_SECONDS = 30;
const ASK_EVERY_MS = 10_000;
const HOUSEHOLD_LIMIT_MS = 600_000;
const GENESIS_LIMIT_MS = 300_000;
const BLOCKS_LIMIT_MS = 900_000;
const PASSPHRASE = "seven quiet lanterns over water";

type Street = {
  readonly founder: Home;
  readonly guests: readonly Home[];
  readonly hosts: readonly HostHome[];
};

/** Runs the scenario. */
export async function street(lab: Lab): Promise<void> {
  const guests = [await newHome(lab, "guest1", 0), await newHome(lab, "guest2", 1)] as const;
  const hosts: HostHome[] = [];
  try {
    for (const guest of guests) await guest.start();
    for (const number of [0, 1]) hosts.push(await HostHome.setUp(`host${number + 1}`, number, lab.directory));
    for (const guest of guests) {
      await guest.opens();
      await guest.shell.until(
        "the household is made",
        "sudo test -s /var/lib/edso/enrolment.cbor",
        HOUSEHOLD_LIMIT_MS,
      );
    }
    const whole = { founder: guests[0], guests, hosts };
    const begunS = Date.now() / 1000;
    if ((await lab.notes.test("three codes and one command make the street", () => found(whole))) === null)
      return;
    const settled = await lab.notes.test("the four commit blocks with a reading of each", () =>
      settles(whole, 2),
    );
    lab.notes.figure("first code to second common block, s", Date.now() / 1000 - begunS);
    if (settled === null) return;
    await updateDso(whole, lab);
    await lab.notes.test("a new SD card with the backup of a failed one abstains, and then votes", () =>
      replaceCard(guests[1], lab),
    );
  } finally {
    for (const home of [...guests, ...hosts]) await home.end();
  }
}

/**
 * Founds the street and returns true. The founder discovers the names by mDNS, and the rig reads the code at each
 * gateway.
 */
async function found({ founder, guests, hosts }: Street): Promise<true> {
  const others = [...guests.filter((guest) => guest !== founder), ...hosts];
  for (const other of others) {
    const { name, code } = JSON.parse(await commandOf(other)("street", "code", "--json"));
    const seen = `sudo -u edso edso street find --json | grep -q '"name":"${name}"'`;
    await founder.shell.until(`${name} is found`, seen, GENESIS_LIMIT_MS);
    await founder.edso(`street confirm ${name} ${code} --street ${STREET}`);
  }
  const terms = `--street ${STREET} --mode grid-tied --interval-seconds ${INTERVAL_SECONDS}`;
  const key = "--admin-key /var/lib/edso/grid-admin.sealed";
  await founder.shell.run(
    `echo '${PASSPHRASE}' | sudo -u edso edso street create ${terms} ${key}`,
    GENESIS_LIMIT_MS,
  );
  for (const host of hosts) await host.joins(GENESIS_LIMIT_MS);
  for (const { shell } of guests)
    await shell.until("edso is active", "systemctl is-active --quiet edso", GENESIS_LIMIT_MS);
  return true;
}

/** Returns true once `count` intervals after the interval `after` have a reading of every member. */
async function settles({ hosts, guests }: Street, count: number, after = 0): Promise<true> {
  const names = [...guests.map(({ parts }) => parts.name), ...hosts.map(({ name }) => name)];
  const deadlineMs = performance.now() + BLOCKS_LIMIT_MS;
  for (;;) {
    const { readings } = heldIn(await ledgerOf(hosts));
    const intervals = new Set([...readings].map((reading) => reading.split(" ")[0]));
    const whole = [...intervals].filter(
      (one) => Number(one) > after && names.every((name) => readings.has(`${one} ${name}`)),
    );
    if (whole.length >= count) return true;
    if (performance.now() > deadlineMs)
      throw new Error(`only ${whole.length} intervals have all of ${names}`);
    await pause(ASK_EVERY_MS);
  }
}

async function updateDso(whole: Street, lab: Lab): Promise<void> {
  const { notes, directory } = lab;
  const { guests, hosts } = whole;
  const dso = await notes.test("a guest holds the office of DSO", () => guestInOffice(whole));
  if (dso === null) return;
  const startedS = Date.now() / 1000;
  const installing = notes.test("the DSO's gateway installs a signed update", () => install(dso, directory));
  await notes.test("another gateway becomes the DSO during the update", async () => {
    await officeOf(hosts, (name) => name !== dso.parts.name);
    notes.figure("update begun to another DSO, s", Date.now() / 1000 - startedS);
  });
  await installing;
  notes.figure("update begun to confirmed, s", Date.now() / 1000 - startedS);
  await notes.test("no member loses an interval", async () => {
    // A gateway reports its missed intervals once its next reading is in a block, and the following block settles them.
    await settles(whole, 3, Date.now() / 1000 / INTERVAL_SECONDS);
    const after = heldIn(await ledgerOf(hosts));
    notes.figure("readings", after.readings.size);
    for (const name of [...guests.map(({ parts }) => parts.name), ...hosts.map((host) => host.name)])
      assert.equal(gapsOf(after, name), [], name);
  });
}

/** Stops the DSO's agent while the DSO is a host process, until a guest is the DSO. */
async function guestInOffice({ guests, hosts }: Street): Promise<Home> {
  for (;;) {
    const name = await officeOf(hosts, () => true);
    const guest = guests.find(({ parts }) => parts.name === name);
    if (guest !== undefined) return guest;
    const host = hosts.find((one) => one.name === name);
    if (host === undefined) throw new Error(`${name} holds the office, and is nobody here`);
    await host.stop();
    await officeOf(
      hosts.filter((one) => one !== host),
      (other) => other !== name,
    );
    host.run();
  }
}

async function install(home: Home, directory: string): Promise<void> {
  const { shell } = home;
  await trustRig(home, directory);
  await shell.send(await readFile(signedUpdate(directory).sound), "cat > /tmp/new.edso-update");
  await shell.run("sudo edso update /tmp/new.edso-update", UPDATE_LIMIT_MS);
  assert.match(await shell.run("edso --version"), NEWER_VERSION);
}

/** Polls the hosts until one reports a DSO that `pleases` accepts, and returns its name. */
async function officeOf(hosts: readonly HostHome[], pleases: (name: string) => boolean): Promise<string> {
  const deadlineMs = performance.now() + BLOCKS_LIMIT_MS;
  for (;;) {
    for (const host of hosts) {
      const told = await host.edso("status", "--json").catch(() => "{}");
      const name = (JSON.parse(told) as { office?: { dsoName: string } | null }).office?.dsoName;
      if (name !== undefined && pleases(name)) return name;
    }
    if (performance.now() > deadlineMs) throw new Error("the office stays where it is");
    await pause(ASK_EVERY_MS);
  }
}

function ledgerOf([host]: readonly HostHome[]): Promise<string> {
  return host?.edso("ledger", "export").catch(() => "") ?? Promise.resolve("");
}

function commandOf(home: Home | HostHome): (...words: readonly string[]) => Promise<string> {
  return (...words) => (home instanceof HostHome ? home.edso(...words) : home.edso(words.join(" ")));
}
