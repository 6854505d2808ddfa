/** The client for a running agent's Unix socket. Responses are limited in size and time. */
import type { Endpoint, RequestFormat } from "../../api/endpoint.ts";
import {
  type CommitEvent,
  commitEvent,
  ENDPOINTS,
  type LocalApi,
  SOCKET_ENDPOINTS,
  STREAMS,
} from "../../api/endpoints.ts";
import type { Height } from "../../core/units.ts";
import { ApiError } from "./apiError.ts";
import { eventsOf } from "./serverSentEvents.ts";
import {
  type AgentClientOptions,
  ask,
  open,
  parse,
  type RequestBody,
  read,
  readBody,
  refusedBy,
  type SocketTarget,
  socketTargetOf,
  unreachable,
} from "./socketRequest.ts";

/** Creates a client for the agent's configured socket. No connection is opened before the first call. */
export function agentClient(socketPath: string, options: AgentClientOptions = {}): LocalApi {
  const target = socketTargetOf(socketPath, options);
  const ask = async (call: AnyCall, asked: unknown) => askCall(target, call, asked);
  const calls = Object.entries({ ...ENDPOINTS, ...SOCKET_ENDPOINTS }).map(([name, call]) => [
    name,
    (asked: unknown) => ask(call as unknown as AnyCall, asked),
  ]);
  const api = Object.fromEntries(calls) as Omit<LocalApi, "commits">;
  return {
    ...api,
    commits: ({ after, signal }) => commits(target, after, signal),
  };
}

/** A call without its types. {@link LocalApi} declares the types of each call. */
type AnyCall = Endpoint<unknown, unknown>;

async function* commits(
  target: SocketTarget,
  after: Height | undefined,
  signal: AbortSignal | undefined,
): AsyncGenerator<CommitEvent, void> {
  if (signal?.aborted) return;
  const path = after === undefined ? STREAMS.commits.path : `${STREAMS.commits.path}?after=${after}`;
  const response = await open(target, path, target.silenceMs, signal).catch((error) => {
    if (signal?.aborted) return null;
    throw error;
  });
  if (response === null) return;
  try {
    if (response.statusCode !== 200) throw refusedBy(response, await readBody(target, response));
    for await (const event of eventsOf(response)) {
      if (event.event === "commit") yield read(parse(event.data), (json) => commitEvent.safeParse(json).data);
    }
  } catch (error) {
    if (signal?.aborted) return;
    throw error instanceof ApiError ? error : unreachable(target, error);
  } finally {
    response.destroy();
  }
}

/**
 * Performs one call. If the call declares a "not found" response, that response returns null instead of
 * throwing.
 */
async function askCall(
  target: SocketTarget,
  { method, path, asked: form, answer, absent, patienceMs = 0 }: AnyCall,
  asked: unknown,
) {
  const url = form.in === "url" ? urlOf(path, form.write(asked)) : path;
  const sent = method === "POST" ? sentAs(form, asked) : null;
  try {
    return read(
      await ask({ ...target, timeoutMs: Math.max(target.timeoutMs, patienceMs) }, url, sent),
      answer.read,
    );
  } catch (error) {
    if (absent !== undefined && isRefusedAs(error, absent(asked).code)) return null;
    throw error;
  }
}

function isRefusedAs(error: unknown, code: string): boolean {
  return error instanceof ApiError && error.detail.apiCode === code;
}

/**
 * Fills the placeholders of `path` with the request's parameters, and puts the remaining ones into the query
 * string.
 */
function urlOf(path: string, texts: Readonly<Record<string, string>>): string {
  const inPath = (name: string) => path.includes(`:${name}`);
  const named = path.replace(/:(\w+)/g, (_, name: string) => encodeURIComponent(texts[name] ?? ""));
  const query = new URLSearchParams(Object.entries(texts).filter(([name]) => !inPath(name)));
  return query.size === 0 ? named : `${named}?${query}`;
}

function sentAs(form: RequestFormat<unknown>, asked: unknown): RequestBody {
  if (form.in === "cbor") return { type: "application/cbor", bytes: asked as Uint8Array };
  return { type: "application/json", bytes: new TextEncoder().encode(JSON.stringify(asked)) };
}
