/**
 * Measures a real regional service on PostgreSQL with many simulated streets. It fails if a report differs from the
 * streets' blocks, but never because of a time.
 *
 * @source BENCHMARKS.md, "A region"
 */
import { setTimeout as sleep } from "node:timers/promises";
import { laterDate } from "../../../agent/input/calendar.ts";
import { openPostgres } from "../../../agent/region/database/postgres.ts";
import type { Region, Role } from "../../../agent/region/region.ts";
import { dayAt } from "../../../agent/region/reports/days.ts";
import type {
  RegulatorReport,
  ReportPeriod,
  SupplierReport,
} from "../../../agent/region/reports/reportsApi.ts";
import { recomputePending } from "../../../agent/region/reports/sums/recompute.ts";
import type { StreetList } from "../../../agent/region/streets/streetsApi.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { hasPostgres, PostgresCluster } from "../../support/region/postgresCluster.ts";
import { ServiceProcess } from "../../support/region/serviceProcess.ts";
import { TEST_SETTINGS } from "../../support/region/testRegion.ts";
import { leftOut, parseFlags, runRig, type Totals, valueFlag, whole } from "../rig.ts";
import { ORIGINALS, populate, type Size } from "./population.ts";
import { type Contact, contactsOfQuarterHour, type Senders, send } from "./traffic.ts";
import { cpuMsOf, peakMiBOf } from "./usage.ts";

const POSTGRES_SETTINGS = { fsync: "on", shared_buffers: "2GB", max_wal_size: "4GB" } as const;
/** The cost of one request is measured over this many streets at most. */
const SAMPLE = 1_000;
const REPORT_RUNS = 11;

type Options = Size & { readonly days: number; readonly seconds: number; readonly senders: Senders };
type Scene = { readonly service: ServiceProcess; readonly cluster: PostgresCluster; readonly region: Region };

process.exitCode = await runRig<Options>({
  name: "region-scale",
  usage:
    "usage: npm run rig -- region-scale [--streets 1000] [--members 20] [--days 31] [--seconds 900] [--released-senders]",
  read: (args) => {
    const options = {
      streets: valueFlag(1_000),
      members: valueFlag(20),
      days: valueFlag(31),
      seconds: valueFlag(900),
      "released-senders": { type: "boolean", default: false } as const,
    };
    const { values } = parseFlags({ args: [...args], options });
    return {
      streets: whole("streets", values.streets, ORIGINALS, 20_000),
      members: whole("members", values.members, 5, 200),
      days: whole("days", values.days, 2, 62),
      seconds: whole("seconds", values.seconds, 1, 900),
      senders: values["released-senders"] ? "released" : "current",
    };
  },
  run: async (options) => {
    if (!hasPostgres("region-scale")) return leftOut("region-scale", "PostgreSQL is not installed");
    await buildProgram();
    return withTemporaryDirectory((directory) => runIn(directory, options));
  },
});

async function runIn(directory: string, options: Options): Promise<Totals> {
  // The jobs read the day's intervals again, so their cost at noon is the mean of a day.
  const hoursWest = new Date().getUTCHours() - 12;
  const settings = { ...TEST_SETTINGS, timeZone: `Etc/GMT${hoursWest < 0 ? "" : "+"}${hoursWest}` };
  const cluster = await new PostgresCluster(POSTGRES_SETTINGS).start();
  const service = new ServiceProcess(directory);
  try {
    await service.create(cluster.url, settings);
    const database = await openPostgres(cluster.url);
    // This process only prepares the history. The service verifies everything that is measured.
    const region = { settings, database, verify: () => true, now: Date.now, log: eventLog() };
    return await measure({ service, cluster, region }, options).finally(() => database.close());
  } finally {
    await service.stop();
    await cluster.remove();
  }
}

async function measure(scene: Scene, options: Options): Promise<Totals> {
  const { service, region } = scene;
  const to = laterDate(dayAt(region, region.now()), 1);
  const period = { from: laterDate(to, -options.days), to };
  console.log(
    `${options.streets} streets of ${options.members} members with ${options.days} days, on Node ${process.version}`,
  );
  const { streets, consumedWh, bytesPerStreetDay } = await populate(region, options, period);
  const yearGB = (bytesPerStreetDay * streets.length * 365) / 1e9;
  show("stored", `${Math.round(bytesPerStreetDay)} bytes a street and day, ${yearGB.toFixed(1)} GB a year`);
  await service.start();
  const atOnce = (kind: Contact["kind"], count: number) =>
    streets.slice(0, count).map((street) => ({ kind, street, atMs: 0 }));
  const uploadedWh = [
    await measureRequests(scene, "first upload", atOnce("upload", streets.length)),
    await measureRequests(scene, "upload", atOnce("upload", SAMPLE)),
    await measureRequests(scene, "probe", atOnce("probe", SAMPLE)),
    await measureQuarterHour(scene, contactsOfQuarterHour(streets, options.senders), options),
  ];
  const checks = await measureReports(
    scene,
    period,
    streets.length,
    uploadedWh.reduce((sum, wh) => sum + wh, consumedWh),
  );
  show("service's memory", `${Math.round(peakMiBOf(service.pid))} MiB at most`);
  const all = Object.entries({ ...checks, "no job or request failed": !/\.failed"/.test(service.log) });
  for (const [what, isTrue] of all) show(isTrue ? "ok" : "FAILED", what);
  const passed = all.filter(([, isTrue]) => isTrue).length;
  return { passed, failed: all.length - passed, what: "checks" };
}

/** The result includes the jobs that happen to run meanwhile. Only the quarter hour includes all of their work. */
async function measureRequests(scene: Scene, name: string, contacts: readonly Contact[]): Promise<number> {
  const { serviceMs, databaseMs, bytes, consumedWh } = await costOf(scene, contacts, 0);
  const each = (total: number, digits = 1) => (total / contacts.length).toFixed(digits);
  const rate = Math.round((1_000 * contacts.length) / (serviceMs + databaseMs));
  const cpu = `${each(serviceMs + databaseMs)} ms of CPU (PostgreSQL ${each(databaseMs)})`;
  show(name, `${each(bytes, 0)} bytes, ${cpu}, ${rate} a second and core`);
  return consumedWh;
}

async function measureQuarterHour(
  scene: Scene,
  all: readonly Contact[],
  { streets, seconds }: Options,
): Promise<number> {
  const contacts = all.filter(({ atMs }) => atMs < seconds * 1_000);
  const { serviceMs, databaseMs, bytes, consumedWh } = await costOf(scene, contacts, seconds * 1_000);
  const cores = (ms: number) => (ms / 1_000 / seconds).toFixed(3);
  const uploads = contacts.filter(({ kind }) => kind === "upload").length;
  const cpu = `${cores(serviceMs + databaseMs)} cores (PostgreSQL ${cores(databaseMs)})`;
  show(`${seconds} s of traffic`, `${uploads} uploads and ${contacts.length - uploads} probes, ${cpu}`);
  show(
    "sent",
    `${Math.round((bytes * 86_400) / seconds / streets)} bytes a street and day, without TLS and HTTP`,
  );
  if (contacts.length < all.length)
    show("note", "requests and jobs are not spread evenly, so only a run of 900 s gives their mean");
  return consumedWh;
}

async function costOf({ service, cluster, region }: Scene, contacts: readonly Contact[], leastMs: number) {
  const before = { service: cpuMsOf(service.pid), database: cpuMsOf(cluster.pid), bytes: service.sentBytes };
  const [consumedWh] = await Promise.all([send(service, contacts), sleep(leastMs)]);
  const serviceMs = cpuMsOf(service.pid) - before.service;
  const databaseMs = cpuMsOf(cluster.pid) - before.database;
  // The next measurement must not include the sums of this one.
  await recomputePending(region);
  return { serviceMs, databaseMs, bytes: service.sentBytes - before.bytes, consumedWh };
}

/** Times the report of each role over all areas, and checks its content. */
async function measureReports(
  { service }: Scene,
  { from, to }: ReportPeriod,
  streets: number,
  consumedWh: number,
) {
  const list = await timed<StreetList>(service, "grid-admin", "/streets");
  const month = await timed<RegulatorReport>(
    service,
    "regulator",
    `/reports/regulator?from=${from}&to=${to}`,
  );
  const day = await timed<SupplierReport>(service, "supplier", "/reports/supplier");
  return {
    "the GridAdmin sees an upload of every street": list.total - list.counts["never-uploaded"] === streets,
    "the Regulator's consumption equals the blocks": month.total.figures?.consumedWh === consumedWh,
    "the supplier's load covers every street": day.quarterHours[0]?.coverage.streets === streets,
  };
}

async function timed<Body>(service: ServiceProcess, role: Role, path: string): Promise<Body> {
  const times: number[] = [];
  for (;;) {
    const startMs = performance.now();
    const body = await service.get<Body>(role, path);
    if (times.push(Math.round(performance.now() - startMs)) < REPORT_RUNS) continue;
    const median = times.toSorted((one, other) => one - other)[REPORT_RUNS >> 1];
    show(`${role}'s report`, `${median} ms (median), ${times[0]} ms the first time`);
    return body;
  }
}

function show(name: string, text: string): void {
  console.log(`${name.padEnd(21)}${text}`);
}
