/** Changes to the billing details in `bill.yaml`, and how they are undone. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { firstUnbilledDay } from "../../../../../agent/app/accounts/accounting.ts";
import { planDetails, planFormerDetails } from "../../../../../agent/app/accounts/planDetails.ts";
import { readBillSettings } from "../../../../../agent/config/policy/billSettings.ts";
import { readBankChanges } from "../../../../../agent/config/stored/bankChangesFile.ts";
import { withAccountsFolder } from "../../../../support/accounts/accountsFolder.ts";
import { OWN_IBAN } from "../../../../support/accounts/inventedBooks.ts";
import { failsWith } from "../../../../support/base/failure.ts";

const TEXT = "issuer: Oak\ncurrency: EUR\ntimeZone: UTC\n";
const NOW_MS = Date.UTC(2027, 5, 20);
const CONVERSION = { formerCurrency: "BGN", exchangeRate: "1.95583", currencyFrom: "2027-01-01" };

const withDetails = (use, text = TEXT) =>
  withAccountsFolder((folder) => {
    const { dataDirectory, write } = folder;
    if (text !== null) write("bill.yaml", text);
    return use({
      ...folder,
      settings: readBillSettings(dataDirectory, { TZ: "UTC" }),
      nowMs: () => NOW_MS,
      issued: { entries: [] },
      recipients: [],
      tariff: async () => null,
      stored: () => readFileSync(join(dataDirectory, "bill.yaml"), "utf8"),
    });
  });
const actionOf = (before, after) => ({
  kind: "settings",
  values: [{ account: "issuer", before, after }],
  texts: { before: TEXT.replace("Oak", "Elm"), after: TEXT },
});

test("a changed detail is trimmed, previewed and written, also into a new file", async () => {
  await withDetails(async (accounting) => {
    const { preview, commit } = await planDetails(accounting, { issuer: " Elm " });
    assert.equal(preview, ['issuer: from "Oak" to "Elm"']);
    await commit();
    assert.is(accounting.stored(), TEXT.replace("Oak", "Elm"));
    assert.equal(accounting.changes[0].paths, ["bill.yaml"]);
  });
  await withDetails(async (accounting) => {
    await (await planDetails(accounting, { issuer: "Elm" })).commit();
    assert.is(accounting.stored(), "issuer: Elm\n");
  }, null);
});

test("the same values store nothing, however the file or the form writes them", async () => {
  for (const [typed, text] of [
    [{ issuer: "Oak" }, TEXT.replace(": Oak", ":   Oak")],
    [{ dueDays: "030" }, `${TEXT}dueDays: 30\n`],
  ])
    await withDetails(async (accounting) => {
      const { preview, commit } = await planDetails(accounting, typed);
      await commit();
      assert.equal([preview, accounting.changes], [[], []]);
    }, text);
});

test("a change of the issuer's bank account is noted", () =>
  withDetails(async (accounting) => {
    await (await planDetails(accounting, { iban: OWN_IBAN })).commit();
    assert.equal(await readBankChanges(accounting.dataDirectory), [
      { account: "issuer", atMs: NOW_MS, isNewIban: false },
    ]);
  }));

test("a refusal names the field of the form", () =>
  withDetails(async (accounting) => {
    const address = { street: "Oak Road 1", postcode: "8000", town: "Zürich" };
    for (const [typed, field, why] of [
      [{ iban: "DE00" }, "iban", "the setting iban"],
      [{ ...address, country: "Nowhere" }, "country", "the setting country"],
      [{ changeFrom: "2027-07-01" }, "changeFrom", "needs a changed tax rate"],
      [{ changeFrom: "2027-02-30", taxPercent: "7" }, "changeFrom", "must be a date"],
      [{ changeFrom: "2027-07", taxPercent: "7" }, "changeFrom", "must be a date"],
      [{ exchangeRate: "2" }, "formerCurrency", "needs the former currency"],
      [{ currencyFrom: "2027-01-01" }, "formerCurrency", "needs the former currency"],
      [{ formerCurrency: "BGN" }, "currencyFrom", "needs its first day"],
    ]) {
      const { detail } = await failsWith(() => planDetails(accounting, typed), "ENTRY_INVALID");
      assert.is(detail.field, field);
      assert.match(detail.why, why);
    }
  }));

test("a failure that no detail has caused is passed on", () =>
  withDetails(async (accounting) => {
    const failure = new Error("no ledger");
    const broken = { ...accounting, tariff: () => Promise.reject(failure) };
    assert.is(await planDetails(broken, { issuer: "Elm" }).catch((error) => error), failure);
  }));

test("a dated tax rate and a change of currency become dated changes", () =>
  withDetails(async (accounting) => {
    await (
      await planDetails(accounting, { ...CONVERSION, changeFrom: "2027-07-01", taxPercent: "7" })
    ).commit();
    const [currency, tax] = readBillSettings(accounting.dataDirectory, {}).changes;
    assert.equal([currency.from, currency.formerCurrency], ["2027-01-01", "BGN"]);
    assert.equal([tax.from, tax.taxPercent.usual], ["2027-07-01", 7]);
  }));

test("undoing restores the former text, unless it has changed again", () =>
  withDetails(async (accounting) => {
    const action = actionOf({ issuer: "Elm" }, { issuer: "Oak" });
    accounting.writeEntry(2, { kind: "flats" });
    assert.equal((await planFormerDetails(accounting, action, 1)).preview, ['issuer: from "Oak" to "Elm"']);
    accounting.writeEntry(3, { kind: "bills", first: 1, last: 1 });
    const { commit } = await planFormerDetails(accounting, action, 1);
    await commit();
    assert.equal([accounting.stored(), accounting.changes[0].action.undoes], [action.texts.before, 1]);
    const { detail } = await failsWith(() => planFormerDetails(accounting, action, 1), "HISTORY_NOT_UNDONE");
    assert.match(detail.why, "have changed since");
  }));

test("a change of currency cannot be undone once it applies and amounts were recorded", () =>
  withDetails(async (accounting) => {
    const payments = { kind: "payments", bookings: [] };
    const plain = actionOf({ currency: "CHF" }, { currency: "EUR" });
    const dated = (day) => actionOf({ currencyFrom: "" }, { currencyFrom: day });
    for (const [action, later, isRefused] of [
      [plain, { kind: "flats" }, false],
      [plain, { kind: "bills", first: 1, last: 1 }, true],
      [plain, { kind: "adjustment", number: 1 }, true],
      [plain, payments, true],
      [dated("2027-06-20"), payments, true],
      [dated("2027-06-21"), payments, false],
      [actionOf({ currencyFrom: "2027-06-20" }, { currencyFrom: "" }), payments, true],
    ]) {
      accounting.writeEntry(2, later);
      const undo = () => planFormerDetails(accounting, action, 1);
      if (isRefused) assert.match((await failsWith(undo, "HISTORY_NOT_UNDONE")).detail.why, "new currency");
      else await undo();
    }
  }));

test("the first unbilled day is the first whose noon is after all readable bills", async () => {
  const dayAfter = (...ends) => {
    const entries = ends.map((end) => ({ to: Date.parse(`2027-${end.slice(0, 11)}Z`), end }));
    const load = async ({ to, end }) =>
      end.endsWith("lost") ? null : { style: { timeZone: "UTC" }, figures: { toMs: to } };
    return firstUnbilledDay({ issued: { entries, load } });
  };
  assert.is(await dayAfter(), "");
  assert.is(await dayAfter("02-01T00:00", "04-01T00:00 lost", "03-01T12:00"), "2027-03-01");
  assert.is(await dayAfter("03-01T12:15"), "2027-03-02");
});

test.run();
