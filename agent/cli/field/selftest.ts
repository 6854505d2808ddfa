/**
 * `edso selftest`: tests a gateway's hardware, and writes a report to send in. The running agent accesses the
 * devices, because a shell has other rights than the service.
 */

import { release } from "node:os";
import { Command } from "commander";
import type { Finding } from "../../api/diagnostics.ts";
import type { ProbeView, SelftestReport, SelftestView } from "../../api/selftest.ts";
import type { StatusView } from "../../api/status.ts";
import { checkPower } from "../../app/doctor/checks/computer.ts";
import { findingsOf } from "../../app/doctor/checks/finding.ts";
import {
  checkAutoConnect,
  checkBoard,
  checkMemoryLimit,
  checkProbedDisk,
  checkProbedMeter,
  checkProbedPort,
  checkRtc,
  checkService,
  checkTimeSource,
  checkWatchdogs,
} from "../../app/doctor/checks/hardware.ts";
import { askAgent } from "../../app/doctor/diagnose.ts";
import { ALLOWED, allowed, reportText, systemFacts } from "../../app/doctor/supportReport.ts";
import { AppError } from "../../app/failures/appError.ts";
import { configOf } from "../../app/meters/checkedConfig.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import type { Config } from "../../config/settings/schema.ts";
import type { Supervision } from "../../ports/machine.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { print } from "../shared/terminal/print.ts";
import { findingText } from "./doctor.ts";

type SelftestFlags = GatewayFlags & { readonly out?: string; readonly json?: boolean };
/** What the agent measured, or the finding that says why it did not. */
type AgentTest =
  | { readonly kind: "ran"; readonly config: Config; readonly status: StatusView; readonly probe: ProbeView }
  | { readonly kind: "not-run"; readonly config: Config | null; readonly cause: Finding };

/** The agent limits its meter and disk tests to two minutes, and the last read may take another. */
const PROBE_TIMEOUT_MS = 300_000;
const CREATE_STREET =
  "finish the setup wizard, or create a street for this test with `edso street create --alone`";
const CHECKS_OF_AGENT = ["port", "meter", "disk", "clock", "rtc", "connect"] as const;
/** The measurements that may appear in the report. None is a name, a serial number, a path or a reading. */
const MEASURED = `ports.isSerial ports.errno ports.isConsole meters.definition meters.unitId meters.reads
  meters.badResponses meters.slowestMs meters.code disk.outcome disk.errno disk.writtenBytes disk.medianFlushMs
  disk.slowestFlushMs rtc.agrees rtc.aheadMs hardware.timeoutMs hardware.resetAgoMs service.timeoutMs
  service.resetAgoMs memoryLimit.bytes memoryLimit.isEnforced autoConnect.dht autoConnect.obstacle autoConnect.isSymmetric
  autoConnect.isFindable`;

export function selftestCommand(dependencies: MeterDependencies): Command {
  return withGateway(new Command())
    .option("--out <file>", "file for the report (default: edso-selftest-TIME.json)")
    .option("--json", "print the result as JSON")
    .action(async (flags: SelftestFlags) => {
      const { findings, report } = await selftest(flags, dependencies);
      const time = new Date(dependencies.nowMs()).toISOString().replace(/[-:]|\.\d+/g, "");
      const path = flags.out ?? `edso-selftest-${time}.json`;
      const view: SelftestView = { schema: "edso.selftest/1", findings, report: path };
      // The results are shown first, so that they are not lost if the file cannot be written.
      print(flags, dependencies, view, () => {
        const lines = findings.map((one) => findingText(one, dependencies.terminal));
        return `${lines.join("")}\n${summaryOf(findings)}\n`;
      });
      await writeNewFile(path, reportText(report));
      if (flags.json !== true)
        dependencies.terminal.error(`wrote ${path}, which has no secrets or readings; it was not sent\n`);
      const failed = checksIn("fail", findings);
      if (failed !== "") throw new AppError("SELFTEST_FAILED", { why: `failed checks: ${failed}` });
    });
}

async function selftest(flags: SelftestFlags, dependencies: MeterDependencies) {
  const { machine } = dependencies;
  const test = await testInAgent(flags, dependencies);
  const probe = test.kind === "ran" ? test.probe : null;
  const model = await machine.model();
  const supervision = await machine.supervision();
  const findings = [
    checkBoard(model, release()),
    // The supply is checked after the other tests, because their load may be what makes it dip.
    ...(await checkPower(machine)),
    ...findingsOfAgent(test, supervision),
    ...checkWatchdogs(supervision, probe !== null && supervision?.serviceProcessId === probe.processId),
    checkMemoryLimit(supervision),
  ];
  const report: SelftestReport = {
    schema: "edso.selftest-report/1",
    system: { ...systemFacts(dependencies.version, dependencies.nowMs()), model },
    config: allowed(test.config, ALLOWED.config),
    measured: allowed({ ...probe, ...supervision }, MEASURED),
    findings: findings.map((finding) => allowed(finding, ALLOWED.doctor)),
  };
  return { findings, report };
}

async function testInAgent(flags: SelftestFlags, dependencies: MeterDependencies): Promise<AgentTest> {
  let config: Config | null = null;
  try {
    config = configOf(flags, dependencies);
    const { status, agent } = await askAgent(config, dependencies);
    if (agent.code === "FOUNDING_NO_STREET")
      return { kind: "not-run", config, cause: { ...agent, next: CREATE_STREET } };
    if (status === null) return { kind: "not-run", config, cause: agent };
    if (flags.json !== true) dependencies.terminal.error("testing; this takes up to two minutes\n");
    const client = dependencies.agentClient(config.api.socket, { timeoutMs: PROBE_TIMEOUT_MS });
    return { kind: "ran", config, status, probe: await client.probeHardware() };
  } catch (error) {
    return { kind: "not-run", config, cause: findingsOf(config === null ? "config" : "agent").thrown(error) };
  }
}

function findingsOfAgent(test: AgentTest, supervision: Supervision | null): readonly Finding[] {
  if (test.kind === "not-run") {
    const why = "not checked, because no agent ran the tests";
    return [test.cause, ...CHECKS_OF_AGENT.map((check) => findingsOf(check).unknown(why))];
  }
  const { config, status, probe } = test;
  const orNone = (check: "port" | "meter", findings: readonly Finding[]) =>
    findings.length > 0 ? findings : [findingsOf(check).unknown("not checked, because none is configured")];
  return [
    checkService(probe, supervision),
    ...orNone("port", probe.ports.map(checkProbedPort)),
    ...orNone(
      "meter",
      probe.meters.map((meter) => checkProbedMeter(meter, status)),
    ),
    checkProbedDisk(probe.disk),
    ...checkTimeSource(status, config),
    checkRtc(probe, status, config),
    checkAutoConnect(probe),
  ];
}

function summaryOf(findings: readonly Finding[]): string {
  const labels = { fail: "Failed", warn: "Warnings", unknown: "Not checked" } as const;
  const others = (["fail", "warn", "unknown"] as const).flatMap((state) => {
    const checks = checksIn(state, findings);
    return checks === "" ? [] : [`${labels[state]}: ${checks}.`];
  });
  const passed = findings.filter(({ state }) => state === "ok").length;
  return [`${passed} of ${findings.length} checks passed.`, ...others].join(" ");
}

function checksIn(state: Finding["state"], findings: readonly Finding[]): string {
  return [...new Set(findings.flatMap((one) => (one.state === state ? [one.check] : [])))].join(", ");
}
