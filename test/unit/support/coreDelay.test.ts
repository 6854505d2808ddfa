/** The runner's measure of how long a test file has waited for a core. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { availableParallelism } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { coreDelayOf, killGroup } from "../../support/processGroup.ts";

test("counts the wait of a file's child processes, although the file itself only sleeps", async () => {
  const script = `${"while :; do :; done & ".repeat(2 * availableParallelism())} wait`;
  const file = spawn("sh", ["-c", script], { detached: true, stdio: "ignore" });
  const delayMs = coreDelayOf(file.pid!);
  try {
    for (let look = 0; look < 100 && delayMs() < 300; look++) await sleep(100);
    assert.ok(delayMs() >= 300);
  } finally {
    killGroup(file.pid!);
    await once(file, "exit");
  }
});

test.run();
