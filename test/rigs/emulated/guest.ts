/** Controls the power, console and monitor of a running guest. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync } from "node:fs";
import { Console, lastLines } from "./console.ts";
import { Monitor } from "./monitor.ts";
import { endsWithUs } from "./ownProcesses.ts";
import { ADAPTER, adapterDevice, type Machine, qemuArguments } from "./qemuArguments.ts";

const QEMU = "qemu-system-aarch64";
const SHUTDOWN_LIMIT_MS = 120_000;

/** Owns one qemu process. */
export class Guest {
  readonly console = new Console();
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;
  #monitor: Monitor | null = null;
  readonly #monitorSocket: string;

  /** Switches the machine on, and appends its console output to `consoleFile`. */
  constructor(machine: Machine, consoleFile: string) {
    this.#monitorSocket = machine.monitorSocket;
    this.#child = endsWithUs(spawn(QEMU, [...qemuArguments(machine)], { stdio: ["pipe", "pipe", "pipe"] }));
    let complaint = "";
    this.#child.stdout?.setEncoding("utf8").on("data", (piece: string) => {
      appendFileSync(consoleFile, piece);
      this.console.take(piece);
    });
    this.#child.stderr?.setEncoding("utf8").on("data", (piece: string) => {
      complaint += piece;
    });
    this.#child.stdin?.on("error", () => {});
    this.#child.on("error", (error) => this.console.end(error.message));
    this.#ended = once(this.#child, "close").then(() => {
      this.console.end(`qemu has ended: ${lastLines(complaint, 3)}`);
    });
  }

  /** Returns the connected monitor. */
  async monitor(): Promise<Monitor> {
    this.#monitor ??= await Monitor.connect(this.#monitorSocket);
    return this.#monitor;
  }

  /** Types text at the console. */
  type(text: string): void {
    this.#child.stdin?.write(text);
  }

  /** Unplugs the RS-485 adapter. */
  async unplugAdapter(): Promise<void> {
    await (await this.monitor()).unplug(ADAPTER);
  }

  /** Plugs the RS-485 adapter in again. */
  async plugAdapter(): Promise<void> {
    await (await this.monitor()).ask("device_add", adapterDevice());
  }

  /** Presses the power button and waits until the guest has switched itself off. */
  async shutDown(): Promise<void> {
    const killer = setTimeout(() => this.#child.kill("SIGKILL"), SHUTDOWN_LIMIT_MS);
    await (await this.monitor()).ask("system_powerdown").catch(() => this.#child.kill("SIGKILL"));
    await this.#ended;
    clearTimeout(killer);
    this.#monitor?.close();
  }

  /** Cuts the power. */
  async cut(): Promise<void> {
    this.#child.kill("SIGKILL");
    await this.#ended;
    this.#monitor?.close();
  }
}
