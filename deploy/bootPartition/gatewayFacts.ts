/** Collects the information about the running gateway that goes into status.txt. */

import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { hostname } from "node:os";
import { join } from "node:path";
import { updateReport } from "../../agent/adapters/systemd/updateReport.ts";
import { nameFaults } from "../../agent/app/doctor/nameFaults.ts";
import { ownClaimCode } from "../../agent/config/stored/claimCodeFile.ts";
import { OwnerFiles } from "../../agent/config/stored/ownerFiles.ts";
import { readOwnNames } from "../../agent/config/stored/ownNames.ts";
import { SHORT_CODE_BYTES, showShortCode } from "../../agent/core/membership/shortCode.ts";
import { admittedAddresses } from "./admittedAddresses.ts";
import { agentProblems } from "./agentProblems.ts";
import { asUser, ownerIn } from "./asUser.ts";
import { readHousehold, STATE, USER } from "./household.ts";
import type { Problem } from "./refusal.ts";
import { textIfAny } from "./smallFiles.ts";
import type { GatewayFacts } from "./statusText.ts";

const UPDATE = "run/edso-update";
/** @source deploy/deb/files/libexec/system-update */
const SYSTEM_UPDATE_REPORTS = [`${UPDATE}/system-undone.json`, `${UPDATE}/system.json`];
const STOPPED: Problem = {
  what: "The agent is not running.",
  why: "its meters are not being read",
  next: "run `sudo edso doctor`",
};
const NOT_ADMITTED: Problem = {
  what: "the web UI cannot be opened on this network",
  why: "it accepts only private addresses, and the router has not given the gateway one",
  next: "turn on the router's DHCP server for IPv4, or admit this network as docs/reference/web-ui.md describes",
};

/** The gateway's addresses and the problems of its network. */
export type NetworkState = { readonly addresses: readonly string[]; readonly problems: readonly Problem[] };

/**
 * Collects the gateway's current state.
 *
 * @param root the root of the file system; service states are only available if it is `/`
 */
export async function gatewayFacts(root: string, network: NetworkState): Promise<GatewayFacts> {
  const isRunning = root === "/";
  const owner = ownerIn(root, USER);
  const household = owner === undefined ? ({ kind: "none" } as const) : await readHousehold(root, owner);
  const state = join(root, STATE);
  const drawn = () => randomBytes(SHORT_CODE_BYTES);
  // On a full disk, a new setup code cannot be stored. That must not prevent the rest of the report.
  const code =
    owner === undefined ? null : await asUser(owner, () => ownClaimCode(state, drawn).catch(() => null));
  const firstCode = () => new OwnerFiles(state, randomBytes).firstCode().catch(() => null);
  const agent = isRunning ? unitProperty("edso.service", "ActiveState") : null;
  const isStopped = household.kind === "made" && household.isInStreet && agent !== null && agent !== "active";
  const faults = owner === undefined ? [] : await asUser(owner, async () => agentProblems(root));
  const ownerCode = owner === undefined ? null : await asUser(owner, firstCode);

  const { problems, ...place } = placeOnNetwork(root, network);
  return {
    ...place,
    problems: [
      ...problems,
      ...(isStopped ? [STOPPED] : faults),
      ...SYSTEM_UPDATE_REPORTS.flatMap((report) => systemUpdateProblems(join(root, report))),
    ],
    household,
    // Every user of Raspberry Pi OS can read the boot partition, so it shows no code once there is a password.
    code: code === null || ownerCode === null ? null : showShortCode(code),
    agent,
    update: await lastUpdate(root),
  };
}

/** Returns the gateway's names and addresses, and what keeps a browser from reaching it. */
function placeOnNetwork(
  root: string,
  network: NetworkState,
): Pick<GatewayFacts, "hostName" | "localName" | "pageHost" | "addresses" | "problems"> {
  const hostName = root === "/" ? hostname() : (textIfAny(join(root, "etc/hostname")) ?? "edso").trim();
  const names = readOwnNames(hostName, root);

  // An administrator may have admitted further networks, so systemd is asked for the ranges in force.
  const { addresses } = network;
  const allowed = root === "/" ? unitProperty("edso-page.socket", "IPAddressAllow") : null;
  const [admitted = null] = admittedAddresses(addresses, allowed ?? "");
  const isShut = addresses.length > 0 && admitted === null;

  return {
    hostName,
    localName: names.used,
    pageHost: addresses.length > 0 ? admitted : `${names.used ?? names.wanted}.local`,
    addresses,
    problems: [...network.problems, ...(isShut ? [NOT_ADMITTED] : []), ...nameFaults(names)],
  };
}

/** Returns why an update of the operating system has failed or was undone. A missing internet connection shows so. */
function systemUpdateProblems(path: string): readonly Problem[] {
  try {
    const { what, why, next } = JSON.parse(textIfAny(path) ?? "{}");
    return typeof what === "string" ? [{ what, why: String(why), next: String(next) }] : [];
  } catch {
    return [];
  }
}

/** Returns the result of the last update as the agent reports it, or null if there is none. */
async function lastUpdate(root: string): Promise<GatewayFacts["update"]> {
  const last = await updateReport(join(root, UPDATE), root).last();
  return last && { isWell: last.code === null, what: last.what, why: last.why ?? "", next: last.next ?? "" };
}

function unitProperty(unit: string, name: string): string | null {
  try {
    const args = ["show", `--property=${name}`, "--value", unit];
    return execFileSync("systemctl", args, { encoding: "utf8" }).trim();
  } catch {
    return null;
  }
}
