/** Calls the service's API for a command. A refusal is thrown with the service's own error code and details. */
import { X509Certificate } from "node:crypto";
import type { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { codeText } from "../../codes/codes.ts";
import { AgentError } from "../../core/errors.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import { isLoopback } from "../http/connection.ts";
import type { ErrorBody } from "../http/errorBody.ts";
import { RegionError } from "../regionError.ts";
import type { RegionDependencies } from "./dependencies.ts";
import type { Incoming, Outgoing, Send } from "./send.ts";

const MAX_TOKEN_FILE_BYTES = 1_024;
/** The bundle of all public certificate authorities has about 220 kB. */
const MAX_CA_FILE_BYTES = 2 ** 20;

/** The options that {@link withApiOptions} adds. */
export type ApiFlags = {
  readonly url?: string;
  readonly tokenFile?: string;
  readonly caFile?: string;
  readonly json?: boolean;
};

/** The parameters of a query. Those that are undefined are left out. */
export type QueryValues = Readonly<Record<string, string | number | boolean | undefined>>;

/** A client of the API. Each path is below `/api/v1` and begins with a slash. */
export type ApiClient = {
  get<View>(path: string, query?: QueryValues): Promise<View>;
  /** Returns a body that is not JSON, such as CSV. */
  bytes(path: string, query?: QueryValues): Promise<Uint8Array>;
  post<View>(path: string, body: object): Promise<View>;
  put<View>(path: string, body: object): Promise<View>;
  patch<View>(path: string, body: object): Promise<View>;
  delete<View>(path: string, query?: QueryValues): Promise<View>;
  /** Posts bytes, and returns the answer whatever its status is. */
  postBytes(path: string, type: string, body: Uint8Array): Promise<Incoming>;
};

/** Adds the options that name the service and the login, and `--json`. A public route needs no token. */
export function withApiOptions(command: Command, { needsToken = true } = {}): Command {
  command.option("--url <url>", "address of the service (default: $EDSO_REGION_API_URL)");
  if (needsToken)
    command.option(
      "--token-file <file>",
      "file with the login's token (default: $EDSO_REGION_TOKEN_FILE, or the token in $EDSO_REGION_TOKEN)",
    );
  return command
    .option("--ca-file <file>", "certificate authority of the service (default: $EDSO_REGION_API_CA_FILE)")
    .option("--json", "print the result as JSON");
}

/**
 * Returns a client for the service and the login that the options or the environment name.
 *
 * @throws AppError `CLI_USAGE`, FileError
 */
export async function apiClient(
  flags: ApiFlags,
  { env, send }: Pick<RegionDependencies, "env" | "send">,
  { needsToken = true } = {},
): Promise<ApiClient> {
  const base = baseOf(flags.url ?? env.EDSO_REGION_API_URL ?? "");
  const tokenFile = flags.tokenFile ?? (env.EDSO_REGION_TOKEN_FILE || undefined);
  const headers = needsToken
    ? { authorization: `Bearer ${await tokenOf(tokenFile, env.EDSO_REGION_TOKEN)}` }
    : {};
  const caFile = flags.caFile ?? (env.EDSO_REGION_API_CA_FILE || undefined);
  const ca = caFile === undefined ? undefined : await authoritiesIn(caFile);
  return clientOf(`${base}/api/v1`, (outgoing) =>
    send({ ...outgoing, ca, headers: { ...outgoing.headers, ...headers } }),
  );
}

/** Returns a client for the routes below `base`. */
export function clientOf(base: string, send: Send): ApiClient {
  const call = async (method: string, path: string, query: QueryValues = {}, body?: object) => {
    const url = new URL(`${base}${path}`);
    for (const [name, value] of Object.entries(query))
      if (value !== undefined) url.searchParams.set(name, String(value));
    const incoming = await send({ method, url, ...contentOf(body) });
    if (incoming.status < 200 || incoming.status > 299) throw refusalOf(incoming);
    return incoming;
  };
  return {
    get: async (path, query) => jsonOf(await call("GET", path, query)),
    bytes: async (path, query) => (await call("GET", path, query)).bytes,
    post: async (path, body) => jsonOf(await call("POST", path, {}, body)),
    put: async (path, body) => jsonOf(await call("PUT", path, {}, body)),
    patch: async (path, body) => jsonOf(await call("PATCH", path, {}, body)),
    delete: async (path, query) => jsonOf(await call("DELETE", path, query)),
    postBytes: (path, type, body) =>
      send({ method: "POST", url: new URL(`${base}${path}`), headers: { "content-type": type }, body }),
  };
}

/** Returns the error that an answer with a failing status stands for. */
export function refusalOf(incoming: Incoming): AgentError {
  const { code, message, detail } = jsonOf<Partial<ErrorBody>>(incoming);
  if (typeof code !== "string" || !/^[A-Z][A-Z0-9_]{1,63}$/.test(code)) return foreignAnswer(incoming);
  const facts = Object.entries(detail ?? {}).filter(
    ([, value]) => typeof value !== "object" || value === null,
  );
  // A newer service may have codes that this release cannot explain.
  if (codeText(code) === null) return new AgentError(code, { why: String(message) });
  return new AgentError(code, facts.length > 0 ? Object.fromEntries(facts) : { why: "the service says so" });
}

function contentOf(body: object | undefined): Pick<Outgoing, "headers" | "body"> {
  if (body === undefined) return { headers: {}, body: null };
  return { headers: { "content-type": "application/json" }, body: Buffer.from(JSON.stringify(body)) };
}

function jsonOf<View>(incoming: Incoming): View {
  try {
    const value = JSON.parse(Buffer.from(incoming.bytes).toString("utf8"));
    if (typeof value === "object" && value !== null) return value;
  } catch {
    // The error below describes the answer.
  }
  throw foreignAnswer(incoming);
}

function foreignAnswer({ status, type }: Incoming): RegionError {
  return new RegionError("REGION_ANSWER_INVALID", {
    why: `it sent status ${status} with ${type || "no type"}`,
  });
}

function baseOf(text: string): string {
  const example = "such as https://region.example.org";
  if (text === "")
    throw usageError("no service was named", `add --url or set EDSO_REGION_API_URL, ${example}`);
  const url = URL.canParse(text) ? new URL(text) : null;
  if (
    url === null ||
    !/^https?:$/.test(url.protocol) ||
    url.username + url.password + url.search + url.hash !== ""
  )
    throw usageError("the service's URL is invalid", `use a URL without a login or a query, ${example}`);
  if (
    url.protocol === "http:" &&
    url.hostname !== "localhost" &&
    !isLoopback(url.hostname.replace(/[[\]]/g, ""))
  )
    throw usageError("plain HTTP would reveal the token", "use https://, or run the command on the server");
  return `${url.origin}${url.pathname.replace(/\/+$/, "")}`;
}

async function tokenOf(file: string | undefined, variable = ""): Promise<string> {
  const text = file === undefined ? variable : decodeText(await readInputFile(file, MAX_TOKEN_FILE_BYTES));
  if (file === undefined && text === "")
    throw usageError("no token was given", "add --token-file; the service's operator creates the token");
  if (/^\w{1,200}$/.test(text.trim())) return text.trim();
  throw usageError(
    `${file ?? "EDSO_REGION_TOKEN"} does not contain a token`,
    "use only the line that `edso region login add` printed, which begins with edso_",
  );
}

async function authoritiesIn(file: string): Promise<Buffer> {
  const pem = Buffer.from(decodeText(await readInputFile(file, MAX_CA_FILE_BYTES)));
  try {
    if (pem.includes("-----BEGIN CERTIFICATE-----") && new X509Certificate(pem)) return pem;
  } catch {
    // The error below describes the file.
  }
  throw usageError(
    `${file} does not contain a certificate`,
    "name a file with certificates in the PEM format",
  );
}
