/** Adds a gateway's name to the transport's log events, which know it only by its peer id. */
import type { Logger } from "../../ports/logger.ts";

/** Returns a logger that adds the field `peer` to every event whose `peerId` has a known name. */
export function namingLogger(logger: Logger, nameOf: (peerId: string) => string | undefined): Logger {
  const named = (fields: Parameters<Logger["info"]>[1]) => {
    const peer = typeof fields?.peerId === "string" ? nameOf(fields.peerId) : undefined;
    return peer === undefined ? fields : { peer, ...fields };
  };
  return {
    debug: (event, fields) => logger.debug(event, named(fields)),
    info: (event, fields) => logger.info(event, named(fields)),
    warn: (event, fields) => logger.warn(event, named(fields)),
    error: (event, error, fields) => logger.error(event, error, named(fields)),
  };
}
