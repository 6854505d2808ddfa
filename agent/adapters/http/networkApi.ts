/**
 * The API on the web UI's port. It serves the household's calls, and forwards the agent's calls to the
 * agent's socket. Requests are authorised before they get here.
 */
import { type IncomingMessage, request } from "node:http";
import { Readable } from "node:stream";
import { type Context, Hono } from "hono";
import { ENDPOINTS } from "../../api/endpoints.ts";
import { HOUSEHOLD_ENDPOINTS, type HouseholdApi, OPEN_API_PATH } from "../../api/household/endpoints.ts";
import { isAgentError } from "../../core/errors.ts";
import { ApiError } from "./apiError.ts";
import { refuse, serveCall } from "./serveCall.ts";
import { isAgentBusy, unreachable } from "./socketRequest.ts";

/**
 * Maximum number of requests forwarded at the same time. It limits the agent's load and leaves connections
 * free for the command line.
 */
const MAX_FORWARDED = 16;
/**
 * Time limit for a request and its response together, so that a slow reader cannot occupy a slot for longer.
 */
const FORWARD_LIMIT_MS = 15_000;

export type NetworkApiModules = {
  readonly version: string;
  readonly household: HouseholdApi;
  socketPath(): string;
};

/** Returns the request handler of the API. */
export function networkApi({
  version,
  household,
  socketPath,
}: NetworkApiModules): (asked: Request) => Promise<Response> {
  const api = new Hono();
  let described: object | undefined;
  api.get("/healthz", (context) => context.json({ status: "ok" }));
  api.get(OPEN_API_PATH, async (context) => {
    described ??= (await import("../../api/openApi.ts")).openApi(version);
    return context.json(described);
  });
  serveCall(api, HOUSEHOLD_ENDPOINTS.now, household.now);
  serveCall(api, HOUSEHOLD_ENDPOINTS.prices, household.prices);
  serveCall(api, HOUSEHOLD_ENDPOINTS.forecast, household.forecast);
  serveCall(api, HOUSEHOLD_ENDPOINTS.rates, household.rates);
  serveCall(api, HOUSEHOLD_ENDPOINTS.sums, household.sums);
  serveCall(api, HOUSEHOLD_ENDPOINTS.balance, household.balance);
  serveCall(api, HOUSEHOLD_ENDPOINTS.street, household.street);
  serveCall(api, HOUSEHOLD_ENDPOINTS.lines, household.lines);
  serveCall(api, HOUSEHOLD_ENDPOINTS.proof, household.proof);
  const forward = forwarder(socketPath);
  api.on("GET", ["/readyz", "/metrics"], forward);
  for (const { method, path } of Object.values(ENDPOINTS)) api.on(method, path, forward);
  api.notFound((context) =>
    refuse(context, {
      status: 404,
      code: "API_NO_SUCH_ROUTE",
      message: `unknown route; ${OPEN_API_PATH} lists all routes`,
    }),
  );
  api.onError((error, context) => {
    if (!isAgentError(error)) throw error;
    const message =
      "the gateway cannot answer right now; try again, and run `edso doctor` on it if the problem persists";
    return refuse(context, { status: 503, code: isAgentBusy(error) ? "API_BUSY" : error.code, message });
  });
  return async (asked) => api.fetch(asked);
}

function forwarder(socketPath: () => string): (context: Context) => Promise<Response> {
  let underWay = 0;
  return async ({ req }) => {
    const body = new Uint8Array(await req.arrayBuffer());
    if (underWay >= MAX_FORWARDED) throw new ApiError("API_BUSY");
    const { pathname, search } = new URL(req.url);
    const outgoing = request({
      socketPath: socketPath(),
      method: req.method,
      path: pathname + search,
      headers: { accept: req.header("accept") ?? "*/*" },
      agent: false,
      signal: AbortSignal.timeout(FORWARD_LIMIT_MS),
    });
    underWay += 1;
    outgoing.once("close", () => {
      underWay -= 1;
    });
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      outgoing.on("error", (cause) => reject(unreachable({ socketPath: socketPath() }, cause)));
      outgoing.once("response", resolve).end(body);
    });
    return new Response(Readable.toWeb(answer) as ReadableStream, {
      status: answer.statusCode ?? 500,
      headers: { "content-type": answer.headers["content-type"] ?? "text/plain" },
    });
  };
}
