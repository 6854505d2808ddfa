/** Which moves the rows of a list of tenants give, and which rows are refused. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { parseMoveList } from "../../../../../../agent/app/accounts/moves/moveList.ts";
import { typedMove } from "../../../../../../agent/app/accounts/moves/typedMove.ts";
import { localText, pointName } from "../../../../../../agent/app/accounts/site/siteAccounts.ts";
import {
  FLAT_1,
  FLAT_2,
  HOUR_MS,
  hourAt,
  inventedSite,
  tenancy,
} from "../../../../../support/accounts/inventedSite.ts";
import { failsWith } from "../../../../../support/base/failure.ts";

const NOW = hourAt("2027-06-01");
const HEADINGS = "flat;account;from;until;name;register";

const held = (account, day, point = FLAT_1) => tenancy(point, account, hourAt(day), 5n);
const RENTED = [held("0001", "2027-01-01")];

function siteWith(tenancies = []) {
  return {
    siteAccounts: inventedSite({ tenancies, state: { nextInterval: NOW } }),
    nowMs: () => NOW * HOUR_MS,
  };
}

/** Parses rows whose empty cells at the end are left out. */
function parse(rows, tenancies) {
  const lines = rows.map((row) => row + ";".repeat(6 - row.split(";").length));
  return parseMoveList(siteWith(tenancies), "list.csv", Buffer.from([HEADINGS, ...lines].join("\n")));
}

async function movesOf(rows, tenancies) {
  const site = inventedSite();
  const { moves } = await parse(rows, tenancies);
  return moves.map(
    ({ point, account, from }) => `${pointName(site, point)} ${account} ${localText(site, from)}`,
  );
}

async function faultsOf(rows, tenancies) {
  const { faults } = await failsWith(() => parse(rows, tenancies), "TABLE_INVALID");
  return faults.map(({ line, key, message, fix }) => `${line} ${key}: ${message}; ${fix}`);
}

test("a row gives a move with its tenant and meter reading, and the report names each column", async () => {
  const text =
    "Wohnung;Konto;Einzug;Mieter;Adresse;Zählerstand;Telefon\nFlat 1;7;13.03.2027;Ada;Ulm;4711,5;1\nflat-2;leer;01.04.2027;;;0;\n";
  const { moves, columns } = await parseMoveList(siteWith(), "list.csv", Buffer.from(text));
  assert.equal(moves, [
    { ...tenancy(FLAT_1, "0007", hourAt("2027-03-13"), 4_711_500n), tenant: { name: "Ada", address: "Ulm" } },
    { ...tenancy(FLAT_2, "house", hourAt("2027-04-01"), 0n), tenant: {} },
  ]);
  assert.equal(
    columns.map(({ readAs }) => readAs),
    ["flat", "account", "first day", "name", "address", "meter reading", null],
  );
});

test("a typed move needs a valid flat, account and day", () => {
  const texts = { flat: "flat-1", to: "1", on: "today" };
  const read = (more) => typedMove(siteWith(), { ...texts, ...more }, (_, { value }) => value ?? null);
  assert.equal(read({}), { ...tenancy(FLAT_1, "0001", NOW), tenant: {} });
  for (const field of Object.keys(texts)) assert.is(read({ [field]: "x" }), null, field);
});

test("a flat is vacant after the whole of the last day or month, or from the time that the cell gives", async () => {
  for (const [until, vacant] of [
    ["2027-03-10", "2027-03-11"],
    ["2027-03-10 00:00", "2027-03-11"],
    ["2027-03-10 14:00", "2027-03-10 14:00"],
    ["2027-03", "2027-04-01"],
    ["2027-01-01", "2027-01-02"],
  ]) {
    const vacancy = `flat-1 house ${vacant}`;
    assert.equal(await movesOf([`flat-1;1;2027-01-01;${until}`]), ["flat-1 0001 2027-01-01", vacancy]);
    assert.equal(await movesOf([`flat-1;1;;${until}`], RENTED), [vacancy]);
  }
});

test("no vacancy follows if the flat is handed over by the next day, or the tenancy is renewed", async () => {
  for (const [next, isVacant] of [
    [held("0002", "2027-03-10"), false],
    [held("0002", "2027-03-11"), false],
    [held("0001", "2027-03-11"), false],
    [held("house", "2027-03-11"), false],
    [held("0002", "2027-03-11 01:00"), true],
    [held("0001", "2027-03-10"), true],
    [held("0002", "2027-03-11", FLAT_2), true],
  ]) {
    const moves = await movesOf(["flat-1;1;;2027-03-10"], [held("0009", "2026-01-01"), ...RENTED, next]);
    assert.equal(moves, isVacant ? ["flat-1 house 2027-03-11"] : [], `${next.account} ${next.from}`);
  }
  assert.equal(
    await movesOf(["flat-1;1;;2027-03-10 14:00"], [...RENTED, held("house", "2027-03-10 14:00")]),
    [],
  );
  assert.equal(await movesOf(["flat-1;vacant;;2027-03-10"]), []);
  const rows = ["flat-1;1;;2027-03-10", "flat-1;2;2027-03-11", "flat-2;3;2027-03-11", "flat-2;4;2027-04-01"];
  assert.is((await movesOf(rows, RENTED)).length, 3);
});

test("a row with only a last day gives its details to the tenancy that ends", async () => {
  const others = [held("0002", "2027-03-10"), held("0001", "2027-05-01"), held("0001", "2027-02-01", FLAT_2)];
  const restated = (day) => ({ ...tenancy(FLAT_1, "0001", hourAt(day)), tenant: { name: "Ada" } });
  assert.equal((await parse(["flat-1;1;;2027-03-10;Ada"], [...RENTED, ...others])).moves, [
    restated("2027-01-01"),
  ]);
  assert.equal((await parse(["flat-1;1;;2027-01-01;Ada"], RENTED)).moves[0], restated("2027-01-01"));
  assert.equal(await movesOf(["flat-1;vacant;;2027-03-10;Ada"]), []);
  assert.is((await movesOf(["flat-1;1;2027-01-01;2027-03-10;Ada"])).length, 2);
});

test("each invalid cell is reported once, with its line and its column", async () => {
  for (const [row, fault] of [
    ["flat-9;1;2027-02-01;2027-03-10", /^2 flat: the site has no flat flat-9/],
    ["main;1;;2027-03-10", /^2 flat: the site has no flat main/],
    ["flat-1;x;;2027-03-10", /^2 account: "x" is not an account number/],
    ["flat-1;1", /^2 day: /],
    ["flat-1;1;;soon", /^2 last day: .*soon/],
    ["flat-1;1;2027-02-01;;;-1", /^2 register: -1 is negative/],
    ["flat-1;1;2027-02-01;;;many", /^2 register: /],
    ["flat-1;1;;2027-03-10;;5", /^2 register: is the reading on a first day/],
    ["flat-1;1;2027-02-01;2027-01-31", /^2 last day: is before the first day/],
    [
      "flat-1;2;;2027-03-10",
      /^2 last day: is 2027-03-10, when flat-1 belongs to account 0001 and not to 0002; check/,
    ],
  ]) {
    const faults = await faultsOf([row], RENTED);
    assert.is(faults.length, 1, row);
    assert.match(faults[0], fault);
  }
});

test("a last day is refused if the flat is vacant or handed over before that day", async () => {
  const faultAfter = async (next) => (await faultsOf(["flat-1;1;;2027-03-10"], [...RENTED, next]))[0];
  assert.match(
    await faultAfter(held("house", "2027-03-10")),
    /account house and not to 0001; to extend a tenancy/,
  );
  assert.match(
    await faultAfter(held("0002", "2027-03-09 23:00")),
    /account 0002 and not to 0001; check the last day/,
  );
});

test("a month as the last day means that month's last day", async () => {
  assert.equal(await movesOf(["flat-1;1;2027-03-10;2027-03"]), [
    "flat-1 0001 2027-03-10",
    "flat-1 house 2027-04-01",
  ]);
  const faults = await faultsOf(["flat-1;1;2027-01-01;2027-03", "flat-1;2;2027-03-15"]);
  assert.match(faults.join(), /^2 last day: is 2027-03-31, when flat-1 belongs to account 0002/);
});

test("two moves into one flat at the same time are refused", async () => {
  const faults = await faultsOf(["flat-1;1;2027-02-01", "flat-1;2;2027-02-01"]);
  assert.match(faults.join(), /^3 flat: flat-1 has another move at the same time/);
});

test.run();
