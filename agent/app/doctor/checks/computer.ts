/**
 * Checks of the computer that work without an agent: file ownership, power supply, disk space and TCP ports.
 */
import { lstat, readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import type { Finding } from "../../../api/diagnostics.ts";
import type { StatusView } from "../../../api/status.ts";
import type { Config } from "../../../config/settings/schema.ts";
import type { Machine } from "../../../ports/machine.ts";
import { hasLeft } from "../hasLeft.ts";
import { findingsOf } from "./finding.ts";

const MIB = 1_048_576;
/**
 * The threshold for the low-space warning. It is several times the limit at which the agent stops voting,
 * which leaves weeks to act.
 */
const LOW_SPACE_BYTES = 256 * MIB;
/** Limit for the directory walk. A gateway creates a few thousand files in ten years. */
const MAX_FILES = 20_000;
const LARGEST_SHOWN = 3;

type DataFile = { readonly path: string; readonly uid: number; readonly bytes: number };

/**
 * Checks that all files have the same owner. A command that was run as root leaves files that the agent
 * cannot open.
 */
export async function checkOwnership({ dataDirectory }: Config): Promise<readonly Finding[]> {
  const { ok, fail } = findingsOf("rights");
  const { uid } = await stat(dataDirectory);
  const foreign = (await filesIn(dataDirectory)).filter((file) => file.uid !== uid);
  const [first] = foreign;
  if (first === undefined) return [ok(`all files in ${dataDirectory} have the same owner`)];
  const more = foreign.length > 1 ? ` and ${foreign.length - 1} more` : "";
  return [fail("DATA_OTHER_OWNER", `another user owns ${join(dataDirectory, first.path)}${more}`)];
}

export async function checkPower(machine: Machine): Promise<readonly Finding[]> {
  const { ok, unknown, warn, fail } = findingsOf("power");
  const supply = await machine.power();
  if (supply === null) return [unknown("this board has no under-voltage sensor (rpi_volt)")];
  if (supply.isLow) return [fail("POWER_LOW")];
  if (supply.dips === null) return [ok("no under-voltage now; run as root to check for earlier events")];
  return [
    supply.dips === 0
      ? ok("no under-voltage since boot")
      : warn("POWER_LOW", `under-voltage events since boot: ${supply.dips}`),
  ];
}

export async function checkDisk({ dataDirectory }: Config, machine: Machine): Promise<readonly Finding[]> {
  const { ok, warn, fail } = findingsOf("disk");
  const { freeBytes, isWritable } = await machine.disk(dataDirectory);
  if (!isWritable) return [fail("DISK_READ_ONLY")];
  if (freeBytes >= LOW_SPACE_BYTES) return [ok(`${mib(freeBytes)} free`)];
  const largest = largestOf(await filesIn(dataDirectory));
  return [warn("DISK_FILLING", `${mib(freeBytes)} free; largest in ${dataDirectory}: ${largest}`)];
}

/** Checks that the agent listens on its configured TCP ports. `status` is null if no agent is running. */
export async function checkPorts(
  { listen }: Config,
  status: StatusView | null,
  machine: Machine,
): Promise<readonly Finding[]> {
  const { ok, warn, fail } = findingsOf("ports");
  const wanted = listen.map((address) => Number(/\/tcp\/(\d+)/.exec(address)?.[1]));
  const listening = await machine.listening();
  const own = listening.filter(({ port }) => wanted.includes(port));

  if (status === null && own.length > 0)
    return [fail("TRANSPORT_LISTEN", `port ${own[0]?.port} is in use, but no agent responds`)];
  if (status !== null && own.length === 0 && !wanted.includes(0))
    return [warn("CONFIG_NOT_IN_USE", `the agent is not listening on port ${wanted.join(", ")}`)];

  // Listening only on loopback is a fault only where it keeps the neighbours away.
  const isMember = status !== null && !status.admission && !hasLeft(status);
  const isAlone = isMember && status.voters.connected < status.voters.quorum;
  if (isAlone && own.length > 0 && own.every(({ isLoopback }) => isLoopback))
    return [warn("LISTEN_LOOPBACK")];

  const open = new Set(listening.flatMap(({ port, isLoopback }) => (isLoopback ? [] : [port])));
  return [ok(`open to the network: ${[...open].sort((a, b) => a - b).join(", ") || "none"}`)];
}

/**
 * Lists the files in a directory tree, without following symbolic links. Entries that disappear and
 * subdirectories that cannot be read are skipped.
 */
async function filesIn(directory: string): Promise<readonly DataFile[]> {
  const files: DataFile[] = [];
  const paths = (await readdir(directory)).filter((name) => name !== "lost+found");
  for (const path of paths) {
    if (files.length >= MAX_FILES) break;
    const found = await lstat(join(directory, path)).catch(() => null);
    if (found === null) continue;
    files.push({ path, uid: found.uid, bytes: found.size });
    const inside = found.isDirectory() ? await readdir(join(directory, path)).catch(() => []) : [];
    paths.push(...inside.slice(0, MAX_FILES).map((name) => join(path, name)));
  }
  return files;
}

function largestOf(files: readonly DataFile[]): string {
  const sums = new Map<string, number>();
  for (const { path, bytes } of files) {
    const [top = path] = path.split("/");
    sums.set(top, (sums.get(top) ?? 0) + bytes);
  }
  const largest = [...sums].sort(([, a], [, b]) => b - a).slice(0, LARGEST_SHOWN);
  return largest.map(([name, bytes]) => `${name} ${mib(bytes)}`).join(", ");
}

function mib(bytes: number): string {
  return `${Math.floor(bytes / MIB)} MiB`;
}
