/**
 * Compares an answer that a release stored with today's. Removed and changed fields are reported, and new ones are not.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { notHeld } from "../../released/heldAnswer.ts";

const BEFORE = { schema: "edso.trades/2", trades: [{ wh: 15, money: { fee: "30" } }] };

const held = suite("an answer held against a stored one");

held("may have additional fields", () => {
  const today = { ...BEFORE, orders: [], trades: [{ wh: 15, area: "a", money: { fee: "30", tax: "0" } }] };
  assert.equal(notHeld(BEFORE, today), []);
});

held("may not drop, rename or change a field", () => {
  const renamed = { ...BEFORE, trades: [{ energyWh: 15, money: { fee: "31" } }] };
  assert.equal(notHeld(BEFORE, renamed), [
    "trades[0].wh is gone",
    'trades[0].money.fee is "31", and was "30"',
  ]);
});

held("may not have more or fewer entries", () => {
  assert.equal(notHeld(BEFORE, { ...BEFORE, trades: [] }), ["trades has 0 entries, and had 1"]);
});

held("may not be another kind of value", () => {
  assert.equal(notHeld({ head: null, lines: [] }, { head: "x", lines: {} }), [
    'head is "x", and was null',
    "lines is {}, and was []",
  ]);
});

held.run();
