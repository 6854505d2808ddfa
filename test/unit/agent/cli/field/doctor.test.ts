/** `edso doctor`, `peers` and `report` on a gateway with one thing wrong at a time. */
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { doctorView, reportView } from "../../../../../agent/api/diagnostics.ts";
import type { LocalApi } from "../../../../../agent/api/endpoints.ts";
import type { StatusView } from "../../../../../agent/api/status.ts";
import { allowed } from "../../../../../agent/app/doctor/supportReport.ts";
import { AgentError } from "../../../../../agent/core/errors.ts";
import type { LineVerdict } from "../../../../../agent/ports/commissioning.ts";
import type { DialOutcome, Machine } from "../../../../../agent/ports/machine.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import {
  type CliOverrides,
  edso,
  linesThatRead,
  SOUND_CONFIG,
  SOUND_MACHINE,
  writeConfig,
} from "../../../../support/commands/cliWorld.ts";
import { healthWith, statusAt } from "../../../../support/fakes/fakeAgentView.ts";

type Case = {
  status?: Partial<StatusView> | null;
  machine?: Partial<Machine>;
  yaml?: string;
  more?: CliOverrides;
};

const YAML = SOUND_CONFIG.replace("/dev/ttyUSB0", "/dev/null");
const METERS = statusAt(3).meters.map(
  (meter) => ({ ...meter, serial: `dep1-${meter.unitId}`, state: "measured", sampleAgeSeconds: 2 }) as const,
);
const AWAY = {
  name: "birch",
  isVoter: true,
  state: "away",
  way: null,
  addresses: ["/ip4/192.0.2.7/tcp/4001"],
  unusableAddresses: [],
  clockAheadMs: null,
} as const;
const OFFLINE = healthWith(["warning", "PEER_OFFLINE", "birch"]);
const away = (outcome: DialOutcome): Case => ({
  status: { neighbours: [AWAY], health: OFFLINE },
  machine: { dial: async () => outcome },
});
/** A neighbour that is offline in a street on several networks. A device in this home has its private address. */
const distant = (...hosts: readonly string[]): Case => ({
  status: {
    neighbours: [{ ...AWAY, addresses: hosts.map((host) => `${host}/tcp/4001`) }],
    health: OFFLINE,
    routes: { spansNetworks: true, dependsOn: [] },
  },
  machine: { dial: async (host) => (host.startsWith("192.168.") ? "answers" : "silent") },
});
const unread = (verdict: LineVerdict, hasWorked = false): Case => ({
  status: {
    meters: METERS.map((meter) => ({ ...meter, state: "missing", hasWorked, sampleAgeSeconds: null })),
  },
  more: {
    openLine: linesThatRead(() => Promise.reject(new AgentError("DRIVER_TIMEOUT"))),
    testLine: async () => ({ verdict, tries: [], unasked: [], hasEcho: false }),
  },
});

const CASES: Readonly<Record<string, Case>> = {
  "": {},
  "fail config CONFIG_INVALID": { yaml: "name: dep1" },
  "fail power POWER_LOW": { machine: { power: async () => ({ isLow: true, dips: null }) } },
  "warn power POWER_LOW": { machine: { power: async () => ({ isLow: false, dips: 2 }) } },
  "warn disk DISK_FILLING": { machine: { disk: async () => ({ freeBytes: 1e8, isWritable: true }) } },
  "fail disk DISK_READ_ONLY": { machine: { disk: async () => ({ freeBytes: 1e10, isWritable: false }) } },
  "fail keys UNEXPECTED": { more: { verifyKeys: () => Promise.reject(new Error("unforeseen")) } },
  "fail port DRIVER_PORT_OPEN": { yaml: YAML.replace("null", "no-such-adapter") },
  "fail meter METER_UNREADABLE": {
    status: {
      meters: METERS.map((meter) => ({ ...meter, state: "missing", hasWorked: true })),
      health: healthWith(["error", "METER_UNREADABLE"]),
    },
  },
  "warn meter METER_UNREADABLE, fail meter METER_UNREADABLE": unread({ kind: "silent" }),
  "fail meter METER_UNREADABLE, fail meter METER_UNREADABLE": unread({ kind: "garbled" }),
  "warn meter METER_BATTERY_UNMETERED": {
    status: { health: healthWith(["warning", "METER_BATTERY_UNMETERED"]) },
  },
  "warn ledger RULES_OUTDATED": { status: { health: healthWith(["info", "RULES_OUTDATED"]) } },
  "fail clock CLOCK_NOT_SET": { status: { health: healthWith(["error", "CLOCK_NOT_SET"]) } },
  "fail agent AMNESIA": { status: { health: healthWith(["error", "AMNESIA"]) } },
  "warn peers PEER_OFFLINE, warn peers PEER_NOT_LINKED": away("answers"),
  "warn peers PEER_OFFLINE, warn peers PEER_REFUSES": away("refuses"),
  "warn peers PEER_OFFLINE, warn peers PEER_SILENT": away("silent"),
  "warn peers PEER_OFFLINE, warn peers PEER_NO_ADDRESS": away("unknown-name"),
  "warn peers PEER_OFFLINE": distant("/ip4/192.168.1.20", "/dns4/birch.local"),
  "warn ledger LEDGER_CATCHES_UP": { status: { health: healthWith(["warning", "LEDGER_CATCHES_UP"]) } },
  "fail ledger LEDGER_STANDS": { status: { health: healthWith(["error", "LEDGER_STANDS"]) } },
  "warn ports CONFIG_NOT_IN_USE": { machine: { listening: async () => [] } },
  "warn ports LISTEN_LOOPBACK, fail peers PEERS_TOO_FEW": {
    status: { voters: { total: 4, quorum: 3, connected: 1 }, health: healthWith(["error", "PEERS_TOO_FEW"]) },
    machine: { listening: async () => [{ port: 4001, isLoopback: true }] },
  },
  "fail ports TRANSPORT_LISTEN, fail agent AGENT_SILENT, fail port DRIVER_PORT_OPEN, warn port PORT_NAME_UNSTABLE":
    { status: null, yaml: YAML.replace("null", "ttyUSB999") },
};

const doctor = suite("edso doctor");

for (const [wanted, given] of Object.entries(CASES))
  doctor(`finds ${wanted || "nothing on a healthy gateway, and leaves the line to the agent"}`, async () => {
    const ran = await runOn(given, "doctor", "--json");
    const found = doctorView.parse(ran.json()).findings.filter(({ next }) => next !== null);
    assert.is(found.map(({ state, check, code }) => `${state} ${check} ${code}`).join(", "), wanted);
    assert.is(ran.exit, wanted.includes("fail") ? 69 : 0);
    if (ran.exit !== 0) assert.is(ran.errorJson().code, "DOCTOR_FOUND_FAULTS");
  });

doctor("a distant neighbour is probed only at its public addresses", async () => {
  for (const host of ["/ip4/44.128.1.2", "/dns4/birch.example.org"]) {
    const { findings } = (await runOn(distant("/ip4/192.168.1.20", host), "doctor", "--json")).json();
    assert.match(JSON.stringify(findings), `${host.split("/")[2]} port 4001 does not respond`);
  }
});

doctor("tests a meter that worked only before the start, unless it may be an inverter at night", async () => {
  const before = { state: "missing", hasWorked: true, sampleAgeSeconds: null } as const;
  const status = { meters: METERS.map((meter) => ({ ...meter, ...before })) };
  const ran = await runOn({ ...unread({ kind: "garbled" }), status }, "doctor", "--json");
  const tested = doctorView.parse(ran.json()).findings.filter(({ code }) => code === "METER_UNREADABLE");
  assert.is(tested.length, 1);
  assert.not.match(tested[0]?.says ?? "", "generation");
});

doctor("dials eight of 200 offline gateways, and treats what they report as plain text", async () => {
  const status = {
    health: OFFLINE,
    neighbours: Array(200).fill({ ...AWAY, addresses: ["/dns4/a\u001b[2J/tcp/1"] }),
  };
  const { out } = await runOn({ status }, "doctor");
  assert.is(out.match(/accepts connections/g)?.length, 8);
  assert.match(out, "192 more");
  assert.match(out, "a\\u{1b}[2J");
});

doctor("peers lists offline gateways first", async () => {
  const there = { ...AWAY, name: "ash", state: "connected", way: "relay", clockAheadMs: 12 } as const;
  const homes = [there, AWAY].map(({ name }) => ({ name, gateway: name }));
  const { out } = await runOn({ status: { neighbours: [there, AWAY], homes } }, "peers");
  assert.match(out, /\n! birch +offline +- +- .*\n {2}ash +relay +- +\+12 ms/);
  const told = await runOn({ status: { neighbours: [there, AWAY] } }, "peers", "--json");
  assert.is(told.json().schema, "edso.peers/1");
});

doctor(
  "a report contains what was shown, is written only after confirmation, and holds no household data",
  () =>
    withTemporaryDirectory(async (directory) => {
      const out = join(directory, "report.json");
      const event = { event: "meter.other", unitId: 2, serial: "secret", origin: "a /secret/path" };
      const journal = async function* () {
        for (const message of [JSON.stringify(event), "secret"])
          yield { cursor: "", atMs: 0, priority: 3, message };
      };
      const given = {
        status: { neighbours: [AWAY] },
        machine: { journal },
        yaml: `${YAML}mqtt: { url: "mqtt://secret" }`,
      };
      const refused = await runOn(given, "report", "--out", out);
      assert.match(refused.error, "SUPPORT_UNCONFIRMED");
      assert.not.ok(existsSync(out));
      const shown = (await runOn({ ...given, more: { answers: ["y"] } }, "report", "--out", out)).out;
      assert.is(await readFile(out, "utf8"), shown);
      const { system: _, ...report } = reportView.parse(JSON.parse(shown));
      assert.equal([report.config["lines.0.baudRate"], report.log[1]?.["facts.unitId"]], [9600, 2]);
      assert.not.match(JSON.stringify(report), /secret|dep1|birch|192\.0|1200|meter1|\/dev|street/);
    }),
);

doctor("a report withholds an M-Bus secondary address, because it is the meter's serial number", () => {
  const meters = [{ unitId: 250 }, { unitId: 12_345_678 }];
  assert.equal(Object.values(allowed({ meters }, "meters.unitId")), [250, "withheld"]);
});

doctor.run();

function runOn({ status = {}, machine, yaml = YAML, more }: Case, ...words: readonly string[]) {
  const asked = async () =>
    status === null
      ? Promise.reject(new AgentError("API_UNREACHABLE"))
      : { ...statusAt(3), meters: METERS, ...status };
  return withTemporaryDirectory(async (directory) => {
    await writeConfig(directory, yaml);
    await writeFile(join(directory, "genesis.cbor"), "");
    const agentClient = () => ({ status: asked }) as unknown as LocalApi;
    return edso([...words, "--data", directory], {
      agentClient,
      machine: { ...SOUND_MACHINE, ...machine },
      ...more,
    });
  });
}
