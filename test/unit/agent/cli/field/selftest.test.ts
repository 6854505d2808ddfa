/** `edso selftest` on a gateway with one thing wrong at a time. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { LocalApi } from "../../../../../agent/api/endpoints.ts";
import {
  type DiskProbe,
  type MeterProbe,
  type PortProbe,
  type ProbeView,
  selftestReport,
  selftestView,
} from "../../../../../agent/api/selftest.ts";
import type { StatusView } from "../../../../../agent/api/status.ts";
import { AgentError } from "../../../../../agent/core/errors.ts";
import type { Machine, Supervision } from "../../../../../agent/ports/machine.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { edso, SOUND_CONFIG, SOUND_MACHINE, writeConfig } from "../../../../support/commands/cliWorld.ts";
import { statusAt } from "../../../../support/fakes/fakeAgentView.ts";

type Case = {
  readonly probe?: Partial<ProbeView>;
  readonly status?: Partial<StatusView> | null;
  readonly machine?: Partial<Machine>;
  readonly yaml?: string;
  readonly hasStreet?: boolean;
};

const PORT: PortProbe = {
  port: "/dev/serial/by-id/usb-secret",
  isSerial: true,
  errno: null,
  isConsole: false,
};
const METER: MeterProbe = {
  serial: "secret-serial",
  name: "secret-flat",
  definition: "eastron-sdm630",
  unitId: 1,
  reads: 10,
  badResponses: 0,
  slowestMs: 90,
  code: null,
};
const DISK: DiskProbe = {
  outcome: "verified",
  errno: null,
  writtenBytes: 4_194_304,
  medianFlushMs: 9,
  slowestFlushMs: 999,
};
const FINDABLE = { dht: "reachable", isSymmetric: false, isFindable: true } as const;
const PROBE: ProbeView = {
  schema: "edso.probe/1",
  processId: 412,
  ports: [PORT],
  meters: [METER],
  disk: DISK,
  rtc: { agrees: true, aheadMs: -400 },
  autoConnect: FINDABLE,
};
const RUNNING = { timeoutMs: 15_000, resetAgoMs: 7_000 };
const SUPERVISED: Supervision = {
  serviceProcessId: 412,
  hardware: RUNNING,
  service: RUNNING,
  memoryLimit: { bytes: 2 ** 28, isEnforced: true },
};
const trusting = (trust: string) =>
  `${SOUND_CONFIG.replace(/^clock:.*\n( .*\n)*/m, "")}clock: { trust: ${trust} }\n`;

const port = (changes: Partial<PortProbe>): Case => ({ probe: { ports: [{ ...PORT, ...changes }] } });
const meter = (changes: Partial<MeterProbe>): Case => ({ probe: { meters: [{ ...METER, ...changes }] } });
const disk = (changes: Partial<DiskProbe>): Case => ({ probe: { disk: { ...DISK, ...changes } } });
const systemd = (changes: Partial<Supervision>): Case => ({
  machine: { supervision: async () => ({ ...SUPERVISED, ...changes }) },
});
const OTHER_METER = statusAt(3).meters.map((one) => ({ ...one, serial: METER.serial, answeredBy: "77" }));
const APART = {
  code: "CLOCK_APART",
  part: "clock",
  subject: null,
  since: "",
  says: "apart",
  next: "set",
} as const;
const NOT_RUN =
  "unknown port, unknown meter, unknown disk, unknown clock, unknown rtc, unknown connect, unknown watchdog";

/** Each case lists every finding that is not a pass. */
const CASES: readonly (readonly [string, Case])[] = [
  ["", {}],
  ["unknown board, unknown power", { machine: { model: async () => null, power: async () => null } }],
  ["fail power POWER_LOW", { machine: { power: async () => ({ isLow: true, dips: 1 }) } }],
  [`fail agent AGENT_SILENT, ${NOT_RUN}`, { status: null }],
  [`fail config CONFIG_INVALID, ${NOT_RUN}`, { yaml: "name: dep1" }],
  ["warn agent SELFTEST_NOT_SERVICE, unknown watchdog", systemd({ serviceProcessId: 7 })],
  [
    "warn agent SELFTEST_NOT_SERVICE, unknown watchdog, unknown memory",
    { machine: { supervision: async () => null } },
  ],
  ["fail watchdog WATCHDOG_OFF", systemd({ hardware: null })],
  ["fail watchdog WATCHDOG_OFF", systemd({ hardware: { ...RUNNING, resetAgoMs: null } })],
  ["fail watchdog WATCHDOG_OFF", systemd({ service: { ...RUNNING, resetAgoMs: 15_001 } })],
  ["warn memory MEMORY_LIMIT_OFF", systemd({ memoryLimit: { bytes: 2 ** 28, isEnforced: false } })],
  ["unknown memory", systemd({ memoryLimit: null })],
  ["fail port DRIVER_PORT_OPEN", port({ errno: "EPERM" })],
  ["fail port DRIVER_PORT_OPEN", port({ errno: "ENXIO" })],
  ["fail port PORT_IS_CONSOLE", port({ isConsole: true })],
  ["warn port PORT_NAME_UNSTABLE", port({ port: "/dev/ttyUSB0" })],
  ["unknown port", port({ port: "tcp://192.0.2.9:502", isSerial: false })],
  ["unknown port, unknown meter", { probe: { ports: [], meters: [] } }],
  ["fail meter METER_UNREADABLE", meter({ reads: 9, code: "DRIVER_TIMEOUT" })],
  ["fail meter METER_OTHER", { status: { meters: OTHER_METER } }],
  ["warn meter METER_UNRELIABLE", meter({ badResponses: 1 })],
  ["unknown meter", meter({ reads: 0, slowestMs: null })],
  ["unknown meter", meter({ reads: 0, code: "DRIVER_PORT_LENT" })],
  ["fail disk DISK_TEST_FAILED", disk({ outcome: "differs" })],
  ["fail disk DISK_TEST_FAILED", disk({ outcome: "failed", errno: "EROFS" })],
  ["fail disk DISK_TEST_FAILED", disk({ outcome: "in-memory" })],
  ["warn disk DISK_SLOW", disk({ slowestFlushMs: 1_000 })],
  ["unknown disk", disk({ outcome: "cached" })],
  ["unknown disk", disk({ outcome: "no-space" })],
  ["fail clock CLOCK_NOT_SET", { status: { clock: "unsynchronised" } }],
  [
    "warn clock CLOCK_APART",
    { status: { health: { verdict: "warning", faults: [{ ...APART, severity: "warning" }] } } },
  ],
  ["unknown clock", { yaml: trusting("assume") }],
  [
    "unknown clock, unknown rtc",
    { status: { clock: "peers" }, probe: { rtc: { agrees: false, aheadMs: 9e6 } } },
  ],
  ["unknown rtc", { probe: { rtc: null } }],
  ["warn rtc RTC_WRONG", { probe: { rtc: { agrees: false, aheadMs: null } } }],
  ["fail rtc RTC_WRONG", { probe: { rtc: null }, yaml: trusting("rtc") }],
  ["unknown connect", { probe: { autoConnect: undefined } }],
  ["warn connect REACH_DHT_AWAY", { probe: { autoConnect: { ...FINDABLE, dht: "unreachable" } } }],
  ["warn connect REACH_DHT_AWAY", { probe: { autoConnect: { ...FINDABLE, dht: "no-nodes" } } }],
  ["warn connect REACH_DHT_AWAY", { probe: { autoConnect: { ...FINDABLE, dht: "not-started" } } }],
  ["warn connect REACH_DHT_AWAY", { probe: { autoConnect: { ...FINDABLE, isFindable: false } } }],
  ["warn connect REACH_DHT_SMALL", { probe: { autoConnect: { ...FINDABLE, obstacle: "few-nodes" } } }],
  [
    "warn connect REACH_NO_IPV4",
    { probe: { autoConnect: { ...FINDABLE, dht: "unreachable", obstacle: "no-ipv4" } } },
  ],
  ["warn connect REACH_RELAY_NEEDED", { probe: { autoConnect: { ...FINDABLE, isSymmetric: true } } }],
];

const test = suite("edso selftest");

for (const [index, [wanted, given]] of CASES.entries())
  test(`case ${index} finds ${wanted || "nothing on sound hardware"}, and writes its report`, async () => {
    const { ran, report } = await runOn(given, "--json");
    const found = selftestView.parse(ran.json()).findings.filter(({ state }) => state !== "ok");
    assert.is(
      found.map(({ state, check, code }) => `${state} ${check} ${code ?? ""}`.trim()).join(", "),
      wanted,
    );
    assert.is(ran.exit, wanted.includes("fail") ? 69 : 0);
    if (ran.exit !== 0) assert.is(ran.errorJson().code, "SELFTEST_FAILED");
    selftestReport.parse(JSON.parse(report));
    assert.not.match(report, /secret|dep1|192\.0|\/dev|\/tmp/);
  });

test("the last line names what failed and what was not checked", async () => {
  const { ran } = await runOn({ probe: { rtc: null, ports: [{ ...PORT, errno: "EPERM" }] } });
  assert.match(ran.out.replace(/\s+/g, " "), /blocked by the service's sandbox fix: add DeviceAllow=/);
  assert.match(ran.out, /\n10 of 12 checks passed\. Failed: port\. Not checked: rtc\.\n$/);
});

test("an inverter that is asleep fails with the advice to test in daylight", async () => {
  const advice = async (role: "generation" | "consumption", code: "METER_ASLEEP" | "METER_UNREADABLE") => {
    const meters = statusAt(3).meters.map((one) => ({ ...one, role, serial: METER.serial }));
    const faults = [{ ...APART, code, part: "meters", severity: "info" } as const];
    const status = { meters, health: { verdict: "ok", faults } } as const;
    const { ran } = await runOn({ ...meter({ reads: 0, code: "DRIVER_TIMEOUT" }), status }, "--json");
    return selftestView.parse(ran.json()).findings.find(({ state }) => state === "fail")?.next ?? "";
  };
  assert.match(await advice("generation", "METER_ASLEEP"), "test again in daylight");
  assert.match(await advice("generation", "METER_UNREADABLE"), /^find the cause/);
  assert.match(await advice("consumption", "METER_ASLEEP"), /^find the cause/);
});

test("a gateway without a street is told how to create one on a workbench", async () => {
  const { ran } = await runOn({ status: null, hasStreet: false });
  assert.match(ran.out.replace(/\s+/g, " "), /`edso street create --alone` \[FOUNDING_NO_STREET\]/);
});

test("the report has the board and the measurements", async () => {
  const { system, measured, config } = selftestReport.parse(JSON.parse((await runOn({})).report));
  assert.equal(
    [
      system.model,
      measured["meters.0.slowestMs"],
      measured["disk.slowestFlushMs"],
      config["lines.0.baudRate"],
    ],
    ["Raspberry Pi 4 Model B Rev 1.5", 90, 999, 9600],
  );
});

test.run();

function runOn(given: Case, ...words: readonly string[]) {
  const { probe, status = {}, machine, yaml = trusting("ntp"), hasStreet = true } = given;
  const agent = {
    status: async () =>
      status === null
        ? Promise.reject(new AgentError("API_UNREACHABLE"))
        : { ...statusAt(3), clock: "synchronised", ...status },
    probeHardware: async () => ({ ...PROBE, ...probe }),
  };
  return withTemporaryDirectory(async (directory) => {
    await writeConfig(directory, yaml);
    if (hasStreet) await writeFile(join(directory, "genesis.cbor"), "");
    const out = join(directory, "report.json");
    const ran = await edso(["selftest", ...words, "--data", directory, "--out", out], {
      agentClient: () => agent as unknown as LocalApi,
      machine: {
        ...SOUND_MACHINE,
        model: async () => "Raspberry Pi 4 Model B Rev 1.5",
        supervision: async () => SUPERVISED,
        ...machine,
      },
    });
    return { ran, report: await readFile(out, "utf8") };
  });
}
