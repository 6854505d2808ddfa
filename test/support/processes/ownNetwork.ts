/** A network namespace with one private address. Nothing that is sent in it, including multicast, can leave it. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { promisify } from "node:util";
import { type CommandResult, PROGRAM } from "./demoProcess.ts";
import { EdsoProcess, type GatewayProcess, TRUSTED_CLOCK } from "./edsoProcess.ts";

/** Both ends of the veth pair are in the namespace. The second is needed only so that the first is up. */
const SET_UP = `ip link set lo up && ip link add lan0 type veth peer name lan1 &&
ip address add 10.99.0.1/24 dev lan0 && ip link set lan0 up && ip link set lan1 up && echo ready && exec cat`;
const run = promisify(execFile);

/** Keeps the namespace alive until it is closed. */
export class OwnNetwork {
  readonly #holder: ChildProcess;

  private constructor(holder: ChildProcess) {
    this.#holder = holder;
  }

  /** Creates the namespace. Without root, a new user namespace provides the permission. */
  static async open(): Promise<OwnNetwork> {
    const rights = process.getuid?.() === 0 ? [] : ["--map-root-user"];
    const holder = spawn("unshare", [...rights, "--net", "sh", "-c", SET_UP], {
      stdio: ["pipe", "pipe", "inherit"],
    });
    const isUp = await Promise.race([
      once(holder.stdout, "data").then(() => true),
      once(holder, "close").then(() => false),
    ]);
    if (!isUp) throw new Error("no network namespace: run it as root, with iproute2 installed");
    return new OwnNetwork(holder);
  }

  /** Runs `edso` in this network and returns its result, whatever its exit status. */
  async edso(...args: readonly string[]): Promise<CommandResult> {
    try {
      const { stdout, stderr } = await run("nsenter", [...this.#into(), process.execPath, PROGRAM, ...args], {
        env: { ...process.env, ...TRUSTED_CLOCK },
      });
      return { code: 0, stdout, stderr };
    } catch (error) {
      const { code, stdout, stderr } = error as { code?: number; stdout: string; stderr: string };
      return { code: code ?? -1, stdout, stderr };
    }
  }

  /** Starts `edso` in this network, which has no time service. */
  start(...args: readonly string[]): EdsoProcess {
    return new EdsoProcess(args, {
      command: this.inside([process.execPath, PROGRAM]),
      settings: TRUSTED_CLOCK,
    });
  }

  /** Starts the gateway of a data directory in this network. */
  startGateway(data: string, ...options: readonly string[]): GatewayProcess {
    return Object.assign(this.start("start", ...options, "--data", data), { directory: data });
  }

  /** Requests a URL in this network, and returns the HTTP status. */
  async statusOf(url: string): Promise<number> {
    const script = "fetch(process.argv[1]).then(({ status }) => console.log(String(status)))";
    return Number((await run("nsenter", [...this.#into(), process.execPath, "-e", script, url])).stdout);
  }

  /** Wraps a command so that it runs in this network. The process keeps its id. */
  inside(command: readonly string[]): readonly [string, ...string[]] {
    return ["nsenter", ...this.#into(), ...command];
  }

  async close(): Promise<void> {
    this.#holder.kill();
    await once(this.#holder, "close");
  }

  #into(): readonly string[] {
    const rights = process.getuid?.() === 0 ? [] : ["--user", "--preserve-credentials"];
    return ["--target", String(this.#holder.pid), "--net", ...rights];
  }
}
