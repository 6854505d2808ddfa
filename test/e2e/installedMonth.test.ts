/** Runs the month that GitHub bills on Windows and macOS, so that a change that breaks it also shows here. */
import { execFile } from "node:child_process";
import { resolve } from "node:path";
import { promisify } from "node:util";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { buildProgram } from "../support/processes/demoProcess.ts";

test("the built program bills a community's month to the expected figures", async () => {
  await buildProgram();
  const words = ["--import", "tsx", "test/support/accounts/installedMonth.ts", "."];
  const { stdout } = await promisify(execFile)(process.execPath, words, {
    cwd: resolve(import.meta.dirname, "../.."),
  });
  assert.match(stdout, "All figures are right");
});

test.run();
