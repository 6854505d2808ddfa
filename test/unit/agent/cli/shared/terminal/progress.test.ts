import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  progressText,
  withProgress,
  withProgressOver,
} from "../../../../../../agent/cli/shared/terminal/progress.ts";

const TASK = { label: "Verifying", total: 1000, unit: "blocks" };
const CLEARED = "(cleared)";

function display() {
  const shown: string[] = [];
  const show = (text: string) => void shown.push(text);
  return { shown, statusLine: { width: () => 20, show, clear: () => show(CLEARED) } };
}

test("the line shows the bar, the count and the time left, and drops parts on a narrow terminal", () => {
  assert.equal(
    [77, 60, 50, 30, 20].map((width) => progressText(TASK, 250, 10_000, width)),
    [
      "Verifying [#######-----------------------] 250/1000 blocks, 30 s left",
      "Verifying [####-------------] 250/1000 blocks, 30 s left",
      "Verifying 250/1000 blocks, 30 s left",
      "250/1000 blocks, 30 s left",
      "250/1000, 30 s left",
    ],
  );
});

test("there is no estimate before the first unit, and the count never passes the total", () => {
  assert.is(progressText(TASK, 0, 600, 50), "Verifying 0/1000 blocks");
  assert.is(progressText(TASK, 1, 600, 50), "Verifying 1/1000 blocks, 10 min left");
  assert.is(progressText(TASK, 1003, 600, 53), "Verifying [##########] 1000/1000 blocks, 0 s left");
  assert.match(progressText({ ...TASK, total: 0 }, 0, 600, 77), /#\] 0\/0 blocks$/);
});

test("the bar appears after half a second and is redrawn five times a second", async () => {
  const terminal = display();
  let nowMs = 0;
  const work = async (report: (done: number) => void) => {
    for (nowMs = 1; nowMs <= 1000; nowMs++) report(nowMs);
    return "result";
  };
  assert.is(await withProgress(terminal, TASK, work, () => nowMs), "result");
  assert.equal(terminal.shown, ["500/1000, 1 s left", "700/1000, 1 s left", "900/1000, 1 s left", CLEARED]);
});

test("a loop that ends early erases its bar", async () => {
  const terminal = display();
  let nowMs = 0;
  for await (const item of withProgressOver(terminal, TASK, ["a", "b", "c"], () => nowMs)) {
    nowMs += 500;
    if (item === "b") break;
  }
  assert.equal(terminal.shown, ["1/1000, 9 min left", CLEARED]);
});

test("items of different sizes advance the bar by their size", async () => {
  const terminal = display();
  const task = { ...TASK, sizeOf: (size: number) => size };
  let nowMs = 0;
  for await (const _ of withProgressOver(terminal, task, [100.5, 400], () => nowMs)) nowMs += 1000;
  assert.equal(terminal.shown, ["100/1000, 9 s left", "500/1000, 2 s left", CLEARED]);
});

test.run();
