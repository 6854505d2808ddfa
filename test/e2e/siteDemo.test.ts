/**
 * Runs `edso site demo` as a process. It generates a history, and then runs a real gateway on that ledger with
 * simulated meters.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { agentClient } from "../support/commands/agentClient.ts";
import { buildProgram, edso, PROGRAM } from "../support/processes/demoProcess.ts";
import { isRunning } from "../support/processes/isRunning.ts";

const test = suite("edso site demo");

test("its gateway opens the generated ledger, accepts a payment from the command line, and stops on Ctrl-C", () =>
  withTemporaryDirectory(async (data) => {
    await buildProgram();
    const words = ["site", "demo", "--points", "2", "--days", "2", "--hourly", "--data", data];
    const demo = spawn(process.execPath, [PROGRAM, ...words], { stdio: ["ignore", "ignore", "inherit"] });
    const ended = once(demo, "exit");
    const agent = agentClient(join(data, "agent.sock"));
    try {
      while (isRunning(demo) && !(await agent.status().catch(() => null))) await sleep(250);
      assert.not.match(JSON.stringify(await agent.status()), "AMNESIA");
      const pay = () => edso("site", "book", "5", "--from", "cash", "--to", "1", "--yes", "--data", data);
      const first = await pay();
      const second = await pay();
      assert.equal([first.code, first.stderr, second.code], [0, "", 75]);
      assert.match(second.stderr, /already has a payment.*SIGNING_REPEATED/s);
    } finally {
      demo.kill("SIGINT");
    }
    assert.equal(await ended, [0, null]);
  }));

test.run();
