/**
 * The street's private network. This process runs in a network namespace that has a bridge and no route out, and serves
 * DHCP, DNS and NTP on it. A guest can reach only the host's side of that bridge.
 */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { promisify } from "node:util";
import { isRunning } from "../../support/processes/isRunning.ts";
import { endsWithUs } from "./ownProcesses.ts";
import { timeAnswer } from "./timeAnswer.ts";

const run = promisify(execFile);
const BRIDGE = "edso0";
const ANCHOR = { near: "anchor0", far: "anchor1" } as const;
const NETWORK = "10.83.0";
/** The host's address on the bridge. */
export const HOST_ADDRESS = `${NETWORK}.1`;
/** A time server that only DHCP names. It does not answer, and shows whether a guest uses DHCP's servers. */
export const DHCP_TIME_SERVER = `${NETWORK}.2`;
const FIRST_GUEST = 10;
const TIME_PORT = 123;
const INSIDE = "EDSO_RIG_NAMESPACE";

/** A guest's port on the bridge. */
export type Port = { readonly tap: string; readonly mac: string; readonly address: string };

/** Returns true in the process that {@link enterNamespace} started. */
export function isInNamespace(): boolean {
  return process.env[INSIDE] === "1";
}

/**
 * Runs this program again in a new network namespace, with the same arguments and the extra variables `env`. Returns
 * its exit code.
 */
export async function enterNamespace(env: Readonly<Record<string, string>> = {}): Promise<number> {
  const program = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  const child = spawn("unshare", ["--net", "--", ...program], {
    stdio: "inherit",
    env: { ...process.env, ...env, [INSIDE]: "1" },
  });
  const pass = (signal: NodeJS.Signals) => child.kill(signal);
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => pass(signal));
  const [code] = (await once(child, "exit")) as [number | null];
  return code ?? 1;
}

/** Returns the bridge port of a guest, numbered from 0. */
export function portOf(number: number): Port {
  return {
    tap: `tap${number}`,
    mac: `52:54:00:83:00:${String(FIRST_GUEST + number).padStart(2, "0")}`,
    address: `${NETWORK}.${FIRST_GUEST + number}`,
  };
}

/** Owns the bridge and its servers. */
export class Network {
  readonly #names: ChildProcess;
  readonly #clock: Socket;

  private constructor(names: ChildProcess, clock: Socket) {
    this.#names = names;
    this.#clock = clock;
  }

  /**
   * Creates the bridge with ports for `guests` guests, and starts the servers.
   *
   * @throws Error outside the rig's own namespace
   */
  static async start(guests: number): Promise<Network> {
    if (!isInNamespace()) throw new Error("the network is made in a namespace of its own only");
    await ip("link", "set", "lo", "up");
    await ip("link", "add", BRIDGE, "type", "bridge");
    await ip("address", "add", `${HOST_ADDRESS}/24`, "dev", BRIDGE);
    // A bridge is up only while a link is attached, and the host's gateways announce themselves before any guest
    // starts.
    await ip("link", "add", ANCHOR.near, "type", "veth", "peer", "name", ANCHOR.far);
    await ip("link", "set", ANCHOR.far, "up");
    await ip("link", "set", ANCHOR.near, "master", BRIDGE, "up");
    const ports = Array.from({ length: guests }, (_, number) => portOf(number));
    for (const { tap } of ports) {
      await ip("tuntap", "add", "dev", tap, "mode", "tap");
      await ip("link", "set", tap, "master", BRIDGE, "up");
    }
    await ip("link", "set", BRIDGE, "up");
    return new Network(serveNames(ports), await serveTime());
  }

  /** Stops the servers. The namespace disappears with its last process. */
  async stop(): Promise<void> {
    const ended = isRunning(this.#names) ? once(this.#names, "exit") : Promise.resolve();
    this.#names.kill("SIGTERM");
    this.#clock.close();
    await ended;
  }
}

async function ip(...args: readonly string[]): Promise<void> {
  await run("ip", [...args]);
}

/** Starts DHCP and DNS. The name of every time server resolves to the host. */
function serveNames(ports: readonly Port[]): ChildProcess {
  const hosts = ports.map(({ mac, address }) => `--dhcp-host=${mac},${address}`);
  const options = [
    "--keep-in-foreground",
    "--conf-file=/dev/null",
    "--no-resolv",
    "--no-hosts",
    "--user=root",
    "--leasefile-ro",
    "--pid-file=",
    `--interface=${BRIDGE}`,
    "--bind-interfaces",
    `--dhcp-range=${NETWORK}.${FIRST_GUEST},static`,
    `--dhcp-option=option:ntp-server,${HOST_ADDRESS},${DHCP_TIME_SERVER}`,
    `--address=/ntp.org/${HOST_ADDRESS}`,
  ];
  return endsWithUs(spawn("dnsmasq", [...options, ...hosts], { stdio: ["ignore", "ignore", "inherit"] }));
}

async function serveTime(): Promise<Socket> {
  const clock = createSocket("udp4");
  clock.on("message", (request, { address, port }) => {
    const answer = timeAnswer(request, Date.now());
    if (answer !== null) clock.send(answer, port, address);
  });
  clock.bind(TIME_PORT, HOST_ADDRESS);
  await once(clock, "listening");
  return clock;
}
