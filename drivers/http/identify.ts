/** Finds out which HTTP device is at an address, and which of its meters can be read. */
import { unixMs } from "../../agent/core/units.ts";
import type { DeviceLogin, HttpIdentity } from "../../agent/ports/commissioning.ts";
import type { HttpDefinition } from "../definition/httpDefinition.ts";
import { DriverError } from "../driverError.ts";
import { HTTP_DEFINITIONS } from "../registry.ts";
import { labelOf } from "../telegram/serialNumber.ts";
import { Authorization } from "./authorization.ts";
import { readDocuments } from "./documents.ts";
import { HostAddress } from "./hostAddress.ts";
import { httpUrl } from "./httpLine.ts";
import { type Documents, textOf, valueAt } from "./places.ts";
import { readOutOf } from "./readOut.ts";
import { type HttpResponse, request } from "./request.ts";

/** Options for identifying a device. */
export type IdentifyOptions = {
  readonly login?: DeviceLogin | null | undefined;
  /** The time for all requests with one of the two protocols. */
  readonly timeoutMs?: number | undefined;
};

type Outcome = { readonly definition: HttpDefinition } & (
  | { readonly documents: Documents; readonly error?: undefined }
  | { readonly error: DriverError }
);

const DEFAULT_TIMEOUT_MS = 10_000;
const UNKNOWN =
  "the device is not a meter that edso can read over HTTP: `edso meter list` shows those that it can";
/** The kinds of result, the most useful first. */
const USEFULNESS: readonly HttpIdentity["kind"][] = [
  "found",
  "needs-login",
  "unusable",
  "unknown",
  "unreachable",
];

/**
 * Identifies the device at `http://host[:port]` or `https://host[:port]`. For a bare `host[:port]`, it tries
 * both. Whatever the device does is a result, not an error.
 *
 * @throws DriverError `DRIVER_OPTION` if the address is malformed
 */
export async function identifyHttpDevice(
  address: string,
  options: IdentifyOptions = {},
): Promise<HttpIdentity> {
  if (address.includes("://")) return identifyAt(httpUrl(address), options);
  const plain = await identifyAt(httpUrl(`http://${address}`), options);
  const wantsToken = plain.kind === "needs-login" && plain.secret === "token";
  if (plain.kind === "found" || (plain.kind === "needs-login" && !wantsToken)) return plain;
  const secure = await identifyAt(httpUrl(`https://${address}`), options);
  const gain = USEFULNESS.indexOf(plain.kind) - USEFULNESS.indexOf(secure.kind);
  return gain > 0 || (gain === 0 && wantsToken) ? secure : plain;
}

async function identifyAt(url: URL, { login = null, timeoutMs }: IdentifyOptions): Promise<HttpIdentity> {
  const signal = AbortSignal.timeout(timeoutMs ?? DEFAULT_TIMEOUT_MS);
  const host = new HostAddress(url);
  const authorization = new Authorization(login, Date.now);
  const responses = new Map<string, Promise<HttpResponse>>();
  let certificate: string | null = null;
  const get = async (path: string, { documents: [first], login: how }: HttpDefinition) => {
    const endpoint = { url, address: await host.current(signal), pinned: login?.certificate ?? null, signal };
    // A secret goes only to a device that has been recognised.
    const isOpen = path === first.path && how?.refusal === undefined;
    const response = await (isOpen ? request(endpoint, path) : authorization.request(endpoint, path, how));
    certificate ??= response.certificate;
    return response;
  };
  const outcomes: Outcome[] = [];
  for (const definition of HTTP_DEFINITIONS) {
    const known = outcomes.find(isOwn)?.definition.maker ?? definition.maker;
    if (known !== definition.maker) break;
    const once = (path: string) => {
      const response = responses.get(path) ?? get(path, definition);
      responses.set(path, response);
      return response;
    };
    const outcome = await readDocuments(definition, once).then(
      (documents) => ({ definition, documents }),
      (error: unknown) => ({ definition, error: asDriverError(error) }),
    );
    outcomes.push(outcome);
    if ("error" in outcome && (outcome.error.detail.kind === "unreachable" || signal.aborted)) break;
  }
  return { port: url.origin, certificate, ...authorization.expiring, ...resultOf(outcomes, login) };
}

/** Returns whether the device has shown itself to be of the definition's kind. */
function isOwn({ error }: Outcome): boolean {
  return error === undefined || (error.code === "DRIVER_LOGIN" && error.detail.kind === undefined);
}

function resultOf(outcomes: readonly Outcome[], login: DeviceLogin | null) {
  const tried = outcomes.flatMap((outcome) => (outcome.error === undefined ? channelsOf(outcome) : []));
  const usable = tried.flatMap((one) =>
    one.result instanceof DriverError ? [] : [{ ...one, result: one.result }],
  );
  const [best] = usable;
  if (best !== undefined) {
    const meters = usable.map(({ definition, unitId, result }) => ({
      definition: definition.id,
      unitId,
      meterSerial: result.meterSerial,
    }));
    return { kind: "found", model: modelOf(best.definition, best.documents), meters } as const;
  }
  // Every definition that does not fit lacks its counter, so any other cause says more.
  const first =
    tried.find(({ result }) => result instanceof DriverError && result.detail.kind !== "no-counter") ??
    tried[0];
  if (first?.result instanceof DriverError) {
    const hint = String(first.result.detail.hint);
    return { kind: "unusable", maker: first.definition.maker, cause: "no-counter", hint } as const;
  }
  return failureOf(outcomes, login);
}

function failureOf(outcomes: readonly Outcome[], login: DeviceLogin | null) {
  const failed = outcomes.flatMap(({ definition, error }) =>
    error === undefined ? [] : [{ ...definition, error, hint: String(error.detail.hint) }],
  );
  const locked = failed.find(({ error }) => error.code === "DRIVER_LOGIN" && error.detail.kind === undefined);
  if (locked !== undefined) {
    const { maker, hint } = locked;
    const secret = locked.login?.scheme === "bearer" ? "token" : "password";
    return { kind: "needs-login", maker, secret, isRefused: login?.secret != null, hint } as const;
  }
  const disabled = failed.find(({ error }) => error.detail.kind === "api-disabled");
  if (disabled !== undefined)
    return { kind: "unusable", maker: disabled.maker, cause: "api-disabled", hint: disabled.hint } as const;
  const special = failed.findLast(({ error }) => error.detail.kind !== "other-device");
  const kind = special?.error.code === "DRIVER_TIMEOUT" ? "unreachable" : "unknown";
  return { kind, hint: special?.hint ?? UNKNOWN } as const;
}

function channelsOf({ definition, documents }: { definition: HttpDefinition; documents: Documents }) {
  return Array.from({ length: definition.channels }, (_, index) => {
    const channel = { definition, documents, unitId: index + 1, invert: false };
    try {
      return { ...channel, result: readOutOf({ documents, atMs: unixMs(0) }, channel) };
    } catch (error) {
      return { ...channel, result: asDriverError(error) };
    }
  });
}

function modelOf({ maker, name, modelAt }: HttpDefinition, documents: Documents): string {
  const model = modelAt === undefined ? null : labelOf(textOf(valueAt(documents, modelAt)));
  return model === null ? (name.split(",")[0] ?? name) : `${maker} ${model}`;
}

function asDriverError(error: unknown): DriverError {
  if (error instanceof DriverError) return error;
  throw error;
}
