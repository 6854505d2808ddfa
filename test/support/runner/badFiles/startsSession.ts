/** Passes once a process that it started in a new session has the priority of its own session. */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "uvu";
import { until } from "../../base/until.ts";

const GIVE_UP_MS = 60_000;

test("shares its priority", async () => {
  const child = spawn("cat", { detached: true });
  const nicenessOf = (pid?: number) => readFileSync(`/proc/${pid}/autogroup`, "utf8").split(" ").at(-1);
  const isShared = () => nicenessOf(child.pid) === nicenessOf(process.pid);
  await until("both sessions have one priority", isShared, GIVE_UP_MS).finally(() => child.kill());
});

test.run();
