/** A network of its own, with one private address: what is sent there, multicast too, reaches nobody else. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { promisify } from "node:util";
import { type CommandResult, PROGRAM } from "./demoProcess.ts";

/** Both ends of the cable are here; the second one only makes the first a network that is up. */
const SET_UP = `ip link set lo up && ip link add lan0 type veth peer name lan1 &&
ip address add 10.99.0.1/24 dev lan0 && ip link set lan0 up && ip link set lan1 up && echo ready && exec cat`;
const run = promisify(execFile);
/** No time service is in there. */
const ENV = { ...process.env, EDSO_CLOCK_TRUST: "assume" };

/** Holds the namespace as long as it is wanted. */
export class OwnNetwork {
  readonly #holder: ChildProcess;

  private constructor(holder: ChildProcess) {
    this.#holder = holder;
  }

  /** Without root, a user namespace of one's own gives the right to it. */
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

  /** @param args of `edso` @returns how it ended, whatever that was */
  async edso(...args: readonly string[]): Promise<CommandResult> {
    try {
      const { stdout, stderr } = await run("nsenter", [...this.#into(), process.execPath, PROGRAM, ...args], {
        env: ENV,
      });
      return { code: 0, stdout, stderr };
    } catch (error) {
      const { code, stdout, stderr } = error as { code?: number; stdout: string; stderr: string };
      return { code: code ?? -1, stdout, stderr };
    }
  }

  /** @param args of `edso` @returns the process, its stdout to be read */
  start(...args: readonly string[]): ChildProcess {
    return spawn("nsenter", [...this.#into(), process.execPath, PROGRAM, ...args], {
      env: ENV,
      stdio: ["ignore", "pipe", "inherit"],
    });
  }

  /** @param url in this network @returns the status that it is answered with */
  async statusOf(url: string): Promise<number> {
    const script = "fetch(process.argv[1]).then(({ status }) => console.log(String(status)))";
    return Number((await run("nsenter", [...this.#into(), process.execPath, "-e", script, url])).stdout);
  }

  /** @returns the command, run in this network; the process keeps its id */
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
