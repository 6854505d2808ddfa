/** How many neighbours a door keeps in its mesh. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { meshRoom } from "../../../../../agent/adapters/transport/meshRoom.ts";

const test = suite("mesh room");
const CALLER = { direction: "inbound", isNear: false, isRelayed: false } as const;

test("has a place more for each caller from outside, and for nobody else", () => {
  const bounds = { Dhi: 12 };
  const follow = meshRoom(bounds);
  follow([CALLER, { ...CALLER, isRelayed: true }]);
  assert.is(bounds.Dhi, 14);
  follow([null, { ...CALLER, isNear: true }, { ...CALLER, direction: "outbound" }]);
  assert.is(bounds.Dhi, 12);
});

test.run();
