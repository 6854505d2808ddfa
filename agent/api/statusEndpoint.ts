/**
 * The constants that a client needs to request the status. They are kept apart from the schemas, which are
 * slow to load.
 */

/** The path of the status endpoint. */
export const STATUS_PATH = "/api/v1/status";
/** The path at which the web UI follows the status. Only the socket serves it. */
export const STATUS_STREAM_PATH = "/api/v1/status/stream";
/** The value of the `schema` field in the response. */
export const STATUS_SCHEMA = "edso.status/1";
