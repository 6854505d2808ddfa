/** A request to the agent times out only for the agent's delay. */
import { once } from "node:events";
import { createServer } from "node:http";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { ask, socketTargetOf } from "../../../../agent/adapters/http/socketRequest.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const TIMEOUT_MS = 100;

test("a client that was busy for longer than its timeout gets the answer, and a silent agent times out", () =>
  withTemporaryDirectory(async (directory) => {
    const target = socketTargetOf(join(directory, "agent.sock"), { timeoutMs: TIMEOUT_MS });
    const server = createServer(({ url }, response) => url === "/answer" && response.end("42"));
    await once(server.listen(target.socketPath), "listening");
    try {
      const answer = ask(target, "/answer");
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2 * TIMEOUT_MS);
      assert.is(await answer, 42);
      const { detail } = await failsWith(() => ask(target, "/silent"), "API_UNREACHABLE");
      assert.match(`${detail.fix}`, "running, but is busy");
    } finally {
      server.close();
    }
  }));

test.run();
