/**
 * Adapts the web server's requests to `/street/v1/…` for the founding handler, and limits the size of their
 * bodies.
 */
import { MAX_HELLO_BYTES } from "../../core/membership/pairing.ts";
import type { StreetResponse } from "./founderRequestHandler.ts";
import { CONTENT_TYPE, MAX_STREET_REQUEST_BYTES, STREET_PATH } from "./wire.ts";

/** Handles one request whose body has been read. */
export type HandleStreet = (
  method: string,
  path: string,
  body: Uint8Array,
  remote: string,
) => Promise<StreetResponse>;

/** Handles one request whose body has not been read yet. */
export type ServeStreet = (request: Request, remote: string) => Promise<Response>;

/**
 * The maximum number of concurrent genesis uploads. Only the founder sends one, and a second slot lets it
 * retry while the first attempt hangs.
 */
const MAX_LONG_BODIES = 2;
const GENESIS_PATH = `${STREET_PATH}genesis`;
const STATUS = { tooLong: 413, busy: 503 } as const;

/** Returns the function that the web server calls with each request and the client's IP address. */
export function streetServer(handle: HandleStreet): ServeStreet {
  let longBodies = 0;
  const answered = async (request: Request, remote: string, path: string, maxBytes: number) => {
    const body = await readBody(request, maxBytes);
    if (body === null) return new Response(null, { status: STATUS.tooLong });
    const { status, body: answer } = await handle(request.method, path, body, remote);
    const headers = { "content-type": CONTENT_TYPE, "cache-control": "no-store" };
    return new Response(Buffer.from(answer), { status, headers });
  };
  return async (request, remote) => {
    const path = new URL(request.url).pathname;
    if (path !== GENESIS_PATH) return answered(request, remote, path, MAX_HELLO_BYTES);
    if (longBodies >= MAX_LONG_BODIES) return new Response(null, { status: STATUS.busy });
    longBodies += 1;
    return answered(request, remote, path, MAX_STREET_REQUEST_BYTES).finally(() => {
      longBodies -= 1;
    });
  };
}

async function readBody({ body }: Request, maxBytes: number): Promise<Uint8Array | null> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of body ?? []) {
    length += chunk.length;
    if (length > maxBytes) return null;
    chunks.push(chunk);
  }
  return Uint8Array.from(Buffer.concat(chunks));
}
