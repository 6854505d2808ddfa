import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type Height, height } from "../../../../agent/core/units.ts";
import { blockRun, RUN_BYTES, storedBlocks } from "../../../../agent/history/storedBlocks.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../../support/commands/agentClient.ts";
import { hashAt } from "../../../support/fakes/fakeAgentView.ts";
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

test.run();
