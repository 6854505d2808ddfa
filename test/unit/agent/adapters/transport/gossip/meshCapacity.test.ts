/** How many neighbours a publicly reachable gateway keeps in its mesh. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { meshCapacity } from "../../../../../../agent/adapters/transport/gossip/meshCapacity.ts";

const test = suite("mesh capacity");
const CALLER = { direction: "inbound", isOnLan: false, isRelayed: false } as const;

test("grows by one for each inbound peer from outside, and for no other peer", () => {
  assert.is(meshCapacity([CALLER, { ...CALLER, isRelayed: true }]).Dhi, 14);
  assert.is(meshCapacity([null, { ...CALLER, isOnLan: true }, { ...CALLER, direction: "outbound" }]).Dhi, 12);
});

test("a street that grows beyond twelve no longer sends everything to everybody", () => {
  assert.is(meshCapacity(Array(11).fill(null)).floodPublish, true);
  assert.is(meshCapacity(Array(12).fill(null)).floodPublish, false);
});

test.run();
