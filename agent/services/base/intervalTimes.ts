/** Adds times to the log events that know an interval only by its number. */
import type { LogFields, Logger } from "../../ports/logger.ts";

/** In other events, `from` and `to` are heights or names. */
const HAS_INTERVAL_RANGE = /^(reading|prices)\./;

/** Returns a logger that adds a field such as `intervalTime`, with the interval's start, for each field such as `interval`. */
export function withIntervalTimes(logger: Logger, intervalMs: number): Logger {
  const timed = (event: string, fields: LogFields | undefined): LogFields | undefined => {
    const keys = HAS_INTERVAL_RANGE.test(event) ? ["interval", "from", "to"] : ["interval"];
    const times = keys.flatMap((key) => {
      const value = fields?.[key];
      const time = typeof value === "number" ? new Date(value * intervalMs).toJSON() : null;
      return time === null ? [] : [[`${key}Time`, time]];
    });
    return fields && { ...fields, ...Object.fromEntries(times) };
  };
  return {
    debug: (event, fields) => logger.debug(event, fields),
    info: (event, fields) => logger.info(event, timed(event, fields)),
    warn: (event, fields) => logger.warn(event, timed(event, fields)),
    error: (event, error, fields) => logger.error(event, error, timed(event, fields)),
  };
}
