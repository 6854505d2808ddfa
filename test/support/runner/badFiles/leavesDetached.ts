/** Passes, but a detached process that it started lives on until nobody reads its output. */
import { spawn } from "node:child_process";
import { suite } from "uvu";
import * as assert from "uvu/assert";

const starting = suite("starting");
starting("starts a process", () => {
  const child = spawn(process.execPath, ["-e", "setInterval(() => process.stdout.write('.'), 100)"], {
    detached: true,
    stdio: ["ignore", "inherit", "ignore"],
  });
  child.unref();
  assert.type(child.pid, "number");
});
starting.run();
