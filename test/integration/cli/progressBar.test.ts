/** The progress bar on a real pseudo-terminal. */
import { join } from "node:path";
import { spawn } from "@lydell/node-pty";
import { buildSync } from "esbuild";
import { test } from "uvu";
import * as assert from "uvu/assert";

const entryPoints = [join(import.meta.dirname, "../../support/processes/progressProgram.ts")];
const { outputFiles } = buildSync({
  entryPoints,
  bundle: true,
  platform: "node",
  format: "esm",
  write: false,
});
const ERASED = "\r\u001b[K";
const FIRST = "\rTesting 1/4 steps, 3 s left\u001b[K";
const THIRD = "\rTesting 3/4 steps, 1 s left\u001b[K";
/** The second step is not drawn, because it would overwrite the unfinished line. */
const UNTIL_THIRD = `${FIRST}${ERASED}first line\r\n${THIRD}`;

type Options = { readonly name?: string; readonly cols?: number; readonly pressesCtrlC?: boolean };

/** Runs the program on a pseudo-terminal. `rest` is the shell's command line after the program. */
function onTerminal(rest: string, { name = "xterm", cols = 40, pressesCtrlC = false }: Options = {}) {
  const env = { NODE: process.execPath, PATH: process.env.PATH, PROGRAM: outputFiles[0]?.text };
  const line = `exec "$NODE" --input-type=module -e "$PROGRAM" program ${rest}`;
  const child = spawn("sh", ["-c", line], { name, cols, env });
  let screen = "";
  child.onData((data) => {
    screen += data;
    if (pressesCtrlC && screen.endsWith(THIRD)) child.write("\u0003");
  });
  return new Promise<{ screen: string; exitCode: number; signal?: number }>((resolve) =>
    child.onExit((end) => resolve({ screen, ...end })),
  );
}

test("the bar makes way for output, and is erased after success, a failure and an immediate exit", async () => {
  assert.is((await onTerminal("success")).screen, `${UNTIL_THIRD}${ERASED}`);
  assert.is((await onTerminal("failure")).screen, `${UNTIL_THIRD}${ERASED}failed\r\n`);
  assert.is((await onTerminal("exit")).screen, `${UNTIL_THIRD}${ERASED}`);
});

test("Ctrl-C erases the bar and still ends the process by its signal", async () => {
  const { screen, signal } = await onTerminal("wait", { pressesCtrlC: true });
  assert.equal([screen, signal], [`${UNTIL_THIRD}^C${ERASED}`, 2]);
});

test("a command that handles Ctrl-C itself ends in its own way", async () => {
  const { screen, exitCode, signal } = await onTerminal("handler", { pressesCtrlC: true });
  assert.equal([screen, exitCode, signal], [`${UNTIL_THIRD}^C${ERASED}stopped\r\n`, 0, 0]);
});

test("the line is cut to a very narrow terminal, and is shown while stdout goes to a file", async () => {
  const { screen } = await onTerminal("success >/dev/null", { cols: 10 });
  assert.is(screen, `\r1/4, 3 \u001b[K\r2/4, 2 \u001b[K\r3/4, 1 \u001b[K${ERASED}`);
});

test("there is no bar in a pipe or on a dumb terminal", async () => {
  assert.is((await onTerminal("success | cat")).screen, "first line\r\n");
  assert.is((await onTerminal("success 2>&1 | cat")).screen, "first line\r\n");
  assert.is((await onTerminal("success", { name: "dumb" })).screen, "first line\r\n");
});

test.run();
