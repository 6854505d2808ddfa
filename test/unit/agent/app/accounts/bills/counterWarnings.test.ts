/** What a run of bills says about meters that counted wrongly. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { counterWarnings } from "../../../../../../agent/app/accounts/bills/counterWarnings.ts";
import { MISMATCH_REPORTS_FILE } from "../../../../../../agent/config/stored/mismatchReportsFile.ts";
import { genesisState } from "../../../../../../agent/core/ledger/state/context.ts";
import { meteringPointIdOf as idOf } from "../../../../../../agent/core/membership/meteringPoints.ts";
import { encodeKeptReports } from "../../../../../../agent/core/wire/mismatchReports.ts";
import { at, days, HOUR_MS, move, siteOf } from "../../../../../support/accounts/billedSite.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";
import { testContext } from "../../../../../support/ledger/chainBuilder.ts";

const [OLD_KEY, KEY, STRANGER] = ["old", "new", "stranger"].map(idOf);
const HOUSEHOLDS = [{ account: "0001", name: "elm", keys: new Set([OLD_KEY, KEY]) }];
/** The ledger is settled until 21 January begins. */
const STREET = { kind: "street", street: { state: { nextInterval: at(21) }, households: HOUSEHOLDS } };
const dated = (from, to) => ({ from: dateOf(from), to: dateOf(to) });
const dateOf = (day) => `2027-01-${`${day}`.padStart(2, "0")}`;
const USUAL = { point: null, meter: 0, role: "grid", cause: "scale", factorPpm: 100_000 };
const wrong = (span, more) => ({ ...USUAL, ...span, ...more });

/** The run is for the days from 5 to 14 January. `periods` is the report under the household's present key. */
function warnings(periods, { former = [], adjustments = [], bills = [], accounts = STREET, stored } = {}) {
  return withTemporaryDirectory((dataDirectory) => {
    const reports = [{ member: KEY, counter: 1, periods, signature: new Uint8Array(64) }];
    const encoded = stored ?? encodeKeptReports({ reports, former });
    writeFileSync(join(dataDirectory, MISMATCH_REPORTS_FILE), encoded);
    const usual = { number: 1, date: dateOf(20), afterBill: 0, microCoins: "1", isSale: false, text: "" };
    const tax = { kind: "", day: dateOf(1), rates: {} };
    const entered = adjustments.map((one) => ({ ...usual, tax, ...one }));
    mkdirSync(join(dataDirectory, "accounts"));
    writeFileSync(join(dataDirectory, "accounts/adjustments.json"), JSON.stringify({ adjustments: entered }));
    const accounting = { ...accounts, dataDirectory, intervalMs: HOUR_MS, settings: { timeZone: "UTC" } };
    return counterWarnings(accounting, { period: days(5, 14), bills });
  });
}

const found = async (periods, more) => (await warnings(periods, more)).counterWarnings;
const daysOf = async (periods, more) => (await found(periods, more)).map((one) => one.days);

test("a damaged file of reports gives a warning of its own", async () => {
  const { counterWarnings: listed, warnings: texts } = await warnings([], { stored: "damaged" });
  assert.equal([listed, texts.map((text) => text.includes("cannot be read"))], [[], [true]]);
});

test("one meter's periods with the same cause become one warning, with the newest factor", async () => {
  const newest = wrong({ from: at(9, 3), to: at(11, 1) }, { factorPpm: 500_000 });
  const older = [wrong(days(6)), wrong(days(8))];
  const [scale, direction] = await found([newest, ...older, wrong(days(7), { cause: "direction" })]);
  const meter = { name: "elm", accounts: ["0001"], role: "grid", cause: "scale", factor: 0.5 };
  assert.equal(scale, {
    ...meter,
    isOngoing: false,
    days: dated(6, 12),
    adjusted: [],
    toAdjust: dated(6, 12),
  });
  assert.equal([direction.factor, direction.days], [null, dated(7, 8)]);
  assert.equal(await daysOf([wrong({ from: at(6), to: at(7) - 1 })]), [dated(6, 7)]);
});

test("only the settled time of the run and of its new bills counts", async () => {
  assert.equal(await daysOf([wrong(days(4)), wrong(days(15))]), []);
  const bills = [
    { standing: "new", part: days(15, 25) },
    { standing: "issued", part: days(4) },
  ];
  assert.equal(await daysOf([wrong(days(4)), wrong(days(21))], { bills }), []);
  const [later] = await found([wrong(days(15, 23))], { bills });
  assert.equal([later.days, later.toAdjust], [dated(15, 21), dated(15, 21)]);
  const [ongoing] = await found([wrong({ from: at(10), to: null })]);
  assert.equal([ongoing.isOngoing, ongoing.days, ongoing.toAdjust], [true, dated(10, 21), dated(10, 15)]);
});

test("a report under a household's new key replaces the former one, and a stranger's is left out", async () => {
  const former = [
    { member: OLD_KEY, periods: [wrong(days(6, 12))] },
    { member: STRANGER, periods: [wrong(days(8))] },
  ];
  assert.equal(await daysOf([wrong(days(6))], { former }), [dated(6, 7)]);
  assert.equal(await daysOf([], { former }), [dated(6, 13)]);
});

test("the days to adjust begin after those that the account's adjustments cover without a gap", async () => {
  const after = async (...entered) => {
    const adjustments = entered.map(([from, to, account = "0001"]) => ({
      account,
      days: from && dated(from, to),
    }));
    const [{ adjusted, toAdjust }] = await found([wrong(days(6, 11))], { adjustments });
    return [adjusted, toAdjust];
  };
  assert.equal(await after([4, 6], [12, 14], [6, 12, "0002"], []), [[], dated(6, 12)]);
  assert.equal(await after([8, 10], [5, 8], [6, 7], [11, 12]), [["0001"], dated(10, 12)]);
  assert.equal(await after([6, 12]), [["0001"], null]);
});

test("a site names the metering point with its tenants of that time, or else the gateway", async () => {
  const context = testContext(1);
  const [{ id, name }] = context.roster.members;
  const state = { ...genesisState(context), nextInterval: at(21) };
  const siteAccounts = siteOf([days(1, 20)], { events: [move("flat-1", "0003", at(7))], state });
  const accounts = { kind: "site", site: { siteAccounts, keeper: { place: { context } } } };
  const former = [{ member: id, periods: [wrong(days(5))] }];
  const more = { accounts, former, adjustments: [{ account: "0002", days: dated(5, 9) }] };
  const [gateway, flat, unknown] = await found(
    [wrong(days(6, 7), { point: "flat-1" }), wrong(days(9))],
    more,
  );
  assert.equal([gateway.name, gateway.accounts, gateway.adjusted], [name, [], ["0002"]]);
  assert.equal(
    [flat.name, flat.accounts, flat.adjusted, unknown.name],
    ["flat-1", ["0001", "0003"], [], KEY],
  );
});

test.run();
