/** A terminal of 80 columns that a test types into and reads, on a tmux server of its own. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";

const LOOK_EVERY_MS = 250;
const SHOWN_LIMIT_MS = 60_000;

/** Owns the server, whose socket is in the given folder. */
export class Tmux {
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Starts the command in the terminal, with that folder as its working directory. */
  async start(command: readonly string[]): Promise<void> {
    await this.#tmux("new-session", "-d", "-x", "80", "-y", "24", "-c", this.#directory, ...command);
  }

  /** Types the text literally. A line ends with `\r`. */
  async type(text: string): Promise<void> {
    await this.#tmux("send-keys", "-l", "--", text);
  }

  /** Returns everything that the terminal has shown, including the scrollback. */
  async text(): Promise<string> {
    return (await this.#tmux("capture-pane", "-p", "-J", "-S", "-")).replace(/ +$/gm, "").trimEnd();
  }

  /**
   * Waits until the text after the first `from` characters matches, and returns it. A timeout throws with that text.
   */
  async shows(wanted: RegExp, limitMs = SHOWN_LIMIT_MS, from = 0): Promise<string> {
    const limit = AbortSignal.timeout(limitMs);
    for (;;) {
      const text = (await this.text()).slice(from);
      if (wanted.test(text)) return text;
      if (limit.aborted) throw new Error(`the terminal does not show ${wanted}:\n${text}`);
      await pause(LOOK_EVERY_MS);
    }
  }

  async stop(): Promise<void> {
    await this.#tmux("kill-server").catch(() => {});
  }

  async #tmux(...words: readonly string[]): Promise<string> {
    const own = ["-u", "-f", "/dev/null", "-S", join(this.#directory, "tmux.sock")];
    return (await promisify(execFile)("tmux", [...own, ...words])).stdout;
  }
}
