/**
 * Finds this gateway's stable public IPv6 address and its router in the kernel's tables. Node.js cannot
 * distinguish a stable address from a temporary one, or from one with an outdated prefix.
 */
import { readFile } from "node:fs/promises";
import { SocketAddress } from "node:net";
import { isPublicHost } from "../../core/membership/publicAddress.ts";
import type { PmpRouter } from "./natPmp.ts";

/**
 * Flags of unusable addresses: temporary, failed, deprecated and tentative.
 *
 * @source linux/if_addr.h, IFA_F_*
 */
const UNFIT = 0x01 | 0x08 | 0x20 | 0x40;
const ANY = "0".repeat(32);

/** This gateway's public IPv6 address and its router. */
export type Ipv6Uplink = { readonly host: string; readonly bytes: Uint8Array; readonly router: PmpRouter };

/** Returns the current address and router, or null if there is no public IPv6 connection. */
export async function ipv6Uplink(): Promise<Ipv6Uplink | null> {
  const read = (name: string) => readFile(`/proc/net/${name}`, "utf8").catch(() => "");
  return ipv6UplinkIn(await read("if_inet6"), await read("ipv6_route"));
}

/**
 * Finds the address and router in the kernel's tables. Returns null if either is missing.
 *
 * @param addresses the contents of /proc/net/if_inet6
 * @param routes the contents of /proc/net/ipv6_route
 */
export function ipv6UplinkIn(addresses: string, routes: string): Ipv6Uplink | null {
  const route = rowsOf(routes).find(([to, bits, , , via]) => to === ANY && bits === "00" && via !== ANY);
  const via = route?.[4];
  const device = route?.[9];
  const [hex] =
    rowsOf(addresses).find(
      ([own = "", , , , flags = "", on]) =>
        on === device && (Number.parseInt(flags, 16) & UNFIT) === 0 && isPublicHost(hostOf(own)),
    ) ?? [];
  if (via === undefined || hex === undefined) return null;
  const router = { host: via.startsWith("fe80") ? `${hostOf(via)}%${device}` : hostOf(via) };
  return { host: hostOf(hex), bytes: Buffer.from(hex, "hex"), router };
}

function rowsOf(table: string): readonly (readonly string[])[] {
  return table.split("\n").flatMap((line) => (line === "" ? [] : [line.split(/\s+/)]));
}

function hostOf(hex: string): string {
  return new SocketAddress({ address: hex.replace(/.{4}(?!$)/g, "$&:"), family: "ipv6" }).address;
}
