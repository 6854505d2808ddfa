/**
 * This gateway's lasting public IPv6 address and its router, as the kernel lists them: Node does not tell an address that
 * stays from one for the day, or one of yesterday's prefix.
 */
import { readFile } from "node:fs/promises";
import { SocketAddress } from "node:net";
import { isPublicHost } from "../../core/membership/publicAddress.ts";
import type { PmpRouter } from "./natPmp.ts";

/** Temporary, failed, deprecated, tentative. @source linux/if_addr.h, IFA_F_* */
const UNFIT = 0x01 | 0x08 | 0x20 | 0x40;
const ANY = "0".repeat(32);

/** How this gateway is on the IPv6 internet. */
export type Ipv6Line = { readonly host: string; readonly bytes: Uint8Array; readonly router: PmpRouter };

/** @returns the line of this moment; null without one */
export async function ipv6Line(): Promise<Ipv6Line | null> {
  const read = (name: string) => readFile(`/proc/net/${name}`, "utf8").catch(() => "");
  return ipv6LineIn(await read("if_inet6"), await read("ipv6_route"));
}

/** @param addresses as in /proc/net/if_inet6 @param routes as in /proc/net/ipv6_route @returns the line, or null */
export function ipv6LineIn(addresses: string, routes: string): Ipv6Line | null {
  const route = rowsOf(routes).find(([to, bits, , , via]) => to === ANY && bits === "00" && via !== ANY);
  const [via, device] = [route?.[4], route?.[9]];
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
