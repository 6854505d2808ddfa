/** What the service knows about a request besides its content. */
import type { Context } from "hono";
import type { FailedAttempts } from "../logins/failedAttempts.ts";
import type { Login, Region } from "../region.ts";

/** The connection of a request, as the listener or the trusted proxy saw it. */
export type Connection = {
  /** The client's IPv4 address, or the /64 network of its IPv6 address. Limits count against it. */
  readonly client: string;
  /** Whether the client uses HTTPS. */
  readonly isHttps: boolean;
};

export type RequestEnv = {
  Bindings: Connection;
  Variables: {
    region: Region;
    attempts: FailedAttempts;
    /** Set once the request has been authenticated. */
    login?: Login;
    /** The outcome for the metrics. It is an error code, or a word from a fixed set such as `stored`. */
    result?: string;
  };
};

export type RequestContext = Context<RequestEnv>;
