/** Tests states, the membership history and statement archives over the local API. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { height } from "../../../../agent/core/units.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../../support/commands/agentClient.ts";
import { withServer } from "../../../support/web/apiWorld.ts";

const test = suite("history over the local API");

test("returns the agent's data byte for byte, and null where the agent has none", () =>
  withTemporaryDirectory((directory) =>
    withServer(directory, { head: 1 }, async ({ view, socketPath }) => {
      const client = agentClient(socketPath);
      assert.equal(await client.volumes(), await view.history.volumes());
      for (const call of ["stateAfter", "changeAbove", "volume"] as const) {
        assert.equal(await client[call](height(1)), await view.history[call](height(1)));
        assert.is(await client[call](height(9)), null);
      }
    }),
  ));

test.run();
