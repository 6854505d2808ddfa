/** Follows the Raspberry Pi guide from the label to a settled street. The neighbour is a process on this machine. */
import { execFile } from "node:child_process";
import { Resolver } from "node:dns/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import * as assert from "uvu/assert";
import { eventually } from "../../support/base/until.ts";
import type { Tab } from "../../support/browser/chromium.ts";
import type { HouseholdLine } from "../../support/devices/householdLine.ts";
import { PROGRAM } from "../../support/processes/demoProcess.ts";
import type { Home } from "../emulated/home.ts";
import type { HostHome } from "../emulated/hostHome.ts";
import { heldIn } from "../emulated/ledgerReadings.ts";
import type { Notes } from "../emulated/notes.ts";
import { HOST_NAME } from "./guestSystem.ts";
import type { Label } from "./laptop.ts";

/** What every step of the rig works with. */
export type Scene = {
  readonly home: Home;
  readonly line: HouseholdLine;
  readonly neighbour: HostHome;
  readonly label: Label;
  /** The installer's phone, which keeps its session. */
  readonly phone: Tab;
  readonly notes: Notes;
  readonly directory: string;
};

const STREET = "oak-road";
/** A real street has 900. This is long enough for an emulated board to vote in time. */
const INTERVAL_SECONDS = 30;
export const STEP_LIMIT_MS = 600_000;
const POLLING = { limitMs: STEP_LIMIT_MS, everyMs: 10_000 };
const MDNS_PORT = 5353;

/** Asks the gateway's Avahi for its name and its web service, as a phone does. */
export async function answersByName({ home }: Scene): Promise<void> {
  const resolver = new Resolver();
  resolver.setServers([`${home.address}:${MDNS_PORT}`]);
  assert.equal(await resolver.resolve4(`${HOST_NAME}.local`), [home.address]);
  const [service] = await resolver.resolveSrv(`${HOST_NAME}._http._tcp.local`);
  assert.equal([service?.name, service?.port], [`${HOST_NAME}.local`, 80]);
}

/** Sets up the meters in the wizard, and joins the street that the neighbour creates. Returns true. */
export async function joinStreet(scene: Scene): Promise<true> {
  const { phone, label } = scene;
  await setUpMeters(scene);
  await phone.press("Join a street on this network");
  await phone.sees(label.code);
  await createStreet(scene, label.code);
  await phone.sees("Setup is complete");
  await phone.go("about:blank");
  return true;
}

/** Waits until the neighbour's ledger has a new interval with a reading of both homes. With two homes, both voted. */
export async function settles({ neighbour }: Scene): Promise<true> {
  const since = Math.floor(Date.now() / 1000 / INTERVAL_SECONDS) - 1;
  const hasBoth = async () => {
    const { readings } = heldIn(await neighbour.edso("ledger", "export"));
    const intervals = [...readings]
      .map((reading) => Number(reading.split(" ")[0]))
      .filter((one) => one >= since);
    return intervals.some((one) =>
      [HOST_NAME, neighbour.name].every((name) => readings.has(`${one} ${name}`)),
    );
  };
  await eventually("an interval with both homes", hasBoth, POLLING);
  return true;
}

async function setUpMeters({ phone, label, line }: Scene): Promise<void> {
  await phone.go(`${label.url}#code=${label.code}`);
  for (const text of ["2 meters found", "turn on a kettle"]) await phone.sees(text);
  line.turnKettle("on");
  await phone.sees("Direction OK: the load rose");
  await phone.choose("Main fuse rating", "3 × 25 A");
  await phone.press("Save and continue");
  line.turnKettle("off");
}

/** The neighbour uses the command line, because the wizard only creates streets with 15-minute intervals. */
async function createStreet({ neighbour, directory }: Scene, code: string): Promise<void> {
  const isFound = async () =>
    (await neighbour.edso("street", "find", "--json")).includes(`"name":"${HOST_NAME}"`);
  await eventually("the neighbour finds the gateway", isFound, POLLING);
  await neighbour.edso("street", "confirm", HOST_NAME, code, "--street", STREET);
  const data = join(directory, neighbour.name);
  const terms = `--street ${STREET} --mode grid-tied --interval-seconds ${INTERVAL_SECONDS}`;
  const prices = "--currency EUR --supplier-sells 0.32 --supplier-buys 0.08";
  const files = ["--admin-key", join(directory, "grid-admin.sealed"), "--data", data];
  const args = [PROGRAM, "street", "create", ...`${terms} ${prices}`.split(" "), ...files];
  const creating = promisify(execFile)(process.execPath, args, {
    env: { ...process.env, EDSO_CLOCK_TRUST: "assume" },
  });
  creating.child.stdin?.end("seven quiet lanterns over water\n");
  await creating;
  await neighbour.joins(STEP_LIMIT_MS);
}
