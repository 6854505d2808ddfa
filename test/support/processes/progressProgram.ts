/** A program that shows a progress bar on the real terminal, and then ends in the way that its argument names. */
import { setTimeout } from "node:timers/promises";
import { withProgress } from "../../../agent/cli/shared/terminal/progress.ts";
import { processTerminal, untilInterrupted } from "../../../agent/cli/shared/terminal/terminal.ts";

const terminal = processTerminal(process.env);
const ending = process.argv[2];
let nowMs = 0;

async function work(report: (done: number) => void): Promise<void> {
  const step = (done: number) => {
    nowMs += 1000;
    report(done);
  };
  step(1);
  terminal.out("first ");
  step(2);
  terminal.out("line\n");
  if (ending === "handler") {
    await untilInterrupted(terminal, (signal) => {
      step(3);
      return setTimeout(60_000, null, { signal }).catch(() => {});
    });
    return terminal.out("stopped\n");
  }
  step(3);
  if (ending === "failure") throw new Error("failed");
  if (ending === "exit") terminal.exitNow(3);
  if (ending === "wait") await setTimeout(60_000);
}

await withProgress(terminal, { label: "Testing", total: 4, unit: "steps" }, work, () => nowMs).catch(() => {
  process.stderr.write("failed\n");
  process.exitCode = 1;
});
