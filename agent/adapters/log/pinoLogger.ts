/**
 * Writes log events as lines. pino's destination is synchronous, so everything logged before an exit has been
 * written. If the stream stops accepting lines, they are lost and the agent keeps running.
 */

import pino from "pino";
import { noteChange } from "../../base/ticks.ts";
import type { LogFields, Logger } from "../../ports/logger.ts";
import { errorFields, lineFields } from "./logFields.ts";
import { detectLogFormat, type LogFormat } from "./logFormat.ts";
import { journalPriority, LOG_LEVELS, type LogLevel } from "./logLevel.ts";
import { prettyLine } from "./prettyLine.ts";

const STDOUT = 1;

/** The level, format and destination of the log. */
export type LoggerOptions = {
  /** The least severe level that is written. */
  readonly level: LogLevel;
  /** By default, the format is detected from stdout. */
  readonly format?: LogFormat;
  /** Receives each complete line, including its newline. By default, lines go to stdout. */
  readonly write?: (line: string) => void;
};

/** Creates the logger of this process. */
export function openLogger(options: LoggerOptions): Logger {
  const { level, format = detectLogFormat(STDOUT, process.env), write = stdoutWriter() } = options;
  const log = (at: LogLevel, event: string, fields: LogFields = {}) => {
    // Whatever is worth a line may concern a periodic check, whether or not the line is written.
    if (at !== "debug") noteChange();
    if (LOG_LEVELS.indexOf(at) < LOG_LEVELS.indexOf(level)) return;
    const { says, code, ...rest } = lineFields(fields);
    // journalctl cuts a line off at the terminal's edge, and shows the time and the level itself.
    const line = { event, says, code, ...rest, level: at, time: new Date().toISOString() };
    write(formatLine(format, at, `${JSON.stringify(line)}\n`));
  };
  return {
    debug: (event, fields) => log("debug", event, fields),
    info: (event, fields) => log("info", event, fields),
    warn: (event, fields) => log("warn", event, fields),
    error(event, error, fields) {
      const failure = errorFields(error);
      log("error", event, { ...failure, ...fields, code: failure.code ?? null });
    },
  };
}

function formatLine(format: LogFormat, level: LogLevel, json: string): string {
  switch (format.kind) {
    case "json":
      return json;
    case "journal":
      return `<${journalPriority(level)}>${json}`;
    case "pretty":
      return prettyLine(json, format.hasColour);
    default:
      return format satisfies never;
  }
}

function stdoutWriter(): (line: string) => void {
  const stdout = pino.destination({ dest: STDOUT, sync: true });
  stdout.on("error", () => {});
  return (line) => {
    stdout.write(line);
  };
}
