/** Controls homes behind routers, each in its own network namespaces. `homes.sh` creates the namespaces. */
import { execFile, spawnSync } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { isAsked, type Kind } from "./options.ts";

const run = promisify(execFile);
const SCRIPT = join(import.meta.dirname, "homes.sh");
/** These addresses look public but are not routed outside the lab. See `homes.sh`. */
const NETWORK = "44.128";
const FIREWALL = join(import.meta.dirname, "firewall.nft");
const OTHER_LAN = "192.168.178";
const PORT = 4001;

/** The bytes that one home has sent and received. */
export type Traffic = { readonly sent: number; readonly received: number };

/** One lab. Its name separates it from other labs on this machine. */
export class Lab {
  readonly #name: string;
  readonly #kinds: readonly Kind[];
  readonly #environment: NodeJS.ProcessEnv;
  readonly #moves: number[];

  private constructor(name: string, kinds: readonly Kind[]) {
    this.#name = name;
    this.#kinds = kinds;
    this.#environment = { ...process.env, LAB_NAME: name, LAB_NET: NETWORK };
    this.#moves = kinds.map(() => 0);
  }

  /** Returns what this machine lacks to build a lab, or null. */
  static lack(kinds: readonly Kind[]): string | null {
    if (process.getuid?.() !== 0) return "needs root";
    const tools = ["ip", "nft", ...(kinds.some(isAsked) ? ["miniupnpd"] : [])];
    const missing = tools.find((tool) => spawnSync("which", [tool]).status !== 0);
    return missing === undefined ? null : `needs ${missing}`;
  }

  /** Builds a lab with one home for each entry of `kinds`. */
  static async build(kinds: readonly Kind[]): Promise<Lab> {
    const lab = new Lab(`h${process.pid}`, kinds);
    await lab.#script("up", String(kinds.length), ...kinds);
    return lab;
  }

  /** Installs a firewall in every home. */
  async raiseFirewalls(): Promise<void> {
    for (const index of this.#kinds.keys())
      await this.#script("run", String(index + 1), "nft", "-f", FIREWALL);
  }

  /** Silently disconnects the relay's machine from the internet, or reconnects it. */
  async plugRelay(isIn: boolean): Promise<void> {
    const off = "table ip off { chain input { type filter hook input priority 0; policy drop; }; }";
    await this.#script("run", "internet", "nft", isIn ? "delete table ip off" : off);
  }

  /** Returns the public IP address of a home, or of the relay if `home` is null. */
  publicHost(home: number | null): string {
    return home === null ? "198.18.0.1" : `${NETWORK}.${home}.${2 + (this.#moves[home - 1] ?? 0)}`;
  }

  /** Stops all processes in the homes and removes the namespaces. */
  async remove(): Promise<void> {
    await this.#script("down");
  }

  /** Returns the prefix that runs a command in a home (numbered from 1) or in "internet". */
  inside(place: number | string): readonly string[] {
    return ["ip", "netns", "exec", `${this.#name}-${place}`];
  }

  /** Runs a shell script in one of the lab's places, and returns its output. */
  async sh(place: number | string, script: string): Promise<string> {
    const [command = "", ...args] = this.inside(place);
    return (await run(command, [...args, "sh", "-ec", script])).stdout;
  }

  /** Adds the place "servers", a computer on the internet with these addresses. */
  addServers(hosts: readonly string[]): Promise<void> {
    return this.#script("servers", ...hosts);
  }

  kindOf(home: number): Kind {
    return this.#kinds[home - 1] ?? "nat";
  }

  /** Returns the address at which others can dial a home (numbered from 1), or null if it is unreachable. */
  dialAddressOf(home: number): string | null {
    const kind = this.kindOf(home);
    if (kind === "open") return `/ip4/${NETWORK}.${home}.2/tcp/${PORT}`;
    if (kind === "ipv6open") return `/ip6/2001:db8:1:${home}::10/tcp/${PORT}`;
    // Computers in the same house can dial each other at this address. It is useless elsewhere.
    const isShared = kind === "lan" || this.kindOf(home + 1) === "lan";
    return isShared ? `/ip4/192.168.1.${this.#hostOf(home)}/tcp/${PORT}` : null;
  }

  /** The first computer in a house has the address .10, and the others follow in order. */
  #hostOf(home: number): number {
    return this.kindOf(home) === "lan" ? this.#hostOf(home - 1) + 1 : 10;
  }

  get relayAddress(): string {
    return `/ip4/198.18.0.1/tcp/${PORT}`;
  }

  /** Unplugs or reconnects the uplink of a home's router. */
  async plug(home: number, isIn: boolean): Promise<void> {
    const route = await this.#ip(`r${home}`, "route", "show", "default");
    await this.#ip(`r${home}`, "link", "set", "wan", isIn ? "up" : "down");
    // The kernel forgets a route whose interface goes down.
    if (isIn && route === "")
      await this.#ip(`r${home}`, "route", "add", "default", "via", this.#upstream(home));
  }

  /** Gives the home's router a new public address, as its provider might. */
  async readdress(home: number): Promise<void> {
    const net = this.#upstream(home).replace(/\.1$/, "");
    const moves = (this.#moves[home - 1] ?? 0) + 1;
    this.#moves[home - 1] = moves;
    await this.#ip(`r${home}`, "addr", "del", `${net}.${1 + moves}/24`, "dev", "wan");
    await this.#ip(`r${home}`, "addr", "add", `${net}.${2 + moves}/24`, "dev", "wan");
    await this.#ip(`r${home}`, "route", "replace", "default", "via", `${net}.1`);
    // Otherwise the old address would still reach the router for half a minute.
    await this.#ip("internet", "neigh", "flush", "all");
  }

  /** Gives every router a new address, and also the provider's NAT. */
  async readdressAll(): Promise<void> {
    await Promise.all(this.#kinds.map((_, index) => this.readdress(index + 1)));
    if (!this.#kinds.includes("cgnat")) return;

    const net = `${NETWORK}.255`;
    await this.#ip("carrier", "-4", "addr", "flush", "dev", "wan");
    await this.#ip("carrier", "addr", "add", `${net}.${2 + Math.max(...this.#moves)}/24`, "dev", "wan");
    await this.#ip("carrier", "route", "replace", "default", "via", `${net}.1`);
    await this.#ip("internet", "neigh", "flush", "all");
  }

  /**
   * Simulates a new router, which gives every computer in the house an address in another subnet. Their links stay up.
   */
  async replaceRouter(house: number): Promise<void> {
    await this.#ip(`r${house}`, "-4", "addr", "flush", "dev", "lan");
    await this.#ip(`r${house}`, "addr", "add", `${OTHER_LAN}.1/24`, "dev", "lan");
    for (let home = house; home === house || this.kindOf(home) === "lan"; home += 1) {
      await this.#ip(`${home}`, "-4", "addr", "flush", "dev", "eth0");
      await this.#ip(`${home}`, "addr", "add", `${OTHER_LAN}.${100 + home}/24`, "dev", "eth0");
      await this.#ip(`${home}`, "route", "replace", "default", "via", `${OTHER_LAN}.1`);
    }
  }

  /** Returns the total traffic of a home (numbered from 1) or of "internet" since the lab was built. */
  async traffic(place: number | "internet"): Promise<Traffic> {
    const [command = "", ...args] = this.inside(place);
    const { stdout } = await run(command, [...args, "cat", "/proc/net/dev"]);
    const rows = stdout.split("\n").flatMap((line) => {
      const [name = "", ...fields] = line.trim().split(/[\s:]+/);
      return name === "lo" || fields.length < 16
        ? []
        : [{ received: Number(fields[0]), sent: Number(fields[8]) }];
    });
    const sum = (of: (row: Traffic) => number) => rows.reduce((total, row) => total + of(row), 0);
    return { sent: sum((row) => row.sent), received: sum((row) => row.received) };
  }

  #upstream(home: number): string {
    return ["cgnat", "double"].includes(this.kindOf(home)) ? `100.64.${home}.1` : `${NETWORK}.${home}.1`;
  }

  async #ip(place: string, ...args: readonly string[]): Promise<string> {
    return (await run("ip", ["-n", `${this.#name}-${place}`, ...args])).stdout.trim();
  }

  async #script(...args: readonly string[]): Promise<void> {
    await run("bash", [SCRIPT, ...args], { env: this.#environment });
  }
}
