/** Causes each fault in a street, a site or a street without prices, and prints the table. */
import { execFileSync } from "node:child_process";
import { mkdirSync, renameSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { StatusView } from "../../../agent/api/status.ts";
import { figureTable } from "../../../agent/cli/shared/terminal/text.ts";
import { intervalAt } from "../../../agent/core/metering/interval.ts";
import { unixMs } from "../../../agent/core/units.ts";
import { createHouse, startHouseLines } from "../../../agent/demo/site/createHouse.ts";
import type { SimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { edso, PROGRAM } from "../chaos/program.ts";
import { DEPENDENCIES, startHouseholdLine } from "../chaos/simulatedMeters.ts";
import type { Lab } from "../homes/lab.ts";
import type { HomesStreet } from "../homes/street.ts";
import type { Totals } from "../rig.ts";
import { Gateway } from "./gateway.ts";
import { measure, PLACES, type Row } from "./places.ts";

type Closers = (() => unknown)[];
type Scene = {
  readonly street: HomesStreet;
  readonly lab: Lab;
  readonly closers: Closers;
  readonly signal: AbortSignal;
};

const LIMIT_SECONDS = 30;
const INTERVAL_MS = 900_000;
/** With the house's own meters, this many flats nearly fill one bus. */
const FLATS = 20;
const HEALTHY_WITHIN_MS = 180_000;
/** No fault is caused this close to a boundary, because a full bus is then not polled. */
const BOUNDARY_MS = { before: 45_000, after: 15_000 } as const;

/** Runs all faults. It passes if every place shows every fault within 30 s. */
export async function faultTable(street: HomesStreet, lab: Lab, signal: AbortSignal): Promise<Totals> {
  const scene: Scene = { street, lab, closers: [], signal };
  const rows: Row[] = [];
  try {
    const parts = await Promise.allSettled([streetFaults(scene), otherFaults(scene)]);
    for (const part of parts) {
      if (part.status === "rejected") throw part.reason;
      rows.push(...part.value);
    }
  } finally {
    for (const close of scene.closers.reverse()) await close();
  }
  const cells = rows.map(({ fault, seconds }) => [
    fault,
    ...seconds.map((one) => one?.toFixed(1) ?? "green"),
  ]);
  console.log(
    [...figureTable(["seconds until shown", ...Object.keys(PLACES)], cells), `load ${loadavg()[1]}`].join(
      "\n",
    ),
  );
  const all = rows.flatMap(({ seconds }) => seconds);
  const passed = all.filter((seconds) => seconds !== null && seconds <= LIMIT_SECONDS).length;
  return { passed, failed: all.length - passed, what: "cells" };
}

async function streetFaults(scene: Scene): Promise<readonly Row[]> {
  const { street, lab, closers } = scene;
  const homes = street.laidOut.places.map(
    ({ directory }, at) => new Gateway(directory, lab.inside(at + 1), PROGRAM),
  );
  const [one, two, three, four] = homes as [Gateway, Gateway, Gateway, Gateway];
  moveToOwnDisk(two.directory, closers);
  for (const home of homes) await start(home, closers);
  await healthy(homes, scene);
  const unit =
    street.laidOut.places[0]?.household.meters.find(({ role }) => role !== "generation")?.unitId ?? 1;
  const meter = (kind: "silent" | "none") => street.lines[0]?.setFault(unit, { kind });
  const resize = (size: string) => execFileSync("mount", ["-o", `remount,size=${size}`, two.directory]);
  // The mount exists only in the agent's own mount namespace.
  const inAgent = (...command: string[]) =>
    execFileSync("nsenter", ["-m", "-t", `${three.agent.pid}`, ...command]);
  const stepClock = () => process.kill(four.agent.pid ?? Number.NaN, "SIGUSR2");
  const local = await Promise.all([
    measure("meter silent", "METER_UNREADABLE", one, () => meter("silent")),
    measure("disk full", "DISK_SPACE_LOW", two, () => resize("32m")),
    measure("card read-only", "DISK_READ_ONLY", three, () =>
      inAgent("mount", "-o", "bind,ro", three.directory, three.directory),
    ),
    measure("clock wrong", "CLOCK_APART", four, stepClock),
  ]);
  for (const undo of [
    () => meter("none"),
    () => resize("1g"),
    () => inAgent("umount", "-l", three.directory),
    stepClock,
  ])
    undo();
  await healthy(homes, scene);
  const cable = (state: string) =>
    execFileSync("ip", ["-n", lab.inside("r4")[3] ?? "", "link", "set", "home4", state]);
  const pulled = await Promise.all([
    measure("no network", "NETWORK_DOWN", four, () => cable("down")),
    measure("cable pulled, seen directly", "PEER_OFFLINE", one, () => {}),
    measure("cable pulled, seen indirectly", "PEER_OFFLINE", two, () => {}),
  ]);
  cable("up");
  await healthy(homes, scene);
  const stopped = await measure("peer stopped", "PEER_OFFLINE", two, () => four.agent.stop());
  return [
    ...local,
    ...pulled,
    stopped,
    await measure("quorum lost", "PEERS_TOO_FEW", two, () => three.agent.stop()),
  ];
}

async function otherFaults(scene: Scene): Promise<readonly Row[]> {
  const { site, line } = await startSite(scene);
  await healthy([site], scene);
  const flat = await measure("flat's meter silent", "METER_UNREADABLE", site, () =>
    line.setFault(FLATS, { kind: "silent" }),
  );
  line.setFault(FLATS, { kind: "none" });
  await healthy([site], scene);
  const adapter = await measure("adapter unplugged", "DRIVER_PORT_GONE", site, () => line.unplug());
  await site.stop();
  const unpriced = await createUnpriced(scene);
  return [
    flat,
    adapter,
    await measure("no prices, from the start", "PRICES_NOT_SET", unpriced, () =>
      start(unpriced, scene.closers),
    ),
  ];
}

async function startSite({ street, lab, closers }: Scene) {
  const dataDirectory = join(street.laidOut.dataDir, "site");
  mkdirSync(dataDirectory, { mode: 0o700 });
  const begin = intervalAt(unixMs(Date.now()), INTERVAL_MS);
  const plan = { dataDirectory, flats: FLATS, timeZone: "UTC", intervalMs: INTERVAL_MS };
  const past = await createHouse(plan, begin, DEPENDENCIES);
  await past.modules.store.markVerified();
  await past.modules.store.close();
  const lines = await startHouseLines(dataDirectory, past, begin, Date.now);
  closers.push(() => Promise.allSettled(lines.map((line) => line.stop())));
  const site = new Gateway(dataDirectory, lab.inside("r1"), PROGRAM);
  await start(site, closers);
  return { site, line: lines[0] as SimulatedLine };
}

async function createUnpriced({ street, lab, closers }: Scene): Promise<Gateway> {
  const { dataDir, places, firstIntervalAtMs } = street.laidOut;
  const [{ household }] = places as readonly [(typeof places)[number]];
  const line = await startHouseholdLine(household, firstIntervalAtMs, 1);
  closers.push(() => line.stop());
  const data = join(dataDir, "unpriced");
  const meters = household.meters.flatMap((one) => [
    "--meter",
    [one.role, one.definition, one.unitId, one.serial, one.fuel ?? []].flat().join(":"),
  ]);
  const own = "/ip4/127.0.0.1/tcp/4001";
  for (const command of [
    [
      "init",
      "--name",
      "a",
      "--street",
      "m",
      "--data",
      data,
      "--line",
      line.path,
      "--baud",
      "9600",
      ...meters,
      "--listen",
      own,
      "--address",
      own,
    ],
    [
      "admin",
      "genesis",
      "--mode",
      "islanded",
      `${data}/enrolment.cbor`,
      "--out",
      `${data}/genesis.cbor`,
      "--admin-keys",
      `${data}-admin`,
      "--street",
      "m",
    ],
  ]) {
    const { code, output } = await edso(...command);
    if (code !== 0) throw new Error(output);
  }
  return new Gateway(data, [...lab.inside("r2"), "env", "EDSO_CLOCK_TRUST=assume"], PROGRAM);
}

function start(gateway: Gateway, closers: Closers): Promise<void> {
  closers.push(() => gateway.stop());
  return gateway.start();
}

function moveToOwnDisk(directory: string, closers: Closers): void {
  renameSync(directory, `${directory}-first`);
  mkdirSync(directory);
  execFileSync("mount", ["-t", "tmpfs", "-o", "size=1g,mode=700", "tmpfs", directory]);
  closers.push(() => execFileSync("umount", ["-l", directory]));
  execFileSync("cp", ["-a", `${directory}-first/.`, directory]);
}

/** Waits until the gateways are connected and green, so that the next fault starts from good health. */
async function healthy(gateways: readonly Gateway[], { signal }: Scene): Promise<void> {
  const untilMs = performance.now() + HEALTHY_WITHIN_MS;
  for (;;) {
    await sleep(2_000, undefined, { signal });
    if ((Date.now() + BOUNDARY_MS.before) % INTERVAL_MS < BOUNDARY_MS.before + BOUNDARY_MS.after) continue;
    const all = await Promise.all(gateways.map((gateway) => gateway.status()));
    const isQuiet = all.every(isReady) && gateways.every(({ states }) => states.get("problem") === "OFF");
    const pages = isQuiet ? await Promise.all(gateways.map((one) => one.metrics())) : [""];
    if (pages.every((text) => /^edso_healthy 1$/m.test(text))) return;
    if (performance.now() > untilMs)
      throw new Error(
        `the gateways did not become healthy: ${JSON.stringify(all.map((one) => one?.health))}`,
      );
  }
}

/** Every meter must have been read, because `edso doctor` takes a long time to test one that has not. */
function isReady(status: StatusView | undefined): boolean {
  if (status?.health?.verdict !== "ok") return false;
  return (
    !status.health.faults.some(({ code }) => code === "PEERS_CONNECTING") &&
    [...status.meters, ...(status.points ?? [])].every(({ state }) => state === "measured")
  );
}
