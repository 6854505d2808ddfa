/**
 * Determines the multiaddresses at which other gateways can reach this one: its current IP addresses, and its
 * host name, which stays valid when they change.
 */

import type { NetworkInterfaceInfo } from "node:os";
import { MAX_ADDRESSES } from "../../config/settings/multiaddress.ts";
import { isPublicAddress } from "../../core/membership/publicAddress.ts";
import { isLocalAddress } from "./localAddress.ts";

/** This gateway's network configuration. */
export type OwnNetwork = {
  /** The configured multiaddresses to listen on. */
  readonly listen: readonly string[];
  readonly interfaces: Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>;
  readonly hostname: string;
};

const ANY_ADDRESS = /^\/ip4\/0\.0\.0\.0(\/.+)$/;
/** Matches container and bridge interfaces, whose addresses are only valid on this machine. */
const INTERNAL = /^(docker|br-|veth|virbr|lxc|podman|cni)/;
/** @source RFC 1123 §2.1 */
const HOST_LABEL = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

/** Returns up to eight multiaddresses for this gateway. */
export function ownAddresses({ listen, interfaces, hostname }: OwnNetwork): readonly string[] {
  const hosts = Object.entries(interfaces)
    .filter(([name]) => !INTERNAL.test(name))
    .flatMap(([, addresses]) => addresses ?? [])
    .filter(({ family, internal, address }) => family === "IPv4" && !internal && isLocalAddress(address))
    .map(({ address }) => `/ip4/${address}`)
    .slice(0, MAX_ADDRESSES - 1);
  const label = hostname.toLowerCase().replace(/\.local$/, "");
  const names = HOST_LABEL.test(label) && label !== "localhost" ? [`/dns4/${label}.local`] : [];
  const addresses = listen.flatMap((address) => {
    const port = ANY_ADDRESS.exec(address)?.[1];
    if (port === undefined) return address.startsWith("/ip4/") ? [address] : [];
    return [...hosts, ...names].map((host) => `${host}${port}`);
  });
  return [...new Set(addresses)].slice(0, MAX_ADDRESSES);
}

/** Returns true if the multiaddress also reaches this gateway from other homes. */
export function isOutsideAddress(address: string): boolean {
  return isPublicAddress(address) || /^\/dns[46]\/[^/]+\.(?!local\/)[^./]+\//.test(address);
}
