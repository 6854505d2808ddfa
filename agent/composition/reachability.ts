/** Assembles the means by which neighbours can reach a gateway, as far as its configuration allows. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { hasNetworkAddress, hasOnlyIpv6 } from "../adapters/machine/networkAddress.ts";
import { mdnsLan } from "../adapters/mdns/memberSearch.ts";
import { homeRouter } from "../adapters/router/homeRouter.ts";
import { addressFile } from "../adapters/transport/addressFile.ts";
import { AutoConnector } from "../adapters/transport/meeting/autoConnector.ts";
import type { Config } from "../config/settings/schema.ts";
import type { AddressStore } from "../ports/addressStore.ts";
import type { Clock } from "../ports/clock.ts";
import type { Logger } from "../ports/logger.ts";

const ANY_IPV4 = "/ip4/0.0.0.0/";
const LOOPBACK = /^\/(ip4\/127\.|ip6\/::1\/)/;

/** Returns the modules for public addresses. The router is used only if the owner has enabled `openPort`. */
export function publicPeerModulesOf({ openPort, dataDirectory, neighbours, listen }: Config) {
  const addressStore = addressesIn(dataDirectory);
  const needsNetwork = listen.length === 0 || !listen.every((address) => LOOPBACK.test(address));
  return {
    addressStore,
    neighbours,
    ...(needsNetwork && { hasNetwork: hasNetworkAddress }),
    ...(openPort && { router: homeRouter() }),
  };
}

/**
 * Returns the listening addresses, the relays and the LAN search. A gateway searches for members on the
 * network that it listens on. With `openPort`, it also listens on IPv6.
 */
export function routesOf({ listen, relays, openPort }: Config, clock: Clock, logger: Logger) {
  const everywhere = listen.find((address) => address.startsWith(ANY_IPV4));
  const lacksIpv6 = !listen.some((address) => address.startsWith("/ip6/"));
  const isAdded = everywhere !== undefined && openPort && lacksIpv6 && existsSync("/proc/net/if_inet6");
  const routes = { listen: isAdded ? [...listen, everywhere.replace(ANY_IPV4, "/ip6/::/")] : listen, relays };
  const [, , host, , port] = (
    everywhere ??
    listen.find((address) => address.startsWith("/ip4/")) ??
    ""
  ).split("/");
  if (host === undefined || Number(port) === 0) return routes;
  const onFault = (error: unknown) => logger.debug("lan.fault", { reason: String(error) });
  return { ...routes, lan: mdnsLan({ host, port: Number(port) }, clock, onFault) };
}

/** Returns a connector for automatic connections. It sends nothing until it is used. */
export function autoConnectorOf(
  { dataDirectory, bootstrapNodes }: Pick<Config, "dataDirectory" | "bootstrapNodes">,
  clock: Clock,
  logger: Logger,
): AutoConnector {
  const store = addressFile(join(dataDirectory, "dht-nodes.json"));
  return new AutoConnector({ bootstrapNodes, hasOnlyIpv6, store, clock, logger });
}

/** Returns the store for the neighbours' addresses. */
export function addressesIn(dataDirectory: string): AddressStore {
  return addressFile(join(dataDirectory, "addresses.cbor"));
}
