/** The opening and closing readings that a bill shows for each meter. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { meterRows } from "../../../../../../agent/app/accounts/bills/meterRows.ts";
import { meteringPointIdOf as idOf } from "../../../../../../agent/core/membership/meteringPoints.ts";
import { days, siteOf } from "../../../../../support/accounts/billedSite.ts";

const run = (name, from, to, start, end, since = from) => {
  return { point: idOf(name), from, to, since, start: start.map(BigInt), end: end.map(BigInt) };
};
const swap = (name, interval, oldEnd, newStart, { meter = 0, height = 1, newSerial = "NEW" } = {}) => {
  const registers = { oldEnd: oldEnd.map(BigInt), newStart: newStart.map(BigInt) };
  const statement = { newSerial, swap: { meter, interval, ...registers } };
  return { kind: "meter-swap", point: idOf(name), height, ...statement };
};
const listing = (name, at, height, ...serials) => {
  const meters = serials.map((serial) => ({ serial, role: "consumption" }));
  return { kind: "listing", at, height, points: [{ name, meters }] };
};
const rowsOf = (events, ...runs) =>
  meterRows(siteOf([days(1)], { events }), runs).map(
    ({ serial, isOut, from, to, start, end }) =>
      `${serial}${isOut ? " out" : ""} ${from}-${to}: ${start}-${end}`,
  );

test("runs of one register are joined unless it has advanced between them, and rows are sorted by name", () => {
  const runs = [run("flat-10", 0, 9, [5], [6]), run("flat-2", 4, 6, [5], [8]), run("flat-2", 1, 4, [2], [5])];
  const rows = rowsOf([], ...runs, run("flat-2", 7, 9, [9], [11]));
  assert.equal(rows, ["FLAT-2 1-6: 2-8", "FLAT-2 7-9: 9-11", "FLAT-10 0-9: 5-6"]);
});

test("a grid meter has a row for each direction, a generation meter exports, and a missing register has no row", () => {
  const main = [run("main", 0, 1, [10, 20], [11, 22]), run("main", 1, 2, [11, 22], [13, 25])];
  assert.equal(rowsOf([], ...main), ["MAIN 0-2: 10-13", "MAIN out 0-2: 20-25"]);
  const incomplete = [
    run("roof", 1, 2, [], [3]),
    run("roof", 2, 3, [3], []),
    run("unlisted", 0, 1, [1], [2]),
  ];
  assert.equal(rowsOf([], run("roof", 0, 1, [1], [2]), ...incomplete), ["ROOF out 0-1: 1-2"]);
});

test("a swap closes the old meter's row, and the new meter continues from its own reading", () => {
  const rows = (interval, since) =>
    rowsOf([swap("flat-1", interval, [130], [7])], run("flat-1", 4, 8, [100], [150], since));
  assert.equal(rows(6), ["FLAT-1 4-6: 100-130", "NEW 6-8: 7-27"]);
  assert.equal(rows(4), ["FLAT-1 4-4: 100-130", "NEW 4-8: 7-27"]);
  assert.equal([rows(8), rows(3)], [["FLAT-1 4-8: 100-150"], ["NEW 4-8: 100-150"]]);
  assert.equal(rowsOf([swap("flat-1", 3, [90], [7])], run("flat-1", 4, 8, [100], [150], 3)), [
    "NEW 4-8: 17-67",
  ]);
  const grid = rowsOf([swap("main", 2, [15], [1])], run("main", 0, 4, [10, 0], [20, 3]));
  assert.equal(grid, ["MAIN 0-2: 10-15", "NEW 2-4: 1-6", "MAIN out 0-2: 0-0", "NEW out 2-4: 0-3"]);
});

test("a run has the meters of its point's last listing, and only their own swaps since then", () => {
  const flat = run("flat-1", 4, 8, [1, 10], [2, 20]);
  const listed = listing("flat-1", 4, 5, "A", "B");
  const others = [listing("flat-2", 4, 6, "C"), listing("flat-1", 5, 7, "D")];
  const swaps = [swap("flat-1", 2, [1], [0], { height: 5 }), swap("flat-2", 6, [1], [0], { height: 9 })];
  assert.equal(rowsOf([listed, ...others, ...swaps], flat), ["A 4-8: 1-2", "B 4-8: 10-20"]);
  const second = swap("flat-1", 6, [15], [0], { meter: 1, height: 6 });
  assert.equal(rowsOf([listed, second], flat), ["A 4-8: 1-2", "B 4-6: 10-15", "NEW 6-8: 0-5"]);
});

test.run();
