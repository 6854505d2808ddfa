/** Runs of blocks over the local API. */
import { createServer } from "node:http";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { STORED_BLOCK } from "../../../../agent/api/blocks.ts";
import { type Height, height } from "../../../../agent/core/units.ts";
import { blockRun, RUN_BYTES, storedBlocks } from "../../../../agent/history/storedBlocks.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../../support/commands/agentClient.ts";
import { FakeAgentView, hashAt } from "../../../support/fakes/fakeAgentView.ts";
import { fetchBare, withServer } from "../../../support/web/apiWorld.ts";

const test = suite("runs of blocks");

const range = (from: number, to: number) => ({ from: height(from), to: height(to) });

async function heightsOf(blocks: AsyncIterable<{ readonly height: number }>): Promise<number[]> {
  const heights: number[] = [];
  for await (const stored of blocks) heights.push(stored.height);
  return heights;
}

test("a run holds the stored bytes, and ends with its range or with the ledger", () =>
  withTemporaryDirectory((directory) =>
    withServer(directory, { head: 5 }, async ({ view, socketPath }) => {
      const { blocks } = agentClient(socketPath);
      assert.equal(await blocks(range(2, 3)), [await view.block(height(2)), await view.block(height(3))]);
      assert.is((await blocks(range(4, 99))).length, 2);
      assert.equal([await blocks(range(6, 9)), await blocks(range(3, 2))], [[], []]);
      for (const query of ["", "?from=1", "?from=-1&to=2", "?from=1&to=x"]) {
        const { status, body } = await fetchBare(socketPath, "GET", `/api/v1/blocks${query}`);
        assert.equal([status, JSON.parse(body).code], [400, "API_BAD_HEIGHT"], query);
      }
    }),
  ));

test("a run is bounded in size, also where large blocks follow a small one, and ends with the ledger", async () => {
  const block = async (at: number) => {
    const bytes = new Uint8Array(at === 1 ? 1 : RUN_BYTES / 8);
    return { height: height(at), blockHash: hashAt(at), block: bytes, certificate: bytes };
  };
  const store = {
    blocks: (first: Height, count: number) =>
      Promise.all(Array.from({ length: Math.min(count, 12 - first) }, (_, place) => block(first + place))),
  };
  const asked: number[] = [];
  const blocks = (wanted: ReturnType<typeof range>) => {
    asked.push(wanted.from);
    return blockRun(store, wanted);
  };
  assert.equal(
    await heightsOf(storedBlocks({ block, blocks }, range(1, 10))),
    [1, 2, 3, 4, 5, 6, 7, 8, 9, 10],
  );
  assert.equal(asked, [1, 6, 10]);
  assert.equal(await heightsOf(storedBlocks({ block, blocks }, range(10, 99))), [10, 11]);
});

test("an agent of an older release is asked for a run once, and then for single blocks", () =>
  withTemporaryDirectory(async (directory) => {
    const view = new FakeAgentView(2);
    const asked = [] as string[];
    const older = createServer(async ({ url = "" }, response) => {
      asked.push(url.replace("/api/v1/", ""));
      const at = /blocks\/(\d+)$/.exec(url)?.[1];
      const stored = at === undefined ? null : await view.block(height(Number(at)));
      const refusal = { code: at === undefined ? "API_NO_SUCH_ROUTE" : "API_NO_SUCH_BLOCK", message: "" };
      response.statusCode = stored === null ? 404 : 200;
      response.end(JSON.stringify(stored === null ? refusal : STORED_BLOCK.write(stored, undefined)));
    });
    const socketPath = join(directory, "agent.sock");
    await new Promise<void>((resolve) => older.listen(socketPath, resolve));
    try {
      assert.equal(await heightsOf(storedBlocks(agentClient(socketPath), range(1, 5))), [1, 2]);
      assert.equal(asked, ["blocks?from=1&to=5", "blocks/1", "blocks/2", "blocks/3"]);
    } finally {
      await new Promise((resolve) => older.close(resolve));
    }
  }));

test.run();
