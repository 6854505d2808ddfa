/** The runner's measure of how long a test file has waited for a core. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { coreDelayOf, killGroup } from "../../support/runner/processGroup.ts";

const BUSY = `${"while :; do :; done & ".repeat(2 * availableParallelism())} wait`;

async function withGroup(script: string, use: (groupId: number) => Promise<void>): Promise<void> {
  const shell = spawn("sh", ["-c", script], { detached: true, stdio: "ignore" });
  try {
    await use(shell.pid!);
  } finally {
    killGroup(shell.pid!);
    await once(shell, "exit");
  }
}

test("counts the wait of a file's child processes, although the file itself only sleeps", () =>
  withGroup(BUSY, async (groupId) => {
    const delayMs = coreDelayOf(groupId);
    for (let look = 0; look < 100 && delayMs() < 300; look++) await sleep(100);
    assert.ok(delayMs() >= 300);
  }));

test("counts the wait of short processes that have ended before the runner looks", () => {
  // A worker lives for a few runs on a core, and the shell that starts it only sleeps.
  const workers = "while :; do sh -c 'i=0; while [ $i -lt 10000 ]; do i=$((i+1)); done'; done";
  const onOneCore = (script: string) => `exec taskset -c 0 sh -c "${script.replaceAll("$", "\\$")}"`;
  return withGroup(onOneCore(BUSY), () =>
    withGroup(onOneCore(workers), async (groupId) => {
      const delayMs = coreDelayOf(groupId);
      const delayedShare = async () => {
        const startedMs = performance.now();
        const beforeMs = delayMs();
        await sleep(1_000);
        return (delayMs() - beforeMs) / (performance.now() - startedMs);
      };
      // The workers have at most half of the core. A look misses that if a worker ends while /proc is being read.
      let share = 0;
      for (let look = 0; look < 20 && share <= 0.3; look++) share = await delayedShare();
      assert.ok(share > 0.3);
    }),
  );
});

test("counts no wait for a file that hangs in a sleep", () =>
  withGroup("exec sleep 60", async (groupId) => {
    const delayMs = coreDelayOf(groupId);
    while (!readFileSync(`/proc/${groupId}/stat`, "utf8").includes("(sleep) S")) await sleep(20);
    const before = delayMs();
    await sleep(100);
    assert.is(delayMs(), before);
  }));

test.run();
