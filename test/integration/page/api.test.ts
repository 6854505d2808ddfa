/** Tests the API on the web UI's port, with an agent that answers everything and with one that answers nothing. */
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { unixMs } from "../../../agent/core/units.ts";
import { LiveStatus } from "../../../agent/web/live/liveStatus.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { statusAt } from "../../support/fakes/fakeAgentView.ts";
import { withServer } from "../../support/web/apiWorld.ts";
import { askAllDescribed } from "../../support/web/describedApi.ts";
import { householdIn, withPage } from "../../support/web/pageWorld.ts";

const test = suite("the API on the network");

test("the profile, a swap and a bid are answered as the document says", () =>
  withPage({}, ({ url, directory }) =>
    withServer(directory, { head: 3 }, async ({ view }) => {
      view.points = [{ atMs: unixMs(1), meter: 0, activePowerW: 5, importWh: 7, exportWh: null }];
      const bodies = {
        "/api/v1/meters/swap":
          '{"role":"generation","oldSerial":"1","newSerial":"2","oldEndWh":[9],"newStartWh":[0]}',
        "/api/v1/bid":
          '{"side":"buy","limit":"200000","capWh":5,"from":null,"to":null,"area":null,"fuel":null}',
      };
      const key = await householdIn(directory).files.newKey("test", "change");
      const statuses = await askAllDescribed(url, key, { height: "2", from: "0", to: "9", ...bodies });
      assert.equal(
        ["/api/v1/profile", ...Object.keys(bodies)].map((path) => statuses[path]),
        [200, 202, 202],
      );
    }),
  ));

test("an agent that hangs gets at most sixteen requests", () =>
  withTemporaryDirectory((directory) =>
    withServer(directory, { head: 3 }, async ({ view }) => {
      let goOn = () => {};
      const hung = new Promise<void>((resolve) => {
        goOn = resolve;
      });
      view.status = () => hung.then(() => statusAt(3));
      const { api } = householdIn(directory);
      const ask = async () => (await api(new Request("http://edso.local/api/v1/status"))).json();
      const answers = Array.from({ length: 17 }, ask);
      assert.is((await Promise.race(answers)).code, "API_BUSY");
      goOn();
      assert.is((await Promise.all(answers)).filter(({ name }) => name === "dep1").length, 16);
    }),
  ));

test("a query of the ledger tells a busy agent from a stopped one", () =>
  withTemporaryDirectory(async (directory) => {
    const agent = agentClient(join(directory, "agent.sock"), { timeoutMs: 100 });
    const refusal = async () => {
      const { api } = householdIn(directory, { agent, street: async () => ({}) });
      const response = await api(new Request("http://edso.local/api/v1/household/sums?edges=0,1"));
      return `${response.status} ${(await response.json()).code}`;
    };

    assert.is(await refusal(), "503 API_UNREACHABLE");
    await withServer(directory, { head: 3 }, async ({ view }) => {
      const hung = Promise.withResolvers<void>();
      view.status = () => hung.promise.then(() => statusAt(3));
      assert.is(await refusal().finally(hung.resolve), "503 API_BUSY");
    });
  }));

test("a query that a block has overtaken gets the new head, and not the cached one", async () => {
  let head = 3;
  const nothing = async () => null;
  const agent = {
    status: async () => statusAt(head++),
    policies: nothing,
    tariff: nothing,
    accounts: nothing,
  };
  const live = new LiveStatus({ agent, street: async () => ({}) });

  await live.standing(false);
  assert.is((await live.standing(true)).head.height, 4);
});

test.run();
