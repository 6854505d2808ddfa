/**
 * Keeps the gateways of a street from restarting together for automatic updates.
 *
 * @source docs/reference/installation.md, "Turns"
 */
import { readFile } from "node:fs/promises";
import { replaceDurably } from "../../agent/files/durableFile.ts";
import type { AgentStatus } from "./health.ts";

/** Each gateway has one turn in any period of this length, which is that of the daily window for updates. */
const CYCLE_MS = 14_400_000;
/** A restart on the quarter hour would delay the reading and the vote that end an interval. */
const OFFSET_MS = 180_000;
/** A turn that began this recently is still taken, so that a slow start does not move it out of the window. */
const LATE_MS = 120_000;
/** A voter that is gone for good must not keep the others from being updated. */
const MAX_POSTPONEMENTS = 3;

type Street = Pick<AgentStatus, "name" | "neighbours">;

/**
 * Returns the time until this gateway's next turn, or 0 if no agent responds. The cycle counts from the Unix
 * epoch, so gateways agree on it even if their time zones differ.
 */
export function msUntilTurn(street: Street | null, nowMs: number): number {
  if (street === null) return 0;
  const { name, neighbours = [] } = street;
  const position = neighbours.filter((neighbour) => neighbour.name < name).length;
  const turnMs = CYCLE_MS / (neighbours.length + 1);
  const sinceTurnMs = (nowMs - OFFSET_MS - position * turnMs) % CYCLE_MS;
  return sinceTurnMs < Math.min(LATE_MS, turnMs / 2) ? 0 : CYCLE_MS - sinceTurnMs;
}

/**
 * Returns why an update of edso has to wait for another day, or null if it may take place now.
 *
 * @param path the file that counts the postponements
 * @param subject what the update would replace; the count begins again when it changes
 */
export async function postponement(
  street: Street | null,
  path: string,
  subject: string,
): Promise<string | null> {
  const away = street?.neighbours?.filter(({ isVoter, state }) => isVoter && state === "away") ?? [];
  if (away.length === 0) return null;
  const [counted, times] = (await readFile(path, "utf8").catch(() => "")).split(" ");
  const count = counted === subject ? Number(times) : 0;
  if (!(count < MAX_POSTPONEMENTS)) return null;
  await replaceDurably(path, `${subject} ${count + 1}\n`);
  return `${away.length === 1 ? "another voter is" : `${away.length} other voters are`} offline`;
}
