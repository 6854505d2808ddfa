/** Tests the local API on a real Unix socket, with its own client and with plain HTTP. */
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { agentClient } from "../../../../agent/adapters/http/client.ts";
import { MAX_CONNECTIONS } from "../../../../agent/adapters/http/connectionLimit.ts";
import { ask, socketTargetOf } from "../../../../agent/adapters/http/socketRequest.ts";
import { AgentError } from "../../../../agent/core/errors.ts";
import { height } from "../../../../agent/core/units.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { eventually } from "../../../support/base/until.ts";
import { FakeAgentView, hashAt, intervalAtHeight, statusAt } from "../../../support/fakes/fakeAgentView.ts";
import {
  fetchBare,
  firstCommit,
  leaveStaleSocket,
  makeServer,
  nextChunk,
  openStream,
  withServer,
} from "../../../support/web/apiWorld.ts";

const test = suite<{ directory: string }>("ApiServer");

test.before.each((context) => {
  context.directory = mkdtempSync(join(tmpdir(), "edso-api-"));
});
test.after.each((context) => rmSync(context.directory, { recursive: true, force: true }));

test("returns status, blocks and intervals as the agent reports them", async ({ directory }) => {
  await withServer(directory, { head: 3 }, async ({ socketPath }) => {
    const client = agentClient(socketPath);
    assert.equal(await client.status(), statusAt(3));
    assert.equal(await client.intervals(height(2)), [intervalAtHeight(2)]);
    const block = await client.block(height(2));
    assert.equal(block?.blockHash, hashAt(2));
    assert.equal(block?.block, Uint8Array.of(0, 255, 2));
    assert.equal(block?.certificate, Uint8Array.of(1));
  });
});

test("answers null for a block that is not there", async ({ directory }) => {
  await withServer(directory, { head: 3 }, async ({ socketPath }) => {
    const client = agentClient(socketPath);
    assert.is(await client.block(height(4)), null);
    assert.is(await client.intervals(height(0)), null);
  });
});

test("refuses unknown routes, bad heights and other methods with a code", async ({ directory }) => {
  await withServer(directory, { head: 1 }, async ({ socketPath }) => {
    for (const [method, path, status, code] of [
      ["GET", "/api/v1/nothing", 404, "API_NO_SUCH_ROUTE"],
      ["POST", "/api/v1/status", 404, "API_NO_SUCH_ROUTE"],
      ["GET", "/api/v1/blocks/one", 400, "API_BAD_HEIGHT"],
      ["GET", "/api/v1/blocks/-1", 400, "API_BAD_HEIGHT"],
      ["GET", "/api/v1/intervals/9999999999999999", 400, "API_BAD_HEIGHT"],
      ["GET", "/api/v1/blocks/2", 404, "API_NO_SUCH_BLOCK"],
      ["GET", "/api/v1/commits?after=x", 400, "API_BAD_HEIGHT"],
    ] as const) {
      const answer = await fetchBare(socketPath, method, path);
      assert.is(answer.status, status, `${method} ${path}`);
      assert.is(JSON.parse(answer.body).code, code, `${method} ${path}`);
    }
  });
});

test("says that it is busy while every connection is taken, and names the limit", ({ directory }) =>
  withServer(directory, { head: 1 }, async ({ socketPath }) => {
    const held = Array.from({ length: MAX_CONNECTIONS }, () => connect(socketPath));
    try {
      await Promise.all(held.map((socket) => once(socket, "connect")));
      const { detail } = await failsWith(() => agentClient(socketPath).status(), "API_REFUSED");
      assert.is(detail.apiCode, "API_BUSY");
      assert.match(`${detail.reason}`, "64 connections");
    } finally {
      for (const socket of held) socket.destroy();
    }

    const isServed = async () => (await fetchBare(socketPath, "GET", "/healthz")).status === 200;
    await eventually("the connections are free again", isServed);
  }));

test("refuses a body of too many JSON values, whether nested or flat, and names the limit", ({ directory }) =>
  withServer(directory, { head: 1 }, async ({ socketPath }) => {
    const refusalOf = async (text: string) => {
      const body = { type: "application/json", bytes: Buffer.from(text) };
      const send = () =>
        ask(socketTargetOf(socketPath, { timeoutMs: 60_000 }), "/api/v1/changes/batch", body);
      return (await failsWith(send, "API_REFUSED")).detail;
    };
    const reason = "the request body must not exceed 131072 JSON values";
    for (const text of ["[".repeat(1e6) + "]".repeat(1e6), `[${"0,".repeat(131_072)}0]`])
      assert.equal(await refusalOf(text), { status: 413, apiCode: "API_TOO_LONG", reason });
    assert.is((await refusalOf(`[${"0,".repeat(131_071)}0]`)).apiCode, "API_BAD_CHANGES");
  }));

test("is healthy while it runs, and ready only when the agent can report its status", async ({
  directory,
}) => {
  await withServer(directory, { head: 1 }, async ({ socketPath, view }) => {
    assert.is((await fetchBare(socketPath, "GET", "/healthz")).status, 200);
    assert.is((await fetchBare(socketPath, "GET", "/readyz")).status, 200);
    view.failure = new Error("no ledger");
    assert.is((await fetchBare(socketPath, "GET", "/healthz")).status, 200);
    assert.is((await fetchBare(socketPath, "GET", "/readyz")).status, 503);
  });
});

test("answers a failure of the agent with its code, and logs it", async ({ directory }) => {
  await withServer(directory, { head: 1 }, async ({ socketPath, view, logged }) => {
    view.failure = new AgentError("STORE_DAMAGED");
    const error = await failsWith(() => agentClient(socketPath).status(), "API_REFUSED");
    assert.is(error.detail.apiCode, "STORE_DAMAGED");
    assert.equal(logged, ["api.request.failed"]);
  });
});

test("replays the commits since a height and then streams new ones, without a gap", async ({ directory }) => {
  await withServer(directory, { head: 3 }, async ({ socketPath, view }) => {
    const seen: number[] = [];
    for await (const commit of agentClient(socketPath).commits({ after: height(1) })) {
      seen.push(commit.height);
      assert.is(commit.blockHash, hashAt(commit.height));
      if (commit.height === 3) {
        view.commit();
        view.commit();
      }
      if (commit.height === 5) break;
    }
    assert.equal(seen, [2, 3, 4, 5]);
  });
});

test("streams only later commits when no height is given", async ({ directory }) => {
  await withServer(directory, { head: 3, heartbeatMs: 5 }, async ({ socketPath, view }) => {
    const response = await openStream(socketPath, "/api/v1/commits");
    assert.match(await nextChunk(response), ": alive");
    view.commit();
    assert.match(await nextChunk(response, /event/), `id: 4`);
    response.destroy();
  });
});

test("resumes after the last event a client names", async ({ directory }) => {
  await withServer(directory, { head: 3 }, async ({ socketPath }) => {
    const response = await openStream(socketPath, "/api/v1/commits?after=0", { "last-event-id": "2" });
    assert.match(await nextChunk(response, /event/), "id: 3");
    response.destroy();
  });
});

test("sends keep-alives while nothing is committed", async ({ directory }) => {
  await withServer(directory, { head: 0, heartbeatMs: 5 }, async ({ socketPath }) => {
    const response = await openStream(socketPath, "/api/v1/commits?after=0");
    for (let beat = 0; beat < 3; beat++) assert.match(await nextChunk(response), ": alive");
    response.destroy();
  });
});

test("refuses followers beyond its limit, and accepts one again when another leaves", async ({
  directory,
}) => {
  await withServer(directory, { head: 0, heartbeatMs: 5, maxFollowers: 1 }, async ({ socketPath }) => {
    const first = await openStream(socketPath, "/api/v1/commits?after=0");
    await nextChunk(first);
    const error = await failsWith(() => firstCommit(socketPath), "API_REFUSED");
    assert.is(error.detail.apiCode, "API_TOO_MANY_FOLLOWERS");
    first.destroy();
    for (;;) {
      const again = await openStream(socketPath, "/api/v1/commits?after=0");
      again.destroy();
      if (again.statusCode === 200) break;
    }
  });
});

test("ends every open stream when it stops, and the subscription to the agent", async ({ directory }) => {
  const view = new FakeAgentView(2);
  const { server, socketPath } = makeServer(directory, view, {});
  await server.start();
  const seen: number[] = [];
  const following = (async () => {
    for await (const commit of agentClient(socketPath).commits({ after: height(0) })) {
      seen.push(commit.height);
      if (commit.height === 2) void server.stop();
    }
  })();
  await following;
  await server.stop();
  assert.equal(seen, [1, 2]);
  assert.is(view.listeners, 0);
  assert.is(existsSync(socketPath), false);
});

test("stops although a client keeps its connection open without asking", async ({ directory }) => {
  const { server, socketPath } = makeServer(directory, new FakeAgentView(0), {});
  await server.start();
  const response = await openStream(socketPath, "/api/v1/commits", { connection: "keep-alive" });
  const ended = new Promise((resolve) => response.once("close", resolve));
  response.resume();
  await server.stop();
  await ended;
});

test("ends the client's loop without an error when its signal aborts", async ({ directory }) => {
  await withServer(directory, { head: 1 }, async ({ socketPath }) => {
    const aborter = new AbortController();
    const seen: number[] = [];
    for await (const commit of agentClient(socketPath).commits({
      after: height(0),
      signal: aborter.signal,
    })) {
      seen.push(commit.height);
      aborter.abort();
    }
    assert.equal(seen, [1]);
  });
});

test("makes a socket of mode 0600 in a directory of mode 0700", async ({ directory }) => {
  const nested = join(directory, "run", "edso");
  await withServer(nested, { head: 0 }, async ({ socketPath }) => {
    assert.is(statSync(socketPath).mode & 0o777, 0o600);
    assert.is(statSync(nested).mode & 0o777, 0o700);
  });
});

test("takes over a socket on which nobody answers", async ({ directory }) => {
  const socketPath = join(directory, "agent.sock");
  await leaveStaleSocket(socketPath);
  assert.ok(existsSync(socketPath));
  await withServer(directory, { head: 1 }, async () => {
    assert.is((await agentClient(socketPath).status()).ledger.height, 1);
  });
});

test("leaves the socket of a running agent alone", async ({ directory }) => {
  await withServer(directory, { head: 1 }, async ({ socketPath }) => {
    const { server } = makeServer(directory, new FakeAgentView(9), {});
    await failsWith(() => server.start(), "API_SOCKET_BUSY");
    assert.is((await agentClient(socketPath).status()).ledger.height, 1);
  });
});

test("never removes a file that is no socket", async ({ directory }) => {
  const socketPath = join(directory, "agent.sock");
  writeFileSync(socketPath, "mine");
  const { server } = makeServer(directory, new FakeAgentView(0), {});
  await failsWith(() => server.start(), "API_SOCKET_UNUSABLE");
  assert.ok(statSync(socketPath).isFile());
});

test("answers with an error code for missing data and for failures", () =>
  withTemporaryDirectory((directory) =>
    withServer(directory, { head: 1 }, async ({ socketPath, view }) => {
      const codeAt = async (path: string, method = "GET") =>
        JSON.parse((await fetchBare(socketPath, method, path)).body).code;
      assert.is(await codeAt("/api/v1/states/99"), "API_NO_SUCH_STATE");
      assert.is(await codeAt("/api/v1/trail/99"), "API_NO_SUCH_CHANGE");
      assert.is(await codeAt("/api/v1/volumes/99"), "API_NO_SUCH_VOLUME");
      assert.is(await codeAt("/api/v1/profile?from=1&to=2"), "API_NO_PROFILE");
      assert.is(await codeAt("/api/v1/lines/loan", "POST"), "API_BAD_PORT");
      assert.is(await codeAt("/api/v1/lines/loan?port=none", "POST"), "API_NO_SUCH_LINE");
      view.failure = new Error("unforeseen");
      assert.is(await codeAt("/readyz"), "API_NOT_READY");
      assert.is(await codeAt("/api/v1/status"), "API_INTERNAL");
    }),
  ));

test.run();
