/** Parses a systemd journal entry into an edso log event, and formats it for people. */

import type { LogView } from "../../api/diagnostics.ts";
import { localTime } from "../../app/doctor/statusText.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import type { JournalEntry } from "../../ports/machine.ts";
import { paint } from "../shared/terminal/terminal.ts";

/**
 * The least urgent syslog priority of each log level.
 *
 * @source syslog(3)
 */
export const PRIORITY_OF = { error: 3, warn: 4, info: 6, debug: 7 } as const;
export const LEVELS = Object.keys(PRIORITY_OF) as readonly LogView["level"][];
const COLOURS = { error: "red", warn: "yellow", info: "green", debug: "dim" } as const;
/** Matches the last line that a failed command prints. */
const CODE_LINE = /^\s*code: (\w+)$/;

export function logViewOf({ atMs, priority, message }: JournalEntry): LogView {
  const plain = { event: "service", code: CODE_LINE.exec(message)?.[1] ?? null, message };
  const { time: _time, level: _level, event, code, ...facts }: LogView["facts"] = eventIn(message) ?? plain;
  return {
    schema: "edso.log/1",
    time: new Date(atMs).toISOString(),
    level: LEVELS.find((level) => priority <= PRIORITY_OF[level]) ?? "debug",
    event: String(event),
    code: typeof code === "string" ? code : null,
    facts,
  };
}

export function logText({ time, level, event, code, facts }: LogView, hasColour: boolean): string {
  const pairs = Object.entries(facts).map(
    ([name, value]) => `${name}=${/[\s"]/.test(`${value}`) ? JSON.stringify(value) : value}`,
  );
  const details = event === "service" ? [facts.message] : [...(code === null ? [] : [code]), ...pairs];
  return `${localTime(time)} ${paint(level.padEnd(5), COLOURS[level], hasColour)} ${escapeControls([event, ...details].join(" "))}\n`;
}

function eventIn(message: string): LogView["facts"] | null {
  try {
    const fields = JSON.parse(message);
    const isFlat = Object.values(fields).every((value) => value === null || typeof value !== "object");
    return isFlat && typeof fields.event === "string" ? fields : null;
  } catch {
    return null;
  }
}
