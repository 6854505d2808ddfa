/** The settings of `edso region serve`. Each is an option, or else an environment variable of the same name. */
import { createPrivateKey, X509Certificate } from "node:crypto";
import { type BlockList, isIP } from "node:net";
import { createSecureContext } from "node:tls";
import type { Command } from "commander";
import { isLogLevel, LOG_LEVELS, type LogLevel } from "../../adapters/log/logLevel.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { Environment } from "../../config/settings/environment.ts";
import { SERVICE_VARIABLES } from "../../config/settings/serviceVariables.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import { isLoopback, networksOf } from "../http/connection.ts";
import type { TlsFiles } from "../http/listener.ts";
import { RegionError } from "../regionError.ts";
import type { TcpAddress } from "../service/startService.ts";

const DEFAULT_LISTEN = "127.0.0.1:8443";
/** A chain of several certificates has a few kilobytes. */
const MAX_PEM_BYTES = 262_144;

// biome-ignore format: a row an option
const OPTIONS = {
  listen: ["<address:port>", `where clients connect, such as [::]:8443 for all addresses (default: ${DEFAULT_LISTEN})`],
  tlsCert: ["<file>", "certificate chain in PEM; SIGHUP reads it again"],
  tlsKey: ["<file>", "private key of the certificate in PEM"],
  behindProxy: ["<addresses>", "addresses or networks of the HTTPS proxies in front, separated by commas"],
  metricsListen: ["<address:port>", "serve Prometheus metrics at /metrics on this address, without a login"],
  logLevel: ["<level>", `${LOG_LEVELS.join(", ")} (default: info)`],
} as const;

type Name = keyof typeof OPTIONS;
export type ServeFlags = Readonly<Partial<Record<Name, string>>>;
export type TlsPaths = { readonly cert: string; readonly key: string };

export type ServeSettings = {
  readonly address: TcpAddress;
  readonly tlsPaths: TlsPaths | null;
  readonly proxies: BlockList | null;
  readonly metricsAddress: TcpAddress | undefined;
  readonly logLevel: LogLevel;
};

export function withServeOptions(command: Command): Command {
  for (const [name, [value, description]] of Object.entries(OPTIONS))
    command.option(`${flagOf(name)} ${value}`, description);
  return command;
}

/**
 * Combines the options with the environment, and checks the result.
 *
 * @throws AppError `CLI_USAGE`, RegionError `REGION_TLS_NEEDED`
 */
export function serveSettings(flags: ServeFlags, env: Environment): ServeSettings {
  const given = (name: Name) => flags[name] ?? (env[variableOf(name)] || undefined);
  const [cert, key, proxyList, metrics] = (
    ["tlsCert", "tlsKey", "behindProxy", "metricsListen"] as const
  ).map(given);
  const address = addressOf("listen", given("listen") ?? DEFAULT_LISTEN);
  const logLevel = given("logLevel") ?? "info";
  if ((cert === undefined) !== (key === undefined))
    throw usageError("a certificate needs its key", "give both --tls-cert and --tls-key");
  const proxies = proxyList === undefined ? null : networksOf(proxyList.split(",").map((one) => one.trim()));
  if (proxyList !== undefined && proxies === null)
    throw invalid("behindProxy", proxyList, "use IP addresses or networks, such as 127.0.0.1,10.0.0.0/8");
  if (!isLogLevel(logLevel)) throw invalid("logLevel", logLevel, `use one of ${LOG_LEVELS.join(", ")}`);
  if (cert === undefined && proxies === null && !isLoopback(address.host))
    throw new RegionError("REGION_TLS_NEEDED", { why: `other computers can reach ${address.host}` });
  const tlsPaths = cert === undefined || key === undefined ? null : { cert, key };
  const metricsAddress = metrics === undefined ? undefined : addressOf("metricsListen", metrics);
  return { address, tlsPaths, proxies, metricsAddress, logLevel };
}

/** Returns the variables with the service's prefix that nothing reads. Kubernetes sets some, so they are no error. */
export function unknownVariables(env: Environment): readonly string[] {
  return Object.keys(env).filter((name) => /^EDSO_REGION_/i.test(name) && !SERVICE_VARIABLES.includes(name));
}

/**
 * Reads a certificate and its key, and checks that they belong together.
 *
 * @throws RegionError `REGION_TLS_INVALID`, FileError
 */
export async function readTls(paths: TlsPaths): Promise<{ files: TlsFiles; validUntilMs: number }> {
  const read = async (path: string) => Buffer.from(decodeText(await readInputFile(path, MAX_PEM_BYTES)));
  const files = { cert: await read(paths.cert), key: await read(paths.key) };
  try {
    const certificate = new X509Certificate(files.cert);
    createSecureContext(files);
    // OpenSSL accepts a key of another type, because a server may have a certificate for each type.
    if (!certificate.checkPrivateKey(createPrivateKey(files.key)))
      throw new Error("the key is not the certificate's");
    return { files, validUntilMs: Date.parse(certificate.validTo) };
  } catch (cause) {
    throw new RegionError("REGION_TLS_INVALID", paths, cause);
  }
}

function addressOf(name: Name, text: string): TcpAddress {
  const [, v6, v4, port] = /^(?:\[(.+)\]|([^:]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = v6 ?? (v4 === "localhost" ? "127.0.0.1" : v4) ?? "";
  if (isIP(host) !== 0 && Number(port) <= 65_535) return { host, port: Number(port) };
  throw invalid(name, text, "use an IP address and a port, such as 127.0.0.1:8443 or [::]:8443");
}

function invalid(name: Name, text: string, fix: string): Error {
  return usageError(`invalid ${flagOf(name)} or ${variableOf(name)}: ${JSON.stringify(text)}`, fix);
}

function flagOf(name: string): string {
  return `--${name.replace(/[A-Z]/g, "-$&").toLowerCase()}`;
}

function variableOf(name: string): string {
  return `EDSO_REGION_${name.replace(/[A-Z]/g, "_$&").toUpperCase()}`;
}
