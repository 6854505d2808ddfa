/** A community that has switched from other software: its first day, its first number and its opening balances. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { documentOf } from "../../../../../agent/app/accounts/bills/documentOf.ts";
import { journalOf } from "../../../../../agent/app/accounts/books/journalOf.ts";
import { contentOf } from "../../../../../agent/app/accounts/document/billContent.ts";
import { bookkeepingCsv } from "../../../../../agent/app/accounts/document/bookkeepingCsv.ts";
import { planUndo } from "../../../../../agent/app/accounts/history/planUndo.ts";
import { createCommunity, openCommunity } from "../../../../../agent/app/community/community.ts";
import { planTypedMembers } from "../../../../../agent/app/community/planTypedMembers.ts";
import { FIRST_BILL, printedNumber } from "../../../../../agent/input/billNumbers.ts";
import {
  FEBRUARY,
  JANUARY,
  MARCH,
  shared,
  storedPayment,
  withOakRoad,
  writeIn,
} from "../../../../support/accounts/inventedCommunity.ts";

const START = { firstDay: FEBRUARY[0], firstBill: "R-0099" };
const refusalOf = (promise) =>
  promise.then(assert.unreachable, ({ code, detail }) => `${code} ${detail?.why}`);

/** Stores one member as the form does. */
async function enter(world, row) {
  const accounting = await world.open();
  const shown = accounting.community.members[`000${row.account}`];
  const form = { rows: [row], ...(shown ? { purpose: "change", shown } : { purpose: "new" }) };
  const { preview, commit } = await planTypedMembers(accounting, form);
  await commit();
  return preview.notes.join("; ");
}

test("nothing before the first day is billed, owed or booked", () =>
  withOakRoad(async (world) => {
    world.setSettings(START);
    await world.load([...shared(JANUARY, 70), ...shared(FEBRUARY, 10)]);
    const accounting = await world.open();
    assert.is((await accounting.overview()).accounts[0].dueCents, 200);
    assert.is((await accounting.importTerms(JANUARY[0])).days[0], FEBRUARY[0]);
    assert.is(await refusalOf(world.bill(JANUARY)), "COMMUNITY_PERIOD the accounts start on 2027-02-01");
    const bills = await world.bill([JANUARY[0], FEBRUARY[1]]);
    assert.equal(
      bills.map(({ figures }) => [figures.fromMs, figures.totalCents]),
      [200, -100].map((cents) => [Date.parse(FEBRUARY[0]), cents]),
    );
    assert.equal((await world.planBills(FEBRUARY)).preview.warnings, []);
  }));

test("the first run names a payment that was recorded for a day before the start", () =>
  withOakRoad(async (world) => {
    world.setSettings(START);
    await world.load(shared(FEBRUARY, 10));
    const later = storedPayment(FEBRUARY[0], 100, { account: "0002" });
    writeIn(world.data, "accounts/payments/1.json", [storedPayment("2027-01-31", 100), later]);
    assert.match(
      (await world.planBills(FEBRUARY)).preview.warnings.join(),
      "account 0001 has payments from before",
    );
  }));

test("the numbers continue from the chosen one, and the documents show its prefix", () =>
  withOakRoad(async (world) => {
    world.setSettings(START);
    await world.load([...shared(FEBRUARY, 10), ...shared(MARCH, 10)]);
    await world.bill(FEBRUARY);
    world.setSettings({ firstDay: MARCH[0], firstBill: "X-1" });
    const { warnings } = (await world.planBills(MARCH)).preview;
    assert.match(warnings.join(), /start on 2027-02-01.*continue from the first bill, R-0099/);
    await world.load(shared(FEBRUARY, 20));
    const [correction] = await world.bill(FEBRUARY, { corrects: true });
    const [later] = await world.bill(MARCH);
    assert.equal([correction.number, correction.corrects, later.number], [101, 99, 103]);
    const { name, facts } = contentOf(await (await world.open()).bill(101));
    assert.equal([name.split(" ").at(-1), facts[1][1]], ["R-0101", "R-0099"]);
    assert.match(JSON.stringify(contentOf(documentOf(later)).due), "Closing balance of bill R-0101");
    assert.match(bookkeepingCsv([documentOf(correction)], {}, ","), "R-0101,reversal,R-0099");
    rmSync(join(world.data, "accounts/bills/issued-99.json"));
    assert.match(await refusalOf(world.open()), "is missing");
  }));

test("a new community has its country's language if edso has it", () =>
  withOakRoad(async ({ root }) => {
    for (const [scheme, language] of Object.entries({ at: "de", ch: "de", cz: "en" })) {
      await createCommunity(join(root, scheme), { name: "Elm", scheme, timeZone: "UTC", currency: "EUR" });
      assert.is((await openCommunity(join(root, scheme), Date.now)).settings.language, language);
    }
  }));

test("a first number is above 0, and gives its width to the later ones", () => {
  const valid = ["7", "007", "R7", "2027/0001", "EEG-2027-15"];
  const invalid = ["", "0", "R-000", "R-", "-1", "1234567890", "=1+1", "R 1"];
  assert.equal(
    [...valid, ...invalid].filter((text) => FIRST_BILL.test(text)),
    valid,
  );
  assert.equal(
    valid.map((firstBill) => printedNumber({ firstBill }, 120)),
    ["120", "120", "R120", "2027/0120", "EEG-2027-120"],
  );
});

test("a member's tariff may be written in another case than in the settings", () =>
  withOakRoad(async (world) => {
    world.setSettings({ tariffs: { Low: { buyerPrice: "0.15" } } });
    world.setMembers();
    await enter(world, { account: "1", name: "Ada", point: "AT1", tariff: "low" });
    assert.is((await world.open()).community.members["0001"].holdings[0].tariff, "Low");
  }));

test("only a member's first bill opens with the opening balance, also for a member who has left", () =>
  withOakRoad(async (world) => {
    const buyer = { account: "1", name: "Ada", point: "AT1", openingBalance: "12,50" };
    world.setMembers();
    await enter(world, buyer);
    await enter(world, { account: "2", name: "Ben", point: "AT2" });
    assert.match(
      await enter(world, { account: "3", name: "Cem", openingBalance: "-4" }),
      "enter the first day of the accounts",
    );
    world.setSettings(START);
    await world.load([...shared(FEBRUARY, 10), ...shared(MARCH, 10)]);
    const owed = async () => (await (await world.open()).overview()).accounts.map(({ dueCents }) => dueCents);
    assert.equal(await owed(), [1_650, -200, -400]);
    const bills = await world.bill(MARCH);
    assert.equal(
      bills.map(({ account, figures }) => `${account} ${figures.openingCents} ${figures.dueCents}`),
      ["0001 1250 1450", "0002 0 -100", "0003 -400 -400", "0001 1450 1650", "0002 -100 -200"],
    );
    assert.equal(await owed(), [1_650, -200, -400]);
    assert.match(await journalOf(await world.open()), /Equity:Opening balances +-12\.50/);

    await enter(world, { ...buyer, openingBalance: "0" });
    const [{ bill, kind, cents }] = await (await world.open()).differences("recent");
    assert.equal({ bill: bill.number, kind, cents }, { bill: 99, kind: "opening-balance", cents: -1_250 });
    await world.bill(FEBRUARY, { corrects: true });
    assert.equal(await owed(), [400, -200, -400]);
    await (await planUndo(await world.open(), { target: "5" })).commit();
    assert.is((await world.open()).community.members["0001"].openingBalance, "12.50");
  }));

test("the form refuses a new member with a stored name or number, and a change from an old tab", () =>
  withOakRoad(async (world) => {
    const cem = { account: "3", name: "Cem", point: "AT3" };
    await enter(world, cem);
    const shown = (await world.open()).community.members["0003"];
    await enter(world, { ...cem, tariff: "Social" });
    for (const [form, expected] of [
      [{ purpose: "new", rows: [{ name: "Cem", point: "AT4" }] }, "is that of account 0003"],
      [{ purpose: "new", rows: [{ ...cem, point: "AT4" }] }, "belongs to Cem"],
      [{ purpose: "change", shown, rows: [{ ...cem, until: "2027-03-31" }] }, "has changed in the meantime"],
    ]) {
      const faults = await planTypedMembers(await world.open(), form).catch((error) => error.faults);
      assert.equal(
        faults.map(({ message }) => message),
        [expected],
      );
    }
  }));

test.run();
