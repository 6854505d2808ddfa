/** The streams and signals of a command. Tests replace them. */
import { fstatSync } from "node:fs";
import { isatty } from "node:tty";
import { type Answer, askOn, type Echo } from "./question.ts";
import { openScreen, type Screen } from "./screen.ts";
import { type StatusLine, statusLineOn } from "./statusLine.ts";
import { wrapped } from "./text.ts";

/** Signals that stop the agent. SIGHUP arrives when its terminal closes. */
export type StopSignal = "SIGINT" | "SIGTERM" | "SIGHUP";

/** Data goes to stdout, messages to stderr. */
export interface Terminal {
  /** Whether stdout is a terminal. */
  readonly isTerminal: boolean;
  /** Whether all three standard streams are terminals, so that a command may ask optional questions. */
  readonly isAttended?: boolean;
  /** The width of stdout. A pipe has no width unless `COLUMNS` is set. */
  readonly columns?: number | undefined;
  /** Whether escape codes are wanted on stdout. */
  readonly hasColour: boolean;
  out(text: string): void;
  error(text: string): void;
  /** Writes output of any length, and resolves when the stream can take more. */
  write(chunk: string | Uint8Array): Promise<void>;
  /** The question goes to stderr, the answer comes from standard input. */
  ask(question: string, echo: Echo): Promise<Answer>;
  /** Listens for stop signals. Returns a function that removes the listener. */
  onSignal(listener: (signal: StopSignal) => void): () => void;
  /** Absent unless standard input and output are a terminal that can move its cursor. */
  openScreen?(): Screen;
  /** Absent unless stderr is a terminal that can erase a line and stdout is not a pipe. */
  readonly statusLine?: StatusLine | undefined;
  exitNow(code: number): void;
}

/** Select Graphic Rendition codes. @source ECMA-48 §8.3.117 */
const SGR = { bold: 1, dim: 2, red: 31, green: 32, yellow: 33 } as const;
const SIGNALS: readonly StopSignal[] = ["SIGINT", "SIGTERM", "SIGHUP"];

export function processTerminal(env: Readonly<Record<string, string | undefined>>): Terminal {
  const { stdout, stderr } = process;
  // A reader such as `head` may close the pipe early. That is not a failure.
  stdout.on("error", (error: NodeJS.ErrnoException) => process.exit(error.code === "EPIPE" ? 0 : 74));
  const isTerminal = stdout.isTTY === true;
  const hasScreen = isTerminal && isatty(0) && env.TERM !== "dumb";
  const statusLine = hasStatusLine(env) ? statusLineOn(stderr, SIGNALS) : undefined;
  const print = (stream: NodeJS.WriteStream, chunk: string | Uint8Array, onWritten?: () => void): void => {
    if (stream.isTTY) statusLine?.makeWayFor(chunk);
    stream.write(chunk, onWritten);
  };
  return {
    statusLine,
    isTerminal,
    isAttended: [0, 1, 2].every(isatty),
    columns: [Number(env.COLUMNS), stdout.columns].find((columns) => columns > 0),
    hasColour: isTerminal && (env.NO_COLOR ?? "") === "" && env.TERM !== "dumb",
    out: (text) => print(stdout, text),
    // Errors in JSON must stay on one line. A serial console reports a width of 0.
    error: (text) => print(stderr, text.startsWith("{") ? text : wrapped(text, stderr.columns || undefined)),
    write: (chunk) => new Promise((resolve) => print(stdout, chunk, () => resolve())),
    ask: (question, echo) => askOn({ input: process.stdin, output: stderr }, question, echo),
    onSignal: (listener) => {
      for (const signal of SIGNALS) process.on(signal, listener);
      return () => {
        for (const signal of SIGNALS) process.off(signal, listener);
      };
    },
    ...(hasScreen ? { openScreen: () => openScreen(process.stdin, stdout) } : {}),
    exitNow: (code) => process.exit(code),
  };
}

/**
 * Returns false if stdout is a pipe, because the program at its other end, such as `less`, writes to the same
 * screen.
 */
function hasStatusLine(env: Readonly<Record<string, string | undefined>>): boolean {
  if (!isatty(2) || env.TERM === "dumb") return false;
  const stdout = fstatSync(1);
  return !stdout.isFIFO() && !stdout.isSocket();
}

export function paint(text: string, style: keyof typeof SGR, hasColour: boolean): string {
  return hasColour ? `\u001b[${SGR[style]}m${text}\u001b[0m` : text;
}

/**
 * Runs `act` with a signal that Ctrl-C aborts, so that the command can stop cleanly and still print its
 * results.
 */
export async function untilInterrupted<Result>(
  terminal: Terminal,
  act: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const interrupted = new AbortController();
  const stop = terminal.onSignal(() => interrupted.abort());
  try {
    return await act(interrupted.signal);
  } finally {
    stop();
  }
}

/** Waits for `ms`, or until the signal is aborted. */
export function pause(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) return resolve();
    const end = (): void => {
      clearTimeout(timer);
      signal.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, ms);
    signal.addEventListener("abort", end);
  });
}
