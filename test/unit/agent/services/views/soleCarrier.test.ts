/** When a gateway's traffic depends on one neighbour. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { soleCarrier } from "../../../../../agent/services/views/soleCarrier.ts";

/** Every gateway is a voter. Those in `links` are connected, and list the given gateways. */
function carrierOf(
  links: Record<string, readonly string[]>,
  indirect: readonly string[],
  spareVoters: number,
) {
  const peer = (state: string) => (id: string) => ({ member: { id, peerId: id, isVoter: true }, state });
  const peers = [...Object.keys(links).map(peer("connected")), ...indirect.map(peer("heard"))];
  return soleCarrier({ peers, listOf: (peerId: string) => links[peerId], spareVoters } as never);
}

test("three homes that reach each other only through the fourth depend on it", () => {
  assert.is(carrierOf({ anna: ["bert", "cleo"] }, ["bert", "cleo"], 1), "anna");
});

test("a second route, or enough direct links, ends the dependence", () => {
  assert.is(carrierOf({ anna: ["cleo"], bert: ["cleo"] }, ["cleo"], 1), null);
  assert.is(carrierOf({ anna: ["fay"], bert: [], cleo: [], dan: [], eve: [] }, ["fay"], 2), null);
  assert.is(carrierOf({ anna: [], bert: [], cleo: [] }, [], 1), null);
});

test("no route is blamed while the street needs that home's own vote", () => {
  assert.is(carrierOf({ anna: ["bert"] }, ["bert"], 0), null);
});

test.run();
