/** A real gateway in a network namespace, with its own MQTT broker and runtime directory. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { parse, stringify } from "yaml";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import type { StatusView } from "../../../agent/api/status.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { MOSQUITTO } from "../../support/network/mosquitto.ts";
import { HomeProcess } from "../homes/process.ts";
import { statusFileCommand } from "./statusFile.ts";

export const PAGE = "http://127.0.0.1:8080";
/** Makes SIGUSR2 set a gateway's clock two minutes ahead, and back again. */
const CLOCK_SWITCH = `const { now } = Date; let by = 0; Date.now = () => now() + by;
process.on("SIGUSR2", () => { by = 120000 - by; });`;

/** A child that inherited a simulated adapter's pseudo-terminal would keep it from being unplugged. */
const WITHOUT_INHERITED_FILES = [
  "bash",
  "--norc",
  "-c",
  'for fd in $(ls /proc/$$/fd); do [ $fd -gt 3 ] && eval "exec $fd>&-"; done; exec "$@"',
  "bash",
];

/** Changes settings in a gateway's configuration file. */
export function amendConfig(directory: string, settings: object): void {
  const path = join(directory, "edso.yaml");
  writeFileSync(path, stringify({ ...parse(readFileSync(path, "utf8")), ...settings }));
}

/** Owns the processes of one gateway. */
export class Gateway {
  readonly directory: string;
  /** Stands for the root of the gateway's file system, as far as status.txt needs one. */
  readonly root: string;
  readonly agent: HomeProcess;
  /** The last state of each of Home Assistant's entities. */
  readonly states = new Map<string, string>();
  readonly #inside: readonly string[];
  readonly #children: ChildProcess[] = [];

  constructor(directory: string, inside: readonly string[], program: string) {
    this.directory = directory;
    this.root = `${directory}-root`;
    this.#inside = [...WITHOUT_INHERITED_FILES, ...inside];
    const clock = `--import=data:text/javascript,${encodeURIComponent(CLOCK_SWITCH)}`;
    const variables = [
      `RUNTIME_DIRECTORY=${this.root}/run/edso`,
      `NODE_OPTIONS=${process.env.NODE_OPTIONS ?? ""} ${clock}`,
    ];
    const args = ["start", "--data", directory];
    const logFile = join(directory, "log.jsonl");
    this.agent = new HomeProcess({ inside: [...this.#inside, "env", ...variables], program, args, logFile });
  }

  async start(): Promise<void> {
    this.#spawn(...(await statusFileCommand(this.root, this.directory)));
    amendConfig(this.directory, { profile: {}, page: { port: 8080 }, mqtt: { url: "mqtt://127.0.0.1" } });
    await new OwnerFiles(this.directory, randomBytes).choose({ isOpen: true });
    this.#spawn(MOSQUITTO);
    const subscribe = "until mosquitto_pub -t up -n; do sleep 0.2; done; exec mosquitto_sub -v -t 'edso/#'";
    createInterface({ input: this.#spawn("sh", "-c", subscribe).stdout }).on("line", (line) => {
      const [, entity = "", state = ""] = /^\S+\/(\w+) (.*)$/.exec(line) ?? [];
      this.states.set(entity, state);
    });
    this.agent.start();
  }

  async stop(): Promise<void> {
    await this.agent.stop();
    for (const child of this.#children) child.kill();
  }

  /** Returns the metrics from the web UI. A site shows them only with an API key, so its agent is asked directly. */
  async metrics(): Promise<string> {
    const text = await this.run("curl", "-s", `${PAGE}/metrics`);
    if (!text.startsWith("{")) return text;
    return this.run("curl", "-s", "--unix-socket", `${this.directory}/agent.sock`, "http://edso/metrics");
  }

  /** Returns the agent's status, or undefined if it does not answer. */
  status(): Promise<StatusView | undefined> {
    const agent = agentClient(join(this.directory, "agent.sock"), { timeoutMs: 10_000 });
    return agent.status().catch(() => undefined);
  }

  /** Runs a command in the gateway's network, and returns its output whatever its exit status. */
  run(...command: readonly string[]): Promise<string> {
    const [first = "", ...rest] = [...this.#inside, ...command];
    return new Promise((resolve) =>
      execFile(first, rest, { timeout: 60_000 }, (_, stdout) => resolve(stdout)),
    );
  }

  #spawn(...command: readonly string[]) {
    const [first = "", ...rest] = [...this.#inside, ...command];
    const child = spawn(first, rest, { stdio: ["ignore", "pipe", "ignore"] });
    this.#children.push(child);
    return child;
  }
}
