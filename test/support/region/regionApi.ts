/** Calls the service's HTTP application in this process, as a party or as a stranger. */
import { type RegionApp, regionApp } from "../../../agent/region/http/app.ts";
import type { Connection } from "../../../agent/region/http/requestContext.ts";
import { addLogin } from "../../../agent/region/logins/logins.ts";
import type { Login, Region, Role } from "../../../agent/region/region.ts";

/** The origin of the requests. Nothing connects to it. */
export const TEST_ORIGIN = "https://region.example.org";
export const TEST_CONNECTION: Connection = { client: "192.0.2.1", isHttps: true };

/** A response. `body` is its JSON, which is an `ErrorBody` after a refusal, or null if it is of another type. */
export type Reply<Body> = {
  readonly status: number;
  readonly headers: Headers;
  readonly body: Body;
  /** The error code, or null if the body has none. */
  readonly code: string | null;
  readonly bytes: Uint8Array;
  readonly text: string;
};

/** Each path is below `/api/v1`, and may have a query. A `Uint8Array` is sent as CBOR, and any other body as JSON. */
export type Caller = {
  get<Body>(path: string): Promise<Reply<Body>>;
  post<Body>(path: string, body: unknown): Promise<Reply<Body>>;
  put<Body>(path: string, body: unknown): Promise<Reply<Body>>;
  patch<Body>(path: string, body: unknown): Promise<Reply<Body>>;
  delete<Body>(path: string): Promise<Reply<Body>>;
};

export type Party = Caller & { readonly login: Login; readonly token: string };

const apps = new WeakMap<Region, RegionApp>();

/** Returns the one application of a region. */
export function appOf(region: Region): RegionApp {
  const app = apps.get(region) ?? regionApp(region);
  apps.set(region, app);
  return app;
}

/** Adds a login, and returns a caller with its token. The first login of a role is named after the role. */
export async function loginAs(region: Region, role: Role, areas: Login["areas"] = null): Promise<Party> {
  const { length } = await region.database.query("select from login where role = $1", [role]);
  const name = length === 0 ? role : `${role}-${length + 1}`;
  const { token, ...login } = await addLogin(region, { name, role, areas });
  return { ...callerOf(appOf(region), { authorization: `Bearer ${token}` }), login, token };
}

/** Returns a caller without a login. */
export function stranger(region: Region, client = TEST_CONNECTION.client): Caller {
  return callerOf(appOf(region), {}, { ...TEST_CONNECTION, client });
}

/** Returns a caller that sends these headers. */
export function callerOf(
  app: RegionApp,
  headers: Readonly<Record<string, string>>,
  connection = TEST_CONNECTION,
): Caller {
  const call = async <Body>(method: string, path: string, body?: unknown): Promise<Reply<Body>> => {
    const [type, content] =
      body instanceof Uint8Array ? ["cbor", Buffer.from(body)] : ["json", JSON.stringify(body) ?? null];
    const init = { method, body: content, headers: { "content-type": `application/${type}`, ...headers } };
    return replyOf(await app.fetch(new Request(`${TEST_ORIGIN}/api/v1${path}`, init), connection));
  };
  return {
    get: (path) => call("GET", path),
    post: (path, body) => call("POST", path, body),
    put: (path, body) => call("PUT", path, body),
    patch: (path, body) => call("PATCH", path, body),
    delete: (path) => call("DELETE", path),
  };
}

async function replyOf<Body>(response: Response): Promise<Reply<Body>> {
  const { status, headers } = response;
  const bytes = new Uint8Array(await response.arrayBuffer());
  const text = Buffer.from(bytes).toString("utf8");
  const body = headers.get("content-type")?.startsWith("application/json") ? JSON.parse(text) : null;
  return { status, headers, body, code: status >= 400 ? (body?.code ?? null) : null, bytes, text };
}
