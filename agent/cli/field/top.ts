/** `edso top`: a read-only view of a gateway on one screen, refreshed every second. */

import { Command } from "commander";
import type { LocalApi } from "../../api/endpoints.ts";
import type { IntervalView } from "../../api/interval.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { explain } from "../../app/failures/failures.ts";
import { height } from "../../core/units.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withGateway } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import type { Screen } from "../shared/terminal/screen.ts";
import { pause, untilInterrupted } from "../shared/terminal/terminal.ts";
import { HELP_LINES, topLines } from "./topScreen.ts";

type FetchScreen = () => Promise<readonly string[]>;

const EVERY_MS = 1_000;
const KEYS = "? help   w save   q quit";
/** In raw mode, Ctrl-C and Ctrl-D arrive as key presses. */
const QUIT = ["q", "\u0003", "\u0004"];

export function topCommand(dependencies: BaseDependencies): Command {
  return withGateway(new Command()).action(async (flags: AgentFlags) => {
    const { terminal, nowMs } = dependencies;
    const look = screenFetcher(agentOf(flags, dependencies));
    const first = await look();
    const screen = terminal.openScreen?.();
    if (screen === undefined) return terminal.out(`${first.join("\n")}\n`);
    await untilInterrupted(terminal, (signal) => watch(screen, look, first, nowMs, signal)).finally(
      screen.close,
    );
  });
}

/** Returns a function that fetches the lines of the screen. It fetches each block only once. */
function screenFetcher(agent: LocalApi): FetchScreen {
  let newest: IntervalView | null = null;
  return async () => {
    const status = await agent.status();
    const at = height(status.ledger.height);
    if (at > 0 && newest?.height !== at) newest = (await agent.intervals(at))?.at(-1) ?? null;
    return topLines(status, newest);
  };
}

async function watch(
  screen: Screen,
  look: FetchScreen,
  first: readonly string[],
  nowMs: () => number,
  interrupted: AbortSignal,
): Promise<void> {
  const quit = new AbortController();
  const signal = AbortSignal.any([interrupted, quit.signal]);
  let lines = first;
  let isHelp = false;
  let note = "";
  const draw = () => screen.draw(isHelp ? HELP_LINES : lines, `${KEYS}   ${note}`);
  screen.onKey(async (key) => {
    if (QUIT.includes(key)) quit.abort();
    if (key === "?") isHelp = !isHelp;
    if (key === "w") note = await written(lines, nowMs());
    if (!signal.aborted) draw();
  });
  while (!signal.aborted) {
    draw();
    await pause(EVERY_MS, signal);
    // After an error, clear the screen so that stale figures are not mistaken for current ones.
    if (!signal.aborted) lines = await look().catch((error) => [`! ${failureLine(error)}; retrying`]);
  }
}

function written(lines: readonly string[], nowMs: number): Promise<string> {
  const name = `edso-top-${new Date(nowMs).toISOString().replace(/[-:]|\.\d+/g, "")}.txt`;
  return writeNewFile(name, `${lines.join("\n")}\n`, 0o600).then(() => `wrote ${name}`, failureLine);
}

function failureLine(error: unknown): string {
  const { code, what } = explain(error);
  return escapeControls(`${code}: ${what}`);
}
