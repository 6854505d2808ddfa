/** When an import is checked against the scheme's rule, and with which values. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { checkOperator } from "../../../../../agent/app/community/checkOperator.ts";
import { LocalTime } from "../../../../../agent/input/localTime.ts";
import { settingsOf } from "../../../../support/accounts/inventedBooks.ts";
import { daysOf, holding, membersOf, writeIn } from "../../../../support/accounts/inventedCommunity.ts";
import { QUARTER_MS } from "../../../../support/base/quarterMs.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { testContext } from "../../../../support/ledger/chainBuilder.ts";

const START_MS = Date.parse("2027-01-01");
const MEMBERS = membersOf([holding("AT1")], [holding("AT2")]);

/** The values are in kWh. The intervals begin at the quarter hour `first`, and last `quarters` quarter hours each. */
function series(point, first, shared, { metered = shared, eligible = null, quarters = 1 } = {}) {
  const column = (values) => values && Float64Array.from(values, (kWh) => kWh * 1e6);
  return {
    point,
    direction: point === "AT2" ? "generation" : "consumption",
    edgesMs: Float64Array.from([0, ...shared], (_, at) => START_MS + (first + at * quarters) * QUARTER_MS),
    shared: column(shared),
    metered: column(metered),
    eligible: column(eligible),
    quality: new Uint8Array(shared.length),
  };
}

const both = (...values) => ["AT1", "AT2"].map((point) => series(point, ...values));

function checked(read, { ledger, ...more } = {}) {
  return withTemporaryDirectory((dataDirectory) => {
    if (more.shares) writeIn(dataDirectory, "shares.csv", more.shares);
    const community = {
      dataDirectory,
      scheme: "at",
      time: new LocalTime("UTC"),
      settings: { ...settingsOf(), buyerPrice: "0.20" },
      tenants: { "0001": { name: "Ada" } },
      members: MEMBERS,
      ...more,
    };
    return checkOperator(community, read, daysOf(["2027-01-01", "2027-01-04"]), ledger);
  });
}

test("files are checked only if they have all of the members' points and no total of several days", async () => {
  assert.equal(await checked([]), { check: null, notes: [] });
  for (const [read, cause] of [
    [[series("AT1", 0, [1])], /lack 1 of the members' metering points/],
    [[series("AT1", 0, [1]), series("AT2", 0, [1], { quarters: 101 })], /totals of several days/],
  ]) {
    const { check, notes } = await checked(read);
    assert.is(check, null);
    assert.match(notes.join(), cause);
  }
  // A day has 25 hours when summer time ends.
  assert.equal((await checked(both(0, [1], { quarters: 100 }))).notes, []);
});

test("the check lists the members that hold a point on the files' days", async () => {
  const members = membersOf(
    [holding("AT1", null, "2027-01-02"), holding("AT1", "2027-01-03")],
    [holding("AT2")],
    [holding("AT3", null, "2027-01-01")],
  );
  const { check } = await checked(both(0, [1]), { members });
  assert.equal(
    check.members.map(({ name, points }) => [name, points]),
    [
      ["0001 Ada", ["AT1"]],
      ["0002", ["AT2"]],
    ],
  );
});

test("the rule follows from the scheme and from the file of shares, which may name former members", async () => {
  const members = membersOf([holding("AT1")], [holding("AT2")], [holding("AT3", null, "2026-01-01")]);
  const shares = "point,share\nAT1,50\nAT3,50\n";
  for (const [more, rule, note] of [
    [{ scheme: "at" }, "proportional", /^$/],
    [{ scheme: "at", shares, members }, "fixed", /^$/],
    [{ scheme: "cz" }, "no-shares", /has no shares.csv$/],
    [{ scheme: "other" }, "no-shares", /^$/],
  ]) {
    const { check, notes } = await checked(both(0, [1]), more);
    assert.is(check.rule, rule);
    assert.match(notes.join(), note);
  }
});

test("the notes say why signed readings are not compared", async () => {
  const context = testContext(2);
  const ledger = { context, source: { head: async () => null } };
  const notesWith = async (gateway, more) => {
    const members = { ...MEMBERS, "0001": { ...MEMBERS["0001"], gateway } };
    return (await checked(both(0, [1]), { members, ...more })).notes.join();
  };
  assert.match(await notesWith("oak-1", {}), /^the members' signed readings are compared only on a gateway$/);
  assert.match(await notesWith(null, { ledger }), /^no member has a gateway;[^,]*$/);
  assert.is(await notesWith("oak-1", { ledger }), "the street has no gateway oak-1");
  const gateway = context.genesis.members[0].body.name;
  const { check, notes } = await checked(both(0, [1]), {
    ledger,
    members: { "0001": { ...MEMBERS["0001"], gateway } },
  });
  assert.equal([notes, check.members[0].basis], [[], "registers"]);
});

test("the money at stake uses the buyers' price of each day", async () => {
  const read = [series("AT1", 0, [3, 3, 3], { quarters: 96 }), series("AT2", 0, [2, 2, 2], { quarters: 96 })];
  const amountsWith = async (...prices) => {
    const changes = prices.map(([from, buyerPrice]) => ({ from, buyerPrice }));
    const { check, notes } = await checked(read, { settings: { ...settingsOf(), changes } });
    return [check.days.map(({ amount }) => amount), notes.length];
  };
  assert.equal(await amountsWith(["2026-07-01", "0.10"], ["2027-01-03", "0.30"]), [[0.1, 0.1, 0.3], 0]);
  assert.equal(await amountsWith(["2027-01-02", "0.30"]), [[0, 0.3, 0.3], 1]);
});

test("the series of several files are joined by time, and the later of two overlapping ones counts", async () => {
  const bought = (first, values, more) => series("AT1", first, values, more);
  const sold = series("AT2", 0, [1, 2, 3, 4]);
  const unread = { metered: null };
  const NONE = Array(4).fill(Number.NaN);
  for (const [name, parts, unchecked, differingWh] of [
    ["in order", [bought(0, [1, 2]), bought(2, [3, 4])], 0, 0],
    ["in reverse", [bought(3, [4]), bought(1, [2, 3]), bought(0, [1])], 0, 0],
    ["overlapping", [bought(0, [9, 9]), bought(0, [1, 2, 3, 4])], 0, 0],
    ["overlapping at the end", [bought(0, [1]), bought(3, [9]), bought(1, [2, 3, 4])], 0, 0],
    [
      "overlapping by one interval",
      [bought(0, [1, 1, 9], { metered: [1, 2, 9] }), bought(2, [3, 4])],
      0,
      1_000,
    ],
    [
      "with each product in its own file",
      [bought(0, [1, 2, 3, 2], unread), bought(0, NONE, { metered: [1, 2, 3, 4] })],
      0,
      2_000,
    ],
    ["with a later provisional value", [bought(0, [1, 2, 3, 4]), { ...bought(0, [0]), quality: [2] }], 0, 0],
    [
      "with a later total that agrees",
      [bought(0, [1, 2, 3, 4]), bought(0, [10], { quarters: 4, ...unread })],
      0,
      0,
    ],
    [
      "with a later total that differs",
      [bought(0, [1, 2, 3, 4]), bought(0, [9], { quarters: 4, ...unread })],
      4,
      0,
    ],
    ["with a gap", [bought(0, [1]), bought(2, [3, 4])], 1, 0],
    ["partly without readings", [bought(0, [1, 2], unread), bought(2, [3, 4])], 2, 0],
    ["with a participation factor", [bought(0, [1, 2], { eligible: [1, 1] }), bought(2, [3, 4])], 0, 1_000],
    ["with a wrong last value", [bought(0, [1, 2]), bought(2, [3, 2], { metered: [3, 4] })], 0, 2_000],
  ]) {
    const { check } = await checked([...parts, sold]);
    assert.equal([check.uncheckedIntervals, check.energyWh], [unchecked, differingWh], name);
  }
  const ruleWith = async (more) =>
    (await checked([...both(0, [1], unread), ...both(1, [1], more)])).check.rule;
  assert.equal([await ruleWith(unread), await ruleWith({})], ["no-readings", "proportional"]);
});

test("a meter is left out if a virtual point has its export and the sales", async () => {
  const meter = (metered) => ({ ...series("AT2", 0, [Number.NaN, Number.NaN], { metered }), point: "AT3" });
  const others = [series("AT1", 1, [1], { metered: [2] }), series("AT2", 1, [2])];
  const resultWith = async (metered) => (await checked([...others, meter(metered)])).check.energyWh;
  assert.equal([await resultWith([5, 2]), await resultWith([5, 3])], [1_000, 0]);
});

test("the result names the days that were checked in full, and the others", async () => {
  const days = (first, count) => both(96 * first, Array(96 * count).fill(1));
  const { check } = await checked([...days(0, 2), ...days(3, 1.5)]);
  const text = (ranges) => ranges.map(({ first, last }) => `${first.slice(8)}-${last.slice(8)}`).join();
  assert.equal([text(check.checkedDays), text(check.uncheckedDays)], ["01-02,04-04", "03-03,05-05"]);
});

test.run();
