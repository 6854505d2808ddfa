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
/** A neighbour that has returned causes no second wait, until it has been online for this long. */
const FORGET_AFTER_MS = 14 * DAY_MS;
/** After waiting this long, the gateway relies on its own trial, unless neighbours are still offline. */
const LONG_WAIT_MS = 21 * DAY_MS;

type Neighbours = NonNullable<AgentStatus["neighbours"]>;

/** What the gateway remembers of its neighbours' absences. */
export type Absences = {
  /** The neighbours that were offline at the last look, since when, and whether they were lost in the day before. */
  readonly offline: readonly { readonly name: string; readonly sinceMs: number; readonly isDaily: boolean }[];
  /** The neighbours that were offline for longer than a restart, with the first and the last such time. */
  readonly lost: readonly { readonly name: string; readonly firstMs: number; readonly lastMs: number }[];
  /** The first and the last time that an update was postponed, or null if none is. */
  readonly postponed: { readonly firstMs: number; readonly lastMs: number } | null;
};

export const NO_ABSENCES: Absences = { offline: [], lost: [], postponed: null };

/** Adds one look at the neighbours. Those that have left the street are forgotten. */
export function afterLook(known: Absences, neighbours: Neighbours, nowMs: number): Absences {
  const offline = neighbours
    .filter(({ state }) => state === "away")
    .map(({ name }) => {
      const isDaily = known.lost.some((one) => one.name === name && apart(one.lastMs, nowMs) < DAY_MS);
      return known.offline.find((one) => one.name === name) ?? { name, sinceMs: nowMs, isDaily };
    });

  // Nothing is forgotten during a wait, so each neighbour has only one first absence in it.
  const isWaiting = waitingSinceMs(known, nowMs) !== null;
  const remembered = known.lost.filter(({ lastMs }) => isWaiting || apart(lastMs, nowMs) < FORGET_AFTER_MS);
  const lost = neighbours.flatMap(({ name }) => {
    const earlier = remembered.find((one) => one.name === name);
    const sinceMs = offline.find((one) => one.name === name)?.sinceMs ?? nowMs;
    if (apart(sinceMs, nowMs) < LOST_AFTER_MS) return earlier ?? [];
    return { name, firstMs: earlier?.firstMs ?? sinceMs, lastMs: nowMs };
  });

  return { ...known, offline, lost };
}

/** Decides the gateway's turn. `why` says why the update has to wait, and is null if it may take place now. */
export function afterTurn(known: Absences, nowMs: number): { absences: Absences; why: string | null } {
  const firstMs = waitingSinceMs(known, nowMs) ?? nowMs;
  const why = reasonToWait(known, apart(firstMs, nowMs), nowMs);
  if (why === null) return { absences: afterWait(known, nowMs), why };
  return { absences: { ...known, postponed: { firstMs, lastMs: nowMs } }, why };
}

/** Stores one look at the neighbours in the file at `path`. Without an agent, nothing is known of them. */
export async function noteNeighbours(status: AgentStatus | null, path: string, nowMs: number): Promise<void> {
  if (status === null) return;

  const known = await readAbsences(path);
  await store(path, known, afterLook(known, status.neighbours ?? [], nowMs));
}

/** Looks at the neighbours once more, and returns why the update has to wait, or null. */
export async function systemPostponement(
  status: AgentStatus | null,
  path: string,
  nowMs: number,
): Promise<string | null> {
  const known = await readAbsences(path);
  const seen = status === null ? { ...known, offline: [] } : afterLook(known, status.neighbours ?? [], nowMs);
  const { absences, why } = afterTurn(seen, nowMs);

  await store(path, known, status === null ? { ...absences, offline: known.offline } : absences);
  return why;
}

/** A wait also ends when somebody installs the update by hand, and must not count for a much later update. */
function waitingSinceMs({ postponed }: Absences, nowMs: number): number | null {
  return postponed !== null && apart(postponed.lastMs, nowMs) < FORGET_AFTER_MS ? postponed.firstMs : null;
}

function reasonToWait({ offline, lost }: Absences, waitedMs: number, nowMs: number): string | null {
  // A home that is switched off every night is missing only once it has stayed away for a whole day.
  const missing = offline.filter(({ sinceMs, isDaily }) => {
    const awayMs = apart(sinceMs, nowMs);
    return awayMs < WAIT_MS && (!isDaily || awayMs >= DAY_MS);
  });

  // A home that is switched off looks like one that an update has cut off, so homes that are off in rotation could
  // prolong the wait for ever. A first absence always counts. Of the repeated ones, each further week accepts one more.
  const hasFirstAbsence = missing.some(({ name, sinceMs }) =>
    lost.some((one) => one.name === name && one.firstMs === sinceMs),
  );
  const accepted = Math.max(0, Math.floor((waitedMs - LONG_WAIT_MS) / WAIT_MS));
  if (hasFirstAbsence || missing.length > accepted) {
    const names = missing.map(({ name }) => name).join(", ");
    return `${names} ${missing.length === 1 ? "has" : "have"} not returned`;
  }
  if (waitedMs >= LONG_WAIT_MS) return null;

  const returned = lost.find(({ firstMs }) => apart(firstMs, nowMs) < WAIT_MS);
  return returned ? `${returned.name} was offline for long enough to have undone an update` : null;
}

/** Ends every neighbour's week, so that the restart does not wait again for what the installation has waited for. */
function afterWait(absences: Absences, nowMs: number): Absences {
  const weekAgoMs = nowMs - WAIT_MS;
  return {
    offline: absences.offline.map((one) => ({ ...one, sinceMs: Math.min(one.sinceMs, weekAgoMs) })),
    lost: absences.lost.map((one) => ({ ...one, firstMs: Math.min(one.firstMs, weekAgoMs) })),
    postponed: null,
  };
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
