/** Tells a person where the web UI is and which code opens it. */
import { hostname, type NetworkInterfaceInfo, networkInterfaces } from "node:os";
import { localName } from "../../config/stored/ownNames.ts";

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
    "",
  ].join("\n");
}

function thisComputer(): Computer {
  return {
    name: localName(hostname()),
    interfaces: Object.values(networkInterfaces()).flatMap((found) => found ?? []),
  };
}
