/** Tests the connection of a form before it is saved, and names the cause of a failure. */
import { resolve } from "node:path";
import type { ConnectionForm } from "../../config/settings/connectionForm.ts";
import type { Config } from "../../config/settings/schema.ts";
import type { Hash } from "../../core/hash.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import type { ConnectionProbes } from "../../ports/connectionProbes.ts";
import { previewConnection } from "./connections.ts";
import type { EditedSettings } from "./editedSettings.ts";
import type { ConfigAccess } from "./readSettings.ts";
import { SettingsError } from "./settingsError.ts";

export type ConnectionTester = ConfigAccess & {
  readonly probes: ConnectionProbes;
  /** Returns the gateway's street, or null if it is not in one yet. */
  streetOf(config: Config): Promise<{ readonly name: string; readonly chainId: Hash } | null>;
  /** The time limit for one server. */
  readonly timeoutMs?: number;
};

const TIMEOUT_MS = 12_000;
const MAX_FILE_BYTES = 65_535;
const MAX_CAUSES = 16;
/** The causes by the error codes of Node and OpenSSL. Any other error means that a server answered unexpectedly. */
const CAUSES = [
  [/^(ENOTFOUND|EAI_|ENODATA|ESERVFAIL)/, "CONNECTION_UNKNOWN_HOST"],
  [/^ECONNREFUSED/, "CONNECTION_REFUSED"],
  [/^(ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|EHOSTDOWN|EADDRNOTAVAIL)/, "CONNECTION_TIMEOUT"],
  [/CERT|_SSL_|_TLS_|^EPROTO$|^UNABLE_TO_/, "CONNECTION_TLS"],
] as const;

/** @throws SettingsError `CONNECTION_…`, and those of {@link previewConnection} */
export async function testConnection(
  form: ConnectionForm,
  file: string,
  tester: ConnectionTester,
): Promise<void> {
  const { probes, timeoutMs = TIMEOUT_MS } = tester;
  // The test uses the configuration that saving would give, so that it cannot pass for settings that the agent would
  // not use.
  const edited = previewConnection(form, file, tester);
  const { name: gateway, notify, mqtt, surplus, relays } = edited.config;

  if (form.kind === "notify" && notify !== undefined) {
    const token = fileText(edited, notify.tokenFile, "token")?.split(/\s/)[0];
    const status = await explained(
      (signal) => probes.notify({ ...notify, token, gateway }, signal),
      timeoutMs,
    );
    const code = status === 401 || status === 403 ? "CONNECTION_LOGIN" : "CONNECTION_ANSWER";
    if (status < 200 || status >= 300) throw new SettingsError(code, { why: `HTTP status ${status}` });
  } else if (form.kind === "mqtt" && mqtt !== undefined) {
    await testBroker(mqtt, edited, tester);
  } else if (form.kind === "evcc" && surplus?.evcc !== undefined) {
    const answer = await explained((signal) => probes.evcc(form.url, signal), timeoutMs);
    if (answer.kind === "failed") throw new SettingsError("CONNECTION_ANSWER", { why: answer.why });
    if (answer.lacks !== undefined)
      throw new SettingsError("CONNECTION_EVCC_INCOMPLETE", { why: `no ${answer.lacks}` });
  } else if (form.kind === "relays" && relays.length > 0) {
    // A relay that responds may still not serve this street.
    const chainId = (await tester.streetOf(edited.config))?.chainId ?? null;
    for (const [index, relay] of relays.entries()) {
      const field = `relays${index}`;
      const isServed = await explained((signal) => probes.relay(relay, chainId, signal), timeoutMs, field);
      if (!isServed) throw new SettingsError("CONNECTION_OTHER_STREET", { field });
    }
  } else throw new SettingsError("SETTINGS_FIELD", { field: form.kind === "relays" ? "relays0" : "kind" });
}

async function testBroker(
  { url, username, passwordFile, caFile, discoveryPrefix }: NonNullable<Config["mqtt"]>,
  edited: EditedSettings,
  { probes, streetOf, timeoutMs = TIMEOUT_MS }: ConnectionTester,
): Promise<void> {
  const password = fileText(edited, passwordFile, "password")?.split(/\r?\n/)[0];
  const ca = fileText(edited, caFile, "certificate");
  const id = `${(await streetOf(edited.config))?.name ?? "street"}_${edited.config.name}`;
  const target = { url, username, password, ca, id, discoveryPrefix };

  const outcome = await explained((signal) => probes.mqtt(target, signal), timeoutMs);
  if (outcome.kind === "login-refused") throw new SettingsError("CONNECTION_LOGIN");
  if (outcome.kind === "topic-refused") throw new SettingsError("CONNECTION_TOPIC", { why: outcome.topic });
  if (outcome.kind === "topic-unconfirmed")
    throw new SettingsError("CONNECTION_UNCONFIRMED", { why: outcome.topic });
}

/** The detail has only an error code, because an error's message may contain the secret address. */
async function explained<Result>(
  probe: (signal: AbortSignal) => Promise<Result>,
  timeoutMs: number,
  field?: string,
): Promise<Result> {
  const late = new AbortController();
  const timer = setTimeout(() => late.abort(), timeoutMs);
  try {
    return await probe(late.signal);
  } catch (error) {
    const codes = codesIn(error);
    const [, cause] = CAUSES.find(([form]) => codes.some((code) => form.test(code))) ?? [];
    const code = late.signal.aborted ? "CONNECTION_TIMEOUT" : (cause ?? "CONNECTION_ANSWER");
    throw new SettingsError(code, { why: codes.join(" "), ...(field && { field }) });
  } finally {
    clearTimeout(timer);
  }
}

/** Returns the code or the name of an error and of its causes. */
function codesIn(error: unknown): readonly string[] {
  const errors = [error];
  for (const one of errors)
    if (one instanceof Error && errors.length < MAX_CAUSES)
      errors.push(one.cause, ...(one instanceof AggregateError ? one.errors : []));
  const codes = errors.flatMap((one) =>
    one instanceof Error ? String("code" in one ? one.code : one.name) : [],
  );
  return [...new Set(codes)];
}

/** Returns a new secret from the form, or a stored one from its file. */
function fileText(
  { config, secrets }: EditedSettings,
  name: string | undefined,
  field: string,
): string | undefined {
  if (name === undefined || secrets.has(name)) return name && secrets.get(name);
  const bytes = readSmallFile(resolve(config.dataDirectory, name), MAX_FILE_BYTES);
  if (bytes === null) throw new SettingsError("SETTINGS_SECRET_NEEDED", { field });
  return new TextDecoder().decode(bytes);
}
