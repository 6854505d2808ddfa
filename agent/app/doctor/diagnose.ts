/**
 * Runs all checks of a gateway, with causes before their effects. If a check throws, the error becomes a
 * finding and the other checks still run.
 */

import type { Finding } from "../../api/diagnostics.ts";
import type { StatusView } from "../../api/status.ts";
import {
  configHiddenBy,
  configPath,
  type GatewayFlags,
  mayBeThere,
} from "../../config/settings/configPath.ts";
import type { Config } from "../../config/settings/schema.ts";
import type { MeterAccess } from "../dependencies.ts";
import { whileStarting } from "../failures/whileStarting.ts";
import { configOf } from "../meters/checkedConfig.ts";
import { checkDisk, checkOwnership, checkPorts, checkPower } from "./checks/computer.ts";
import { findingsOf } from "./checks/finding.ts";
import { checkLine, type Examined } from "./checks/lines.ts";
import { checkNames, checkTrial, checkWebUi } from "./checks/services.ts";
import {
  agentFindingsOf,
  checkClock,
  checkLedger,
  checkPeers,
  checkRegion,
  checkReleases,
} from "./checks/street.ts";
import { hasLeft } from "./hasLeft.ts";

/**
 * Timeout for the agent's response. A board that is under-powered or catching up responds slowly, but is
 * still working.
 */
const STATUS_TIMEOUT_MS = 30_000;

/**
 * The findings, with the configuration and status that they are based on. Each of those is null if it could
 * not be read.
 */
export type Diagnosis = {
  readonly config: Config | null;
  readonly status: StatusView | null;
  readonly findings: readonly Finding[];
};

type Asked = { readonly status: StatusView | null; readonly agent: Finding; readonly isStarting?: boolean };
type Found = readonly Finding[] | Promise<readonly Finding[]>;
type Check = readonly [Finding["check"], () => Found];

export async function diagnose(flags: GatewayFlags, dependencies: MeterAccess): Promise<Diagnosis> {
  const file = configPath(flags, dependencies.env);
  const hidden = configHiddenBy(file) === null ? [] : [findingsOf("config").warn("CONFIG_HIDDEN")];
  const trial = await checkTrial(dependencies.machine);
  let config: Config;
  try {
    config = configOf(flags, dependencies);
  } catch (error) {
    const findings = [
      ...trial,
      ...hidden,
      findingsOf("config").thrown(error),
      ...(await checkPower(dependencies.machine)),
      ...(await checkWebUi(dependencies.machine)),
      ...(await checkNames(dependencies.machine)),
    ];
    return { config: null, status: null, findings };
  }
  const asked = await askAgent(config, dependencies);
  const { status } = asked;
  const complaints = status === null ? [] : agentFindingsOf(status);
  const findings = [...trial, findingsOf("config").ok(file), ...hidden];
  for (const [check, run] of checksOf({ config, status, flags, dependencies }, asked)) {
    const own = await (async () => run())().catch((error) => [findingsOf(check).thrown(error)]);
    findings.push(
      ...reconciled(
        own,
        complaints.filter((complaint) => complaint.check === check),
      ),
    );
  }
  return { config, status, findings };
}

/** Merges a check's own findings with the faults that the agent reports, which take precedence. */
function reconciled(own: readonly Finding[], reported: readonly Finding[]): readonly Finding[] {
  const isOverruled = ({ state, code }: Finding) =>
    reported.some((one) => one.code === code || (state === "ok" && one.state === "fail"));
  const kept = own.filter((one) => !isOverruled(one));
  return [
    ...kept.filter(({ state }) => state === "ok"),
    ...reported,
    ...kept.filter(({ state }) => state !== "ok"),
  ];
}

function checksOf(examined: Examined, { agent, isStarting }: Asked): readonly Check[] {
  const { config, status, dependencies } = examined;
  const { machine } = dependencies;
  const ofAgent = (check: Finding["check"], run: (status: StatusView) => Found): Check => [
    check,
    () =>
      status === null ? [findingsOf(check).unknown("not checked, because no agent responds")] : run(status),
  ];
  const ofMember: typeof ofAgent = (check, run) =>
    ofAgent(check, (reported) => {
      if (reported.admission) return [findingsOf(check).unknown("not checked until this home is active")];
      return hasLeft(reported)
        ? [findingsOf(check).unknown("not checked, because this home has left")]
        : run(reported);
    });
  // A starting agent is about to open its TCP and serial ports, so a check would give wrong results or block
  // the agent.
  const unlessStarting = (check: Finding["check"], run: () => Found): Check => [
    check,
    isStarting ? () => [findingsOf(check).unknown("not checked while the agent is starting")] : run,
  ];
  return [
    ["power", () => checkPower(machine)],
    ["disk", () => checkDisk(config, machine)],
    ["rights", () => checkOwnership(config)],
    [
      "keys",
      () => dependencies.verifyKeys(config).then(() => [findingsOf("keys").ok("keys valid, permissions OK")]),
    ],
    unlessStarting("ports", () => checkPorts(config, status, machine)),
    ["agent", () => [agent, ...checkReleases(status)]],
    ["web", () => checkWebUi(machine)],
    ["name", () => checkNames(machine)],
    ...config.lines.map((line) => unlessStarting("port", () => checkLine(line, examined))),
    // The meters were checked with their buses. This entry shows what the agent reports about them.
    ["meter", () => []],
    ofAgent("clock", checkClock),
    ofMember("peers", (reported) => checkPeers(reported, machine)),
    ofMember("ledger", checkLedger),
    ["region", () => checkRegion(status)],
  ];
}

/** Requests the status, and returns it with a finding that says how the agent responded. */
export async function askAgent(
  { api, genesisFile }: Config,
  { agentClient, nowMs }: MeterAccess,
): Promise<Asked> {
  const { ok, fail, thrown } = findingsOf("agent");
  try {
    const status = await agentClient(api.socket, { timeoutMs: STATUS_TIMEOUT_MS }).status();
    return { status, agent: ok(`${status.name}, edso ${status.version}, ${status.participation}`) };
  } catch (error) {
    const start = (await whileStarting(error, nowMs()))?.detail;
    if (start !== undefined)
      return { status: null, agent: fail("AGENT_SILENT", `${start.why}`, `${start.fix}`), isStarting: true };
    if (!mayBeThere(genesisFile)) return { status: null, agent: fail("FOUNDING_NO_STREET") };
    const reported = thrown(error);
    return {
      status: null,
      agent: reported.code === "API_UNREACHABLE" ? fail("AGENT_SILENT", reported.says) : reported,
    };
  }
}
