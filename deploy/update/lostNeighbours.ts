/**
 * Keeps a gateway from updating its operating system after a neighbour has gone offline, because the same update may be
 * the cause. It relies only on who is online, so it works with neighbours of any release.
 *
 * @source docs/reference/installation.md, "Turns"
 */
import { readFile } from "node:fs/promises";
import { DAY_MS } from "../../agent/core/units.ts";
import { replaceDurably } from "../../agent/files/durableFile.ts";
import type { AgentStatus } from "./health.ts";

/** A restart is shorter, and a failed trial is longer. The gateway looks every five minutes. */
const LOST_AFTER_MS = 540_000;
/** The time for an installer to notice a lost gateway, and for the archive to correct its package. */
const WAIT_MS = 7 * DAY_MS;
/** A home that is offline every night, or for weeks, causes only one wait. */
const FORGET_AFTER_MS = 14 * DAY_MS;
/** After waiting this long, the gateway relies on its own trial, unless a lost neighbour is still offline. */
const LONGEST_WAIT_MS = 21 * DAY_MS;

type Neighbours = NonNullable<AgentStatus["neighbours"]>;

/** What the gateway remembers of its neighbours' absences. */
export type Absences = {
  /** The neighbours that were offline at the last look, and since when. */
  readonly offline: readonly { readonly name: string; readonly sinceMs: number }[];
  /** The neighbours that were offline for longer than a restart, with the first and the last such time. */
  readonly lost: readonly { readonly name: string; readonly firstMs: number; readonly lastMs: number }[];
  /** Since when an update has been postponed, or null if none is. */
  readonly waitingSinceMs: number | null;
};

export const NO_ABSENCES: Absences = { offline: [], lost: [], waitingSinceMs: null };

/** Adds one look at the neighbours. Those that have left the street are forgotten. */
export function afterLook(known: Absences, neighbours: Neighbours, nowMs: number): Absences {
  const offline = neighbours
    .filter(({ state }) => state === "away")
    .map(({ name }) => known.offline.find((one) => one.name === name) ?? { name, sinceMs: nowMs });

  const lost = neighbours.flatMap(({ name }) => {
    const earlier = known.lost.find((one) => one.name === name && apart(one.lastMs, nowMs) < FORGET_AFTER_MS);
    const sinceMs = offline.find((one) => one.name === name)?.sinceMs ?? nowMs;
    if (apart(sinceMs, nowMs) < LOST_AFTER_MS) return earlier ?? [];
    return { name, firstMs: earlier?.firstMs ?? sinceMs, lastMs: nowMs };
  });

  return { ...known, offline, lost };
}

/** Returns why the update has to wait for another night, or null if it may take place now. */
export function reasonToWait({ offline, lost, waitingSinceMs }: Absences, nowMs: number): string | null {
  const recent = lost.filter(({ firstMs }) => apart(firstMs, nowMs) < WAIT_MS);
  const missing = recent.find(({ name }) => offline.some((one) => one.name === name));
  if (missing !== undefined) return `${missing.name} has not returned`;
  if (apart(waitingSinceMs ?? nowMs, nowMs) >= LONGEST_WAIT_MS) return null;

  const [returned] = recent;
  if (returned !== undefined) return `${returned.name} was offline for long enough to have undone an update`;

  const restarting = offline.find(({ name }) => !lost.some((one) => one.name === name));
  return restarting === undefined ? null : `${restarting.name} is offline`;
}

/** Stores one look at the neighbours in the file at `path`. Without an agent, nothing is known of them. */
export async function noteNeighbours(status: AgentStatus | null, path: string, nowMs: number): Promise<void> {
  if (status === null) return;

  const known = await readAbsences(path);
  await store(path, known, afterLook(known, status.neighbours ?? [], nowMs));
}

/** Looks at the neighbours once more, and returns {@link reasonToWait}. */
export async function systemPostponement(
  status: AgentStatus | null,
  path: string,
  nowMs: number,
): Promise<string | null> {
  const known = await readAbsences(path);
  const absences = status === null ? known : afterLook(known, status.neighbours ?? [], nowMs);
  const why = reasonToWait(status === null ? { ...absences, offline: [] } : absences, nowMs);

  const waitingSinceMs = known.waitingSinceMs ?? nowMs;
  await store(path, known, why === null ? afterWait(absences, nowMs) : { ...absences, waitingSinceMs });
  return why;
}

/** Ends every neighbour's week, so that the restart does not wait again for what the installation has waited for. */
function afterWait(absences: Absences, nowMs: number): Absences {
  const lost = absences.lost.map((one) => ({ ...one, firstMs: Math.min(one.firstMs, nowMs - WAIT_MS) }));
  return { ...absences, lost, waitingSinceMs: null };
}

/** A time in the future comes from a wrong clock, and must not cause an endless wait. */
function apart(oneMs: number, otherMs: number): number {
  return Math.abs(otherMs - oneMs);
}

async function readAbsences(path: string): Promise<Absences> {
  try {
    const absences: Absences = JSON.parse(await readFile(path, "utf8"));
    return Array.isArray(absences.offline) && Array.isArray(absences.lost) ? absences : NO_ABSENCES;
  } catch {
    return NO_ABSENCES;
  }
}

/** A full disk must not end a wait, so a failure only causes a warning. */
async function store(path: string, before: Absences, after: Absences): Promise<void> {
  const text = JSON.stringify(after);
  if (text === JSON.stringify(before)) return;

  await replaceDurably(path, `${text}\n`).catch((error: Error) => {
    process.stderr.write(`edso: the neighbours' absences could not be saved: ${error.message}\n`);
  });
}
