/** A guest without a network card. It takes its commands from a root shell on its console. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { Console } from "./console.ts";
import { endsWithUs } from "./ownProcesses.ts";

/** The guest runs this script on its console. A shell that reads its commands from a file shows no prompt. */
export const CONSOLE_SHELL = `#!/bin/sh
stty -echo
echo "shell is ready"
sh /proc/self/fd/0
`;
const LIMIT_MS = 900_000;

/** Owns one qemu process. */
export class ConsoleGuest {
  readonly #console = new Console();
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;

  /** Switches the machine on. The arguments must connect the console to qemu's stdin and stdout. */
  constructor(qemu: string, args: readonly string[]) {
    const common = ["-nodefaults", "-display", "none", "-no-reboot", "-device", "virtio-rng-pci"];
    this.#child = endsWithUs(spawn(qemu, [...common, ...args], { stdio: ["pipe", "pipe", "inherit"] }));
    this.#child.stdout?.setEncoding("utf8").on("data", (piece: string) => this.#console.take(piece));
    this.#child.stdin?.on("error", () => {});
    this.#ended = once(this.#child, "close")
      .catch(() => {})
      .then(() => this.#console.end("qemu has ended"));
  }

  /** Runs a script, and returns its output without surrounding white space. @throws Error if a command fails */
  async run(script: string): Promise<string> {
    await this.#console.says(/shell is ready/, LIMIT_MS);
    const from = this.#console.text.length;
    this.#child.stdin?.write(`(set -e\n${script}\n) </dev/null 2>&1; echo "script ended with $?."\n`);
    await this.#console.says(/script ended with \d+\.\r?\n/, LIMIT_MS, from);
    const text = this.#console.text.slice(from).replaceAll("\r", "");
    const [, output = "", status] = /^(.*)script ended with (\d+)\./s.exec(text) ?? [];
    if (status !== "0") throw new Error(`${script}\nended with ${status}:\n${output}`);
    return output.trim();
  }

  /** Cuts the power. The guest loses what its kernel has not yet written. */
  async cut(): Promise<void> {
    this.#child.kill("SIGKILL");
    await this.#ended;
  }
}
