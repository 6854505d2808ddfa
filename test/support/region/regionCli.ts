/** Runs `edso region` commands in this process. */
import type { StopSignal, Terminal } from "../../../agent/cli/shared/terminal/terminal.ts";
import type { RegionDependencies } from "../../../agent/region/cli/dependencies.ts";
import { runRegionCommand } from "../../../agent/region/cli/program.ts";
import { type Send, send } from "../../../agent/region/cli/send.ts";
import type { Region } from "../../../agent/region/region.ts";
import { appOf, TEST_CONNECTION, TEST_ORIGIN } from "./regionApi.ts";

export type RegionRun = {
  readonly exit: number;
  readonly out: string;
  readonly error: string;
  /** The error code that the command printed, or null. */
  readonly code: string | null;
  json<View>(): View;
};

export type RunOptions = Partial<Pick<RegionDependencies, "env" | "now" | "send">> & {
  /** The typed answers to the command's questions. With them, the command runs as if on a terminal. */
  readonly answers?: readonly string[];
  /** Receives the listener of a command that waits for signals. */
  readonly onListen?: (signal: (name: StopSignal) => void) => void;
  /** Receives everything that the command has printed on stdout so far. */
  readonly onOut?: (out: string) => void;
};

/** Runs a command with a party's token against the region's application, at the region's time. */
export function regionCommand(
  region: Region,
  { token }: { readonly token: string },
  words: readonly string[],
  options: RunOptions = {},
): Promise<RegionRun> {
  const env = { EDSO_REGION_API_URL: TEST_ORIGIN, EDSO_REGION_TOKEN: token, ...options.env };
  return edsoRegion(words, { now: region.now, send: sendTo(region), ...options, env });
}

/** Runs a command with real files and connections. `words` are those after `edso region`. */
export async function edsoRegion(words: readonly string[], options: RunOptions = {}): Promise<RegionRun> {
  const { answers, onListen, onOut, ...given } = options;
  const typed = [...(answers ?? [])];
  let out = "";
  let error = "";
  const print = (chunk: string | Uint8Array): void => {
    out += Buffer.from(chunk).toString("utf8");
    onOut?.(out);
  };
  const terminal: Terminal = {
    isTerminal: answers !== undefined,
    isAttended: answers !== undefined,
    hasColour: false,
    out: print,
    write: async (chunk) => print(chunk),
    error: (text) => {
      error += text;
    },
    ask: async (question) => {
      error += question;
      return { text: typed.shift() ?? "", isTyped: answers !== undefined };
    },
    onSignal: (listener) => {
      onListen?.(listener);
      return () => {};
    },
    exitNow: () => {},
  };
  const exit = await runRegionCommand(words, {
    version: "1.2.3",
    env: {},
    now: Date.now,
    send,
    terminal,
    writeLog: print,
    ...given,
  });
  const code = /(?:^ {2}code: |"code":")([A-Z0-9_]+)/m.exec(error)?.[1] ?? null;
  return { exit, out, error, code, json: () => JSON.parse(out) };
}

/** Returns a `Send` that calls the region's application. Wrap it to play a dishonest service. */
export function sendTo(region: Region): Send {
  return async ({ method, url, headers, body }) => {
    const request = new Request(url, { method, headers, body: body && Buffer.from(body) });
    const response = await appOf(region).fetch(request, TEST_CONNECTION);
    const type = response.headers.get("content-type") ?? "";
    return { status: response.status, type, bytes: new Uint8Array(await response.arrayBuffer()) };
  };
}
