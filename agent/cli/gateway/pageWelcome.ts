/** Tells a person where the web UI is and which code opens it. */

import { existsSync } from "node:fs";
import { hostname, type NetworkInterfaceInfo, networkInterfaces } from "node:os";
import { resolve } from "node:path";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { localName } from "../../config/stored/ownNames.ts";
import { isAgentError } from "../../core/errors.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { placesOf } from "../shared/options/gatewayOption.ts";

/**
 * The data directory and the port of the systemd service.
 *
 * @source systemd/edso-page.service, systemd/edso-page.socket
 */
export const SERVICE_PAGE = { dataDirectory: "/var/lib/edso", port: 80 } as const;

/** The name and the network interfaces of a computer. */
export type Computer = {
  readonly name: string;
  readonly interfaces: readonly Pick<NetworkInterfaceInfo, "address" | "family" | "internal">[];
};

const HTTP_PORT = 80;

/**
 * Returns the URLs of a web UI: the mDNS name first, and then the IPv4 addresses.
 *
 * @param address the address that the web UI listens on, or null for all addresses
 */
export function pageUrls(
  port: number,
  address: string | null,
  { name, interfaces }: Computer = thisComputer(),
): readonly string[] {
  const urlOf = (host: string) =>
    `http://${host.includes(":") ? `[${host}]` : host}${port === HTTP_PORT ? "" : `:${port}`}/`;
  if (address !== null && address !== "0.0.0.0" && address !== "::") return [urlOf(address)];
  const own = interfaces.filter(({ family, internal }) => family === "IPv4" && !internal);
  return [`${name.split(".")[0]?.toLowerCase()}.local`, ...own.map((one) => one.address)].map(urlOf);
}

/**
 * Formats the addresses of the web UI and its setup code.
 *
 * @param code the setup code, or a sentence that says how to get it
 */
export function welcomeText(urls: readonly string[], code: string): string {
  return [
    "Open the setup wizard on a phone or computer in the same network:",
    ...urls.map((url) => `  ${url}`),
    `Setup code: ${code}`,
    "Your browser will warn of the gateway's certificate. `edso owner certificate` prints its fingerprint.",
    "",
  ].join("\n");
}

/** Returns the configured data directory or, while there is no configuration, the one that the wizard uses. */
export function dataDirectoryOf(flags: GatewayFlags, dependencies: BaseDependencies): string {
  try {
    return placesOf(flags, dependencies).dataDirectory;
  } catch (error) {
    const isNamed = flags.config !== undefined || (flags.data === undefined && dependencies.env.EDSO_CONFIG);
    const directory = resolve(flags.data ?? SERVICE_PAGE.dataDirectory);
    const isMissing = isAgentError(error) && error.code === "CONFIG_MISSING";
    if (isMissing && !isNamed && existsSync(directory)) return directory;
    throw error;
  }
}

function thisComputer(): Computer {
  return {
    name: localName(hostname()),
    interfaces: Object.values(networkInterfaces()).flatMap((found) => found ?? []),
  };
}
