/** A client for qemu's monitor, which plugs in devices, resets the guest and answers queries. */
import { once } from "node:events";
import { createConnection, type Socket } from "node:net";
import { setTimeout as pause } from "node:timers/promises";

type Answer = { readonly return?: unknown; readonly error?: { readonly desc: string } };
type Message = Answer & { readonly event?: string; readonly data?: { readonly device?: string } };

const RETRY_MS = 100;
const TRIES = 100;

/** Owns the connection to one qemu. @source QEMU, docs/interop/qmp-spec.txt */
export class Monitor {
  readonly #socket: Socket;
  readonly #answers: ((answer: Answer) => void)[] = [];
  readonly #events: Message[] = [];
  #rest = "";

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.setEncoding("utf8").on("data", (text: string) => this.#take(text));
    socket.on("error", () => {});
    socket.on("close", () => {
      for (const answer of this.#answers.splice(0)) answer({ error: { desc: "qemu has ended" } });
    });
  }

  /** Connects to qemu's monitor socket, and returns once it accepts commands. */
  static async connect(path: string): Promise<Monitor> {
    for (let tried = 1; ; tried += 1) {
      const socket = createConnection(path);
      const connected = await once(socket, "connect").then(
        () => true,
        () => false,
      );
      if (connected) {
        const monitor = new Monitor(socket);
        await monitor.ask("qmp_capabilities");
        return monitor;
      }
      if (tried === TRIES) throw new Error(`qemu's monitor does not answer at ${path}`);
      await pause(RETRY_MS);
    }
  }

  /** Executes a monitor command and returns its result. @throws Error with qemu's message */
  async ask(execute: string, given: Readonly<Record<string, unknown>> = {}): Promise<unknown> {
    const answered = new Promise<Answer>((resolve) => this.#answers.push(resolve));
    this.#socket.write(`${JSON.stringify({ execute, arguments: given })}\n`);
    const { error, return: returned } = await answered;
    if (error !== undefined) throw new Error(`${execute}: ${error.desc}`);
    return returned;
  }

  /** Unplugs a device and waits until the guest has released it. */
  async unplug(id: string): Promise<void> {
    const before = this.#events.length;
    await this.ask("device_del", { id });
    for (let tried = 0; tried < TRIES; tried += 1) {
      const isGone = this.#events
        .slice(before)
        .some(({ event, data }) => event === "DEVICE_DELETED" && data?.device === id);
      if (isGone) return;
      await pause(RETRY_MS);
    }
    throw new Error(`the guest does not let go of ${id}`);
  }

  close(): void {
    this.#socket.destroy();
  }

  #take(text: string): void {
    const lines = (this.#rest + text).split("\n");
    this.#rest = lines.pop() ?? "";
    for (const line of lines.filter((one) => one.trim() !== "")) {
      const message = JSON.parse(line) as Message;
      if (message.event !== undefined) this.#events.push(message);
      else if (message.return !== undefined || message.error !== undefined) this.#answers.shift()?.(message);
    }
  }
}
