/** What the agent of a guest has logged: its journal costs the guest next to nothing, another `edso` process a minute. */
import { setTimeout as pause } from "node:timers/promises";
import type { Home } from "./home.ts";

/** A line of the agent's log, as far as it counts here. */
export type AgentEvent = {
  readonly event: string;
  /** RFC 3339. */
  readonly time: string;
  readonly height?: number;
  readonly head?: string;
  readonly intervals?: number;
  readonly missing?: number;
};

const ASK_EVERY_MS = 10_000;
const READING_LIMIT_MS = 600_000;
const LAST_LINES = 8;

/** @param home that runs @param event of the agent's log @returns all of this boot, in order */
export async function eventsOf({ shell }: Home, event: string): Promise<readonly AgentEvent[]> {
  const { stdout } = await shell.try(`journalctl -b -u edso -o cat --no-pager -g '"${event}"'`);
  return stdout
    .split("\n")
    .filter((line) => line.startsWith("{"))
    .map((line) => JSON.parse(line) as AgentEvent)
    .filter((logged) => logged.event === event);
}

/**
 * @param home that runs
 * @param event of the agent's log, in this boot
 * @param limitMs when to give up
 * @param isWanted default: any
 * @returns the first one
 * @throws Error with the end of the log
 */
export async function firstEvent(
  home: Home,
  event: string,
  limitMs: number,
  isWanted: (logged: AgentEvent) => boolean = () => true,
): Promise<AgentEvent> {
  const deadlineMs = performance.now() + limitMs;
  for (;;) {
    const found = (await eventsOf(home, event)).find(isWanted);
    if (found !== undefined) return found;
    if (performance.now() > deadlineMs) {
      const last = await home.shell.try(`sudo journalctl -b -u edso -n ${LAST_LINES} -o cat --no-pager`);
      throw new Error(`no ${event} within ${limitMs / 1000} s; the log ends:\n${last.stdout.trim()}`);
    }
    await pause(ASK_EVERY_MS);
  }
}

/** @param home that runs @param sinceS default: now @returns when the first reading after that came into the ledger; Unix time in seconds */
export async function nextReading(home: Home, sinceS = Date.now() / 1000): Promise<number> {
  const isNew = (block: AgentEvent) => hasReading(block) && secondsOf(block) > sinceS;
  return secondsOf(await firstEvent(home, "block.committed", READING_LIMIT_MS, isNew));
}

/** @param logged a committed block @returns true when a measured reading of somebody is in it */
export function hasReading({ intervals = 0, missing = 0 }: AgentEvent): boolean {
  return missing < intervals;
}

/** @param logged an event @returns its Unix time in seconds */
export function secondsOf({ time }: AgentEvent): number {
  return Date.parse(time) / 1000;
}

/** @param home that runs @param unit of systemd @returns Unix time at which it became active in this boot, in seconds */
export async function activeSince({ shell }: Home, unit: string): Promise<number> {
  const told = await shell.run(`date -d "$(systemctl show -P ActiveEnterTimestamp ${unit})" +%s`);
  return Number(told);
}
