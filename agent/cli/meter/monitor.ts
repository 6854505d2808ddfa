/**
 * `edso meter monitor`: polls the meters continuously and prints the result of each read. `--raw` adds every
 * frame on the bus.
 */

import { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { type OpenLines, openLines, withBorrowedLines } from "../../app/meters/lines.ts";
import { hexText } from "../../core/bytes.ts";
import { isAgentError } from "../../core/errors.ts";
import type { WireFrame } from "../../ports/commissioning.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { pause, untilInterrupted } from "../shared/terminal/terminal.ts";
import { lineOf, type MeterFlags, type SelectedMeter, selectedMeters, withMeter } from "./target.ts";

type MonitorFlags = MeterFlags & {
  readonly every: string;
  readonly raw?: boolean;
  readonly listen?: boolean;
  readonly json?: boolean;
};

const MS_PER_SECOND = 1_000;
/** Length of each sleep while `--listen` waits for Ctrl-C. */
const LISTEN_STEP_MS = 60_000;

export function monitorCommand(dependencies: MeterDependencies): Command {
  return withMeter(withGateway(new Command("monitor")))
    .description("poll the meters until Ctrl-C and show errors and timing")
    .option("--every <seconds>", "pause between reads", "5")
    .option("--raw", "show each frame on the bus")
    .option("--listen", "send nothing; only show the traffic on --port")
    .option("--json", "print one line of JSON for each read and frame")
    .action((flags: MonitorFlags) => monitor(flags, dependencies));
}

async function monitor(flags: MonitorFlags, dependencies: MeterDependencies): Promise<void> {
  const everyMs = wholeNumber("--every", flags.every, 1, 86_400) * MS_PER_SECOND;
  const isJson = flags.json === true;
  const { terminal } = dependencies;
  const onFrame = (frame: WireFrame): void => terminal.out(frameText(frame, isJson));
  if (flags.listen === true) return await listen(flags, dependencies, onFrame);
  const wanted = selectedMeters(flags, dependencies);
  const ports = wanted.map(({ target }) => target.port);
  await withBorrowedLines(ports, flags, dependencies, () =>
    untilInterrupted(terminal, async (signal) => {
      const lines = openLines(dependencies, flags.raw === true ? { onFrame } : {});
      try {
        while (!signal.aborted) {
          for (const meter of wanted) if (!signal.aborted) await readOne(meter, lines, isJson, dependencies);
          await pause(everyMs, signal);
        }
      } finally {
        await lines.close();
      }
    }),
  );
}

async function listen(
  flags: MonitorFlags,
  dependencies: MeterDependencies,
  onFrame: (frame: WireFrame) => void,
): Promise<void> {
  const { port } = flags;
  if (port === undefined) throw usageError("--listen needs a port", "add --port");
  const line = lineOf(port, flags);
  await withBorrowedLines([line.port], flags, dependencies, () =>
    untilInterrupted(dependencies.terminal, async (signal) => {
      const open = await dependencies.openLine(line, { onFrame });
      dependencies.terminal.error(`listening on ${line.port}\n`);
      while (!signal.aborted) await pause(LISTEN_STEP_MS, signal);
      await open.close();
    }),
  );
}

async function readOne(
  { target }: SelectedMeter,
  lines: OpenLines,
  isJson: boolean,
  { terminal, nowMs }: MeterDependencies,
): Promise<void> {
  const { definition, unitId, port } = target;
  const startMs = performance.now();
  let result: string;
  let values = 0;
  try {
    values = (await lines.readOut(target)).values.length;
    result = "ok";
  } catch (error) {
    if (!isAgentError(error)) throw error;
    result = error.code;
  }
  const durationMs = Math.round(performance.now() - startMs);
  const at = new Date(nowMs()).toISOString();
  if (isJson) {
    const output = { at, port, definition, unitId, result, values, durationMs };
    terminal.out(`${JSON.stringify({ schema: "edso.meter-monitor/1", ...output })}\n`);
    return;
  }
  const what = result === "ok" ? `${values} values` : result;
  terminal.out(
    `${at}  unit ${unitId} ${definition}: ${what} in ${durationMs} ms${countersText(lines, target)}\n`,
  );
}

function countersText(lines: OpenLines, target: SelectedMeter["target"]): string {
  const counters = lines.counters(target);
  if (counters === null) return "";
  const output = Object.entries(counters).filter(([, count]) => count > 0);
  return ` (so far ${output.map(([name, count]) => `${name} ${count}`).join(", ")})`;
}

function frameText({ direction, bytes, says, atMs }: WireFrame, isJson: boolean): string {
  const hex = hexText(bytes);
  if (isJson) {
    const output = { direction, hex: hex.replaceAll(" ", ""), says, atMs: Math.round(atMs) };
    return `${JSON.stringify({ schema: "edso.wire-frame/1", ...output })}\n`;
  }
  const arrow = direction === "sent" ? ">" : "<";
  return `  ${(atMs / MS_PER_SECOND).toFixed(3).padStart(9)} s ${arrow} ${hex}${says === null ? "" : `  ${says}`}\n`;
}
