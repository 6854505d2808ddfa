/** Checks that need the running agent: its clock, its neighbours and its ledger. */

import type { Finding } from "../../../api/diagnostics.ts";
import type { StatusView } from "../../../api/status.ts";
import { isPublicHost } from "../../../core/membership/publicAddress.ts";
import type { Machine } from "../../../ports/machine.ts";
import { clockText, faultText, localTime, regionText, releasesText, votersText } from "../statusText.ts";
import { findingsOf } from "./finding.ts";

type Neighbour = NonNullable<StatusView["neighbours"]>[number];

/** Maximum number of offline neighbours to probe. If more are offline, they probably have a common cause. */
const MAX_PROBED = 8;
const MAX_ADDRESSES_PROBED = 4;
const DIRECT_ADDRESS = /^\/(?:ip[46]|dns[46]?)\/([^/]+)\/tcp\/(\d+)(?:\/p2p\/\w+)?$/;
/** Matches an IP address, and a name that only the local network resolves. */
const NO_PUBLIC_NAME = /^[\d.]+$|:|\.local$|^[^.]+$/;
/**
 * The check under which each of the agent's error codes is listed. All other codes are listed under `agent`.
 */
const CHECK_OF: readonly (readonly [RegExp, Finding["check"]])[] = [
  [/^CLOCK_/, "clock"],
  [/^(DISK|STORE|JOURNAL)_/, "disk"],
  [/^(REACH|NEIGHBOUR|NETWORK|PEERS?)_/, "peers"],
  [/^KEY_/, "keys"],
  [/^SENDER_/, "region"],
  [/^(METER|DRIVER)_/, "meter"],
  [/^(LEDGER|OUTBOX|RULES|EPOCH|POLICY|PRICES)_/, "ledger"],
];
const PEERS = findingsOf("peers");

/** Converts the agent's faults into findings. */
export function agentFindingsOf(status: StatusView): readonly Finding[] {
  return status.health.faults.map((fault) => ({
    check: CHECK_OF.find(([codes]) => codes.test(fault.code))?.[1] ?? "agent",
    state: fault.severity === "error" ? "fail" : "warn",
    says: faultText(fault, status.now),
    code: fault.code,
    next: fault.next,
    // An accepted home only has to wait.
    ...(fault.code === "NOT_ADMITTED" && status.admission && { state: "ok", next: null }),
  }));
}

/** Names the neighbours' releases. It is not under `peers`, where a lost quorum replaces every passed finding. */
export function checkReleases(status: StatusView | null): readonly Finding[] {
  const releases = status && releasesText(status);
  return releases ? [findingsOf("agent").ok(`neighbours: ${releases}`)] : [];
}

/** Describes the clock, unless the agent warns of it. */
export function checkClock(status: StatusView): readonly Finding[] {
  if (status.health.faults.some(({ part, severity }) => part === "clock" && severity !== "info")) return [];
  return [findingsOf("clock").ok(`${clockText(status)}, ${localTime(status.now)}`)];
}

export function checkLedger({ ledger }: StatusView): readonly Finding[] {
  return [findingsOf("ledger").ok(`height ${ledger.height}, settling`)];
}

/** Describes the uploads, unless they are off or the agent reports their failure. */
export function checkRegion(status: StatusView | null): readonly Finding[] {
  if (status?.region === undefined || status.region.failure !== null) return [];
  const state = status.region.lastContact === null ? "unknown" : "ok";
  return [findingsOf("region")[state](regionText(status.region))];
}

/** Counts the voters, and looks for the reason why each offline neighbour is offline. */
export async function checkPeers(status: StatusView, machine: Machine): Promise<readonly Finding[]> {
  const lost = status.health.faults.flatMap(({ code, subject }) => (code === "PEER_OFFLINE" ? subject : []));
  const offline = status.neighbours.filter(({ name }) => lost.includes(name));
  const isSpread = status.routes.spansNetworks;
  const probes = offline.slice(0, MAX_PROBED).map((one) => probeOfflineNeighbour(one, isSpread, machine));
  const more = offline.length - MAX_PROBED;
  return [
    PEERS.ok(votersText(status.voters)),
    ...(await Promise.all(probes)).flat(),
    ...(more > 0 ? [PEERS.unknown(`${more} more are offline and were not probed; see \`edso peers\``)] : []),
  ];
}

/**
 * Probes an offline neighbour's addresses, and reports the one on which the connection got furthest.
 *
 * @param isSpread true if the street has several networks, so that a private address may be another home's
 */
async function probeOfflineNeighbour(
  { name, addresses }: Neighbour,
  isSpread: boolean,
  machine: Machine,
): Promise<readonly Finding[]> {
  const known = addresses.map((address) => DIRECT_ADDRESS.exec(address)).filter((found) => found !== null);
  const direct = known.filter(
    ([, host = ""]) => !isSpread || isPublicHost(host) || !NO_PUBLIC_NAME.test(host),
  );
  if (direct.length === 0 && known.length > 0)
    return [PEERS.unknown(`${name} was not probed, because its addresses are valid only in its own network`)];

  const probes = await Promise.all(
    direct.slice(0, MAX_ADDRESSES_PROBED).map(async ([, host = "", port]) => ({
      says: `${name} at ${host} port ${port}`,
      outcome: await machine.dial(host, Number(port)),
    })),
  );
  const [answers, refuses, silent] = ["answers", "refuses", "silent"].map((wanted) =>
    probes.find(({ outcome }) => outcome === wanted),
  );
  if (answers) return [PEERS.warn("PEER_NOT_LINKED", `${answers.says} accepts connections`)];
  if (refuses) return [PEERS.warn("PEER_REFUSES", `${refuses.says} refuses connections`)];
  if (silent) return [PEERS.warn("PEER_SILENT", `${silent.says} does not respond`)];
  return probes
    .slice(0, 1)
    .map(({ says }) => PEERS.warn("PEER_NO_ADDRESS", `${says} has an unknown host name`));
}
