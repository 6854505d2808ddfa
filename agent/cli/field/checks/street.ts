/** Checks that need the running agent: its clock, its neighbours and its ledger. */
import type { Finding } from "../../../api/diagnostics.ts";
import type { StatusView } from "../../../api/status.ts";
import type { Machine } from "../../../ports/machine.ts";
import { votersText } from "../peers.ts";
import { findingsOf } from "./finding.ts";

type Neighbour = NonNullable<StatusView["neighbours"]>[number];

/** Maximum number of offline neighbours to probe. If more are offline, they probably have a common cause. */
const MAX_PROBED = 8;
const MAX_ADDRESSES_PROBED = 4;
const DIRECT_ADDRESS = /^\/(?:ip[46]|dns[46]?)\/([^/]+)\/tcp\/(\d+)(?:\/p2p\/\w+)?$/;
/**
 * The check under which each of the agent's error codes is listed. All other codes are listed under `agent`.
 */
const CHECK_OF: readonly (readonly [RegExp, Finding["check"]])[] = [
  [/^CLOCK_/, "clock"],
  [/^(DISK|STORE|JOURNAL)_/, "disk"],
  [/^(REACH|NEIGHBOUR)_/, "peers"],
  [/^KEY_/, "keys"],
  [/^METER_/, "meter"],
  [/^(LEDGER|RULES|EPOCH|POLICY|PRICES)_/, "ledger"],
];
const PEERS = findingsOf("peers");

/** Converts the problems that the agent itself reports into findings. */
export function agentFindingsOf(status: StatusView): readonly Finding[] {
  const { hindrances, notices = [], reach = [], update, clock } = status;
  const findingOf = (state: Finding["state"], code: string, says: string, next: string | null): Finding => {
    const check = CHECK_OF.find(([codes]) => codes.test(code))?.[1] ?? "agent";
    return {
      check,
      state: check === "clock" && clock === "unsynchronised" ? "fail" : state,
      says,
      code,
      next,
    };
  };
  return [
    ...hindrances.map(({ code, because, next }) => findingOf("fail", code, because, next)),
    ...[...notices, ...reach].flatMap(({ code, says, next }) =>
      next === null ? [] : [findingOf("warn", code, says, next)],
    ),
    ...(update?.code ? [findingOf("warn", update.code, `${update.what}: ${update.why}`, update.next)] : []),
  ];
}

export function checkClock({ clock, now, notices = [] }: StatusView): readonly Finding[] {
  // The agent's own notice already gives the cause and the fix.
  if (notices.some(({ code }) => code === "CLOCK_JUMPED")) return [];
  const { ok, fail } = findingsOf("clock");
  return [clock === "unsynchronised" ? fail("CLOCK_NOT_SET") : ok(`${clock}, ${now}`)];
}

export function checkLedger({ ledger, sync, settlement }: StatusView): readonly Finding[] {
  const { ok, warn, fail } = findingsOf("ledger");
  const height = `height ${ledger.height}`;
  if (sync.behindBy > 0) return [warn("LEDGER_CATCHES_UP", `${height}, ${sync.behindBy} behind the others`)];
  if (settlement.state === "settling") return [ok(`${height}, settling`)];
  return [fail("LEDGER_STANDS", `${height}, nothing settled since ${settlement.since}`)];
}

export async function checkPeers(status: StatusView, machine: Machine): Promise<readonly Finding[]> {
  const { neighbours = [] } = status;
  // An indirectly reachable neighbour counts as online for a whole interval. Without any connection, however,
  // no messages can arrive from it.
  const isCutOff = neighbours.length > 0 && neighbours.every(({ state }) => state !== "connected");
  const lost = neighbours.filter(({ state, isVoter }) => isCutOff && isVoter && state === "heard");
  const voters = { ...status.voters, connected: status.voters.connected - lost.length };
  const reach = votersText(voters);
  const offline = neighbours.filter(({ state }) => isCutOff || state === "away");
  const more = offline.length - MAX_PROBED;
  return [
    voters.connected >= voters.quorum ? PEERS.ok(reach) : PEERS.fail("PEERS_TOO_FEW", reach),
    ...(await Promise.all(
      offline.slice(0, MAX_PROBED).map((neighbour) => probeOfflineNeighbour(neighbour, machine)),
    )),
    ...(more > 0 ? [PEERS.unknown(`${more} more are offline and were not probed; see \`edso peers\``)] : []),
  ];
}

/** Probes an offline neighbour's addresses, and reports the one on which the connection got furthest. */
async function probeOfflineNeighbour({ name, addresses }: Neighbour, machine: Machine): Promise<Finding> {
  const direct = addresses.map((address) => DIRECT_ADDRESS.exec(address)).filter((found) => found !== null);
  const probes = await Promise.all(
    direct.slice(0, MAX_ADDRESSES_PROBED).map(async ([, host = "", port]) => ({
      says: `${name} is offline; ${host} port ${port}`,
      outcome: await machine.dial(host, Number(port)),
    })),
  );
  const [answers, refuses, silent] = ["answers", "refuses", "silent"].map((wanted) =>
    probes.find(({ outcome }) => outcome === wanted),
  );
  if (answers) return PEERS.warn("PEER_NOT_LINKED", `${answers.says} accepts connections`);
  if (refuses) return PEERS.warn("PEER_REFUSES", `${refuses.says} refuses connections`);
  if (silent) return PEERS.warn("PEER_SILENT", `${silent.says} does not respond`);
  return PEERS.warn("PEER_NO_ADDRESS", `${name} is offline and has no direct address`);
}
