/** A manager takes back moves. A second house, in which the mistake was never made, gives the expected balances. */
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { withBilledHouse } from "../../support/accounts/billedHouse.ts";

const json = async ({ ok }, line) => JSON.parse(await ok(`${line} --json`));
const newest = async (house) => (await json(house, "books history")).entries[0];
const undo = async (house, entry) => house.ok(`books undo ${entry?.number ?? (await newest(house)).number}`);

/** Returns each account's name, stays and balance at the end, and what the ledger has posted to it. */
async function outcomeOf(act) {
  let outcome = [];
  await withBilledHouse(async (house) => {
    await house.until("2025-03-31 06:00");
    await act(house);
    await house.until("2025-03-31 12:00");
    await house.ok(`bill --all --from 2025-03-29 --to 2025-03-31 --out ${join(house.directory, "out")}`);
    await house.until("2025-03-31 13:00");
    outcome = (await json(house, "site accounts")).accounts
      .filter(({ name, stays, dueCents }) => name !== "" || stays.length > 0 || dueCents !== 0)
      .map((one) => ({ ...one, posted: one.account === "house" ? 0n : house.balance(Number(one.account)) }));
  });
  return outcome;
}

test("a move on too late a day is undone, and does not end the true one", async () => {
  const right = "site move flat-1 --to 7 --on 2025-03-30 --name Right";
  const corrected = await outcomeOf(async (house) => {
    await house.ok("site move flat-1 --to 7 --on 2025-03-31 --name Wrong");
    await house.until("2025-03-31 07:00");
    await undo(house);
    assert.equal((await newest(house)).details, [
      "flat-1 on 2025-03-31: from account 0007 to no move",
      'account 0007, name: from "Wrong" to nothing',
    ]);
    await house.until("2025-03-31 08:00");
    assert.not.match(await house.ok(right), "until");
  });
  assert.equal(corrected, await outcomeOf((house) => house.ok(right)));
});

test("a list is withdrawn whole, and a tenant who has moved in elsewhere since keeps the name", async () => {
  const right = ["site", "move", "flat-3", "--to", "8", "--on", "2025-03-30 12:00", "--name", "B"];
  const corrected = await outcomeOf(async (house) => {
    const list = "flat,account,name,from,until\nflat-1,7,A,2025-03-29,2025-03-29\nflat-2,8,B,2025-03-30,\n";
    await house.ok(`site move --file ${await house.file(list)}`);
    const entry = await newest(house);
    await house.ok(right);
    await undo(house, entry);
    assert.is(await house.code(`books undo ${entry.number}`), "HISTORY_NOT_UNDONE");
  });
  assert.equal(corrected, await outcomeOf((house) => house.ok(right)));
});

test("withdrawn moves neither replace nor contradict the last days of a corrected list", async () => {
  const load = async (house, ...rows) =>
    house.ok(`site move --file ${await house.file(["flat,account,from,until", ...rows].join("\n"))}`);
  const right = ["flat-3,8,2025-03-29,2025-03-29", "flat-1,1,,2025-03-29", "flat-2,9,2025-03-29,2025-03-31"];
  const corrected = await outcomeOf(async (house) => {
    await load(house, "flat-3,7,2025-03-29,2025-03-29", "flat-1,5,2025-03-30,", "flat-2,6,2025-03-30,");
    assert.match(await undo(house), /account 0007 is credited \d/);
    await load(house, ...right);
    await undo(house);
    await undo(house);
  });
  assert.equal(corrected, await outcomeOf((house) => load(house, ...right)));
});

test("a move that never reached the ledger changes nothing, and the history says so", () =>
  withBilledHouse(async (house) => {
    await house.ok("site move flat-1 --to 8 --on 2025-03-31");
    await undo(house);
    await house.until("2025-03-29 06:00");
    await house.ok("site move flat-1 --to 9 --on 2025-03-31");
    house.past.waiting.length = 0;
    const { number, canUndo } = await newest(house);
    assert.is(canUndo, false);
    assert.match((await house.run(`books undo ${number}`)).error, "the ledger has not recorded this");
    await house.ok("site move flat-1 --to 9 --on 2025-03-31 --name Wrong");
    house.past.waiting.length = 0;
    await undo(house);
    assert.not.match(await house.ok("site move flat-1 --to 9 --on 2025-03-30 --name Right"), "until");
  }));

test("a move does not return to an account that another person has got since", () =>
  withBilledHouse(async (house) => {
    await house.ok("site move flat-3 --to 7 --on 2025-03-30 --name Wrong");
    await undo(house);
    const { number } = await newest(house);
    await house.ok("site move flat-2 --to 7 --on 2025-03-30 --name Other");
    assert.match((await house.run(`books undo ${number}`)).error, "belongs to Other, not to Wrong");
  }));

test("after a move is undone, the next person gets neither its tenant's mandate nor its code", () =>
  withBilledHouse(async (house) => {
    const other = "site move flat-3 --to 7 --on 2025-03-30 --name Other";
    const code = async () => /code +(\S+)/.exec(await house.ok("site tenant 7"))[1];
    await house.ok("site move flat-3 --to 7 --on 2025-03-30 --name Wrong");
    const first = await code();
    await undo(house);
    assert.is.not(await code(), first);

    await house.ok("site move flat-3 --to 7 --on 2025-03-30 --name Wrong");
    const entry = await newest(house);
    await house.ok("sepa details 7 --iban AT611904300234573201");
    await undo(house, entry);
    assert.match((await house.run(other)).error, "belongs to Wrong, not to Other");
    await house.ok("site tenant 7 --forget");
    assert.not.match(await house.ok("books history"), /Wrong|AT61/);
    await house.ok(other);
  }));

test("a move that has changed again is undone in steps, and the undoing can be undone", () =>
  withBilledHouse(async (house) => {
    await house.until("2025-03-30 06:00");
    const holders = async () =>
      (await json(house, "site accounts")).accounts
        .filter(({ stays }) => stays.some(({ point }) => point === "flat-3"))
        .map(({ account }) => account);
    await house.ok("site move flat-3 --to 7 --on 2025-03-30");
    const first = await newest(house);
    await house.ok("site move flat-3 --to 7 --on 2025-03-30 --register 5");
    assert.is(await house.code(`books undo ${first.number}`), "HISTORY_NOT_UNDONE");
    assert.match(await undo(house), "from account 0007 with a meter reading of 5000 Wh to account 0007");
    await undo(house, first);
    assert.equal(await holders(), []);
    await undo(house);
    assert.equal(await holders(), ["0007"]);
  }));

test("an undo that never reached the ledger can be repeated", () =>
  withBilledHouse(async (house) => {
    await house.ok("site move flat-3 --to 7 --on 2025-03-29 --name Wrong");
    const entry = await newest(house);
    await house.until("2025-03-29 06:00");
    await undo(house, entry);
    house.past.waiting.length = 0;
    assert.match((await newest(house)).details.join(), "the ledger has not recorded this");
    await house.ok("site move flat-3 --to 2 --on 2025-03-29");
    await undo(house);
    assert.match(await undo(house), "account 0002 belongs to =Two");
    await undo(house);
    await undo(house, entry);
    await house.until("2025-03-29 07:00");
    const { accounts } = await json(house, "site accounts");
    assert.equal(accounts.find(({ account }) => account === "0007").stays, []);
  }));

test("an account whose only move is undone keeps its bill, until a correction takes it back", () =>
  withBilledHouse(async (house) => {
    const bill = `bill --all --from 2025-03-29 --to 2025-03-30 --out ${join(house.directory, "out")}`;
    const billed = async () => (await json(house, "books items 7")).accounts[0].billedCents;
    await house.ok("site move flat-3 --to 7 --on 2025-03-29 --name Wrong");
    const entry = await newest(house);
    await house.until("2025-03-30 06:00");
    await house.ok(bill);
    await house.until("2025-03-30 07:00");
    assert.match(await undo(house, entry), "correct them afterwards");
    await house.until("2025-03-30 08:00");
    assert.ok((await billed()) > 0);
    await house.ok(`${bill} --correct`);
    await house.until("2025-03-30 09:00");
    assert.equal([await billed(), house.balance(7)], [0, 0n]);
  }));

test.run();
