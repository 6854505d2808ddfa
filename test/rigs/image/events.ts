/**
 * Reads the log of a guest's agent. Reading the journal is cheap, whereas another `edso` process takes the guest a
 * minute.
 */
import { setTimeout as pause } from "node:timers/promises";
import type { Home } from "./home.ts";

/** The fields of a log line that the rig uses. */
export type AgentEvent = {
  readonly event: string;
  /** The time in RFC 3339 format. */
  readonly time: string;
  readonly height?: number;
  readonly head?: string;
  readonly intervals?: number;
  readonly missing?: number;
};

const ASK_EVERY_MS = 10_000;
const READING_LIMIT_MS = 600_000;
const LAST_LINES = 8;

/** Returns all log events of this name since the boot, in order. */
async function eventsOf({ shell }: Home, event: string): Promise<readonly AgentEvent[]> {
  const { stdout } = await shell.try(`journalctl -b -u edso -o cat --no-pager -g '"${event}"'`);
  return stdout
    .split("\n")
    .filter((line) => line.startsWith("{"))
    .map((line) => JSON.parse(line) as AgentEvent)
    .filter((logged) => logged.event === event);
}

/**
 * Waits for the first log event of this name since the boot that `isWanted` accepts. By default it accepts any.
 *
 * @throws Error with the end of the log, after `limitMs`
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

/** Waits for the first reading that enters the ledger after `sinceS`, and returns that Unix time in seconds. */
export async function nextReading(home: Home, sinceS = Date.now() / 1000): Promise<number> {
  const isNew = (block: AgentEvent) => hasReading(block) && secondsOf(block) > sinceS;
  return secondsOf(await firstEvent(home, "block.committed", READING_LIMIT_MS, isNew));
}

/** Returns true if a committed block contains a measured reading of any member. */
export function hasReading({ intervals = 0, missing = 0 }: AgentEvent): boolean {
  return missing < intervals;
}

/** Returns the Unix time of an event in seconds. */
export function secondsOf({ time }: AgentEvent): number {
  return Date.parse(time) / 1000;
}

/** Returns the Unix time in seconds at which a systemd unit became active in this boot. */
export async function activeSince({ shell }: Home, unit: string): Promise<number> {
  const told = await shell.run(`date -d "$(systemctl show -P ActiveEnterTimestamp ${unit})" +%s`);
  return Number(told);
}
