/** What the import of a bank file reads from the stored accounts, stores in them, and warns about. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { openBankImport } from "../../../../../../agent/app/accounts/payments/bankImport.ts";
import {
  planBankRecords,
  readBankRecords,
} from "../../../../../../agent/app/accounts/payments/bankRecords.ts";
import { readNamedBatches } from "../../../../../../agent/app/accounts/payments/orderRows.ts";
import { stageBatch } from "../../../../../../agent/app/accounts/sepa/batchFiles.ts";
import { readBankBalances } from "../../../../../../agent/config/stored/bankBalancesFile.ts";
import { readBankRows } from "../../../../../../agent/config/stored/bankRowsFiles.ts";
import { withAccountsFolder } from "../../../../../support/accounts/accountsFolder.ts";
import { csvOf, paid, referenceOf, statementOf, TERMS } from "../../../../../support/accounts/bankFiles.ts";

const OWN = TERMS.ownIban;
const OTHER = "DE02120300000000202051";
const FILE = csvOf("15;;Strom 0001;20");
const orderId = (number) => `${referenceOf("0001")}-D${number}-1`;
const fileId = (number) => `DEBITS-${number}-20261201-080000`;
const row = (date, cents, more = {}) => ({ date, cents, feeCents: 0, account: null, order: null, ...more });
const stored = (day, openingCents, closingCents, iban = OWN) => {
  const date = `2026-12-${day}`;
  return { iban, currency: "EUR", first: date, last: date, openingCents, closingCents };
};
const stated = (day, opening, closing, ownAccount = OWN) => {
  const date = `2026-12-${day}`;
  return {
    ownAccount,
    first: date,
    last: date,
    opening: BigInt(opening) * 10_000n,
    closing: BigInt(closing) * 10_000n,
  };
};
const recordsPlan = ({ rows = [], balances = [], statement = [], read = [], added = [], terms = {} }) =>
  planBankRecords(
    { rows, balances },
    { balances: statement, currency: null, rows: read },
    { bankRows: added, duplicates: [] },
    {
      ...TERMS,
      ...terms,
    },
  );

function open({ dataDirectory, change }, file, { terms = {}, changes = [], ...options } = {}) {
  const accounting = {
    dataDirectory,
    settings: { currency: "EUR", issuer: "", changes },
    importTerms: async () => ({ ...TERMS, ...terms }),
    planPayments: (_, __, { action, stage }) => ({ commit: () => change(action, stage) }),
  };
  return openBankImport(accounting, { name: "in/bank.csv", bytes: Buffer.from(file) }, options);
}

/** Imports a file, and returns true if that has stored anything. */
async function isStored(folder, file, options, answers = {}) {
  const before = folder.changes.length;
  const { isChange, commit } = await (await open(folder, file, options)).plan(answers);
  await commit();
  assert.is(folder.changes.length - before, Number(isChange));
  return isChange;
}

test("an import stores its rows and describes its payments for the history", () =>
  withAccountsFolder(async (folder) => {
    await isStored(folder, FILE);
    const bookings = [{ kind: "payment", account: "0001", date: "2026-12-15", microCoins: "20000000" }];
    assert.equal(folder.changes[0].action, {
      kind: "bank-file",
      file: "bank.csv",
      bookings,
      rows: [],
      overlaps: [],
    });
    assert.equal(await readBankRows(folder.dataDirectory), [
      row("2026-12-15", 2_000, { account: "0001", entry: 1 }),
    ]);
    assert.equal(folder.changes[0].paths, ["accounts/bank-rows/2026.json"]);
  }));

test("an import stores nothing unless it has a new row, payment, answer or mapping", () =>
  withAccountsFolder(async (folder) => {
    const booked = { terms: { earlier: [paid("0001", 15, 20)] } };
    const mapped = { ...booked, mapping: { columns: { Auftraggeber: "ignore" } } };
    const [{ id }] = (await (await open(folder, FILE)).plan({})).preview.rows;
    const results = [];
    for (const input of [[booked], [booked], [{}], [booked, { [id]: "0001" }], [mapped], [mapped]])
      results.push(await isStored(folder, FILE, ...input));
    assert.equal(results, [true, false, true, true, true, false]);
    assert.equal((await open(folder, FILE)).terms.keptAnswers, { [id]: "0001" });
  }));

test("a statement that names its currency covers only the days of that currency", () =>
  withAccountsFolder(async (folder) => {
    const termsOf = async (currency, ...conversions) => {
      const changes = conversions.map(([formerCurrency, from]) => ({
        from,
        formerCurrency,
        exchangeRate: "2",
      }));
      const file = `Datum;Text;Betrag;Währung\n15.12.2026;Other;5;${currency}`;
      const { terms } = await open(folder, file, { changes });
      return [terms.currency, terms.digits, ...terms.days].join(" ");
    };
    const twice = [
      ["ISK", "2026-04-01"],
      ["BGN", "2026-07-01"],
    ];
    assert.is(await termsOf("", ...twice), "EUR 2 2026-01-01 2026-12-26");
    assert.is(await termsOf("EUR", ...twice), "EUR 2 2026-07-01 2026-12-26");
    assert.is(await termsOf("BGN", ...twice), "BGN 2 2026-04-01 2026-06-30");
    assert.is(await termsOf("ISK", ...twice), "ISK 0 2026-01-01 2026-03-31");
    assert.is(
      await termsOf("EUR", ["EUR", "2026-04-01"], ["BGN", "2026-12-26"]),
      "EUR 2 2026-12-26 2026-12-26",
    );
    assert.is(await termsOf("EUR", ["BGN", "2025-07-01"]), "EUR 2 2026-01-01 2026-12-26");
    assert.is(await termsOf("BGN", ["BGN", "2026-12-26"]), "BGN 2 2026-01-01 2026-12-25");
    assert.is(await termsOf("BGN", ["BGN", "2027-01-01"]), "BGN 2 2026-01-01 2026-12-26");
  }));

test("an import reads the SEPA files back to the oldest that a row names, and keeps the lost ones", () =>
  withAccountsFolder(async (folder) => {
    for (const number of [1, 2, 3, 4]) {
      const orders = number === 2 ? [] : [{ endToEndId: orderId(number) }];
      await folder.change({}, (change) => stageBatch(change, { number, id: fileId(number), orders }));
    }
    const named = async (...texts) => {
      const { rows } = statementOf(csvOf(...texts.map((text) => `15;;${text};5`)));
      return (await readNamedBatches(folder.dataDirectory, rows)).map(({ number }) => number);
    };
    assert.equal(await named("Other"), []);
    assert.equal(await named("Other", orderId(3)), [3]);
    assert.equal(await named(`${fileId(4)}-1`, orderId(1)), [1, 2, 4]);
    assert.equal(await named(orderId(9)), [2]);
    folder.write("accounts/sepa/4.json", "damaged");
    assert.equal((await open(folder, csvOf(`15;;${orderId(3)};5`))).terms.batches, []);
  }));

test("the stored rows are read from four days before the statement, or before the previous one", () =>
  withAccountsFolder(async ({ dataDirectory, write }) => {
    for (const year of [2024, 2025, 2026])
      write(`accounts/bank-rows/${year}.json`, { rows: [row(`${year}-06-01`, year)] });
    const firstYear = async (date, ...ends) => {
      write("accounts/bank-balances.json", {
        statements: ends.map((last) => ({ ...stored(10, 0, 0), last })),
      });
      return (await readBankRecords(dataDirectory, { rows: [{ date }] }, "2026-12-26")).rows[0].cents;
    };
    assert.equal([await firstYear("2026-01-05"), await firstYear("2026-01-04")], [2026, 2025]);
    assert.is(
      await firstYear("2026-06-01", "2025-06-01", "2026-06-01", "2024-06-01", "2024-07-01", "2026-07-01"),
      2025,
    );
  }));

test("new balances are stored with their IBAN and entry, unless they precede the accounts", () =>
  withAccountsFolder(async ({ dataDirectory, change }) => {
    const balances = [{ ...stored(11, 0, 0), entry: 9 }];
    const terms = { days: ["2026-12-11", "2026-12-26"], formerIbans: [OTHER] };
    const known = [stated(10, 0, 0), stated(11, 0, 0)];
    assert.is(recordsPlan({ balances, statement: known, terms }).isChange, false);
    assert.is(recordsPlan({ statement: known, terms }).isChange, true);
    const austrian = "AT611904300234573201";
    const statement = [
      ...known,
      stated(12, 1, 2, "202051"),
      stated(13, 3, 4, austrian),
      stated(14, 5, 6, "Current"),
    ];
    await change({}, recordsPlan({ balances, statement, terms }).stage);
    const added = [stored(12, 1, 2, OTHER), stored(13, 3, 4, austrian), stored(14, 5, 6, null)];
    assert.equal(await readBankBalances(dataDirectory), [
      ...balances,
      ...added.map((one) => ({ ...one, entry: 1 })),
    ]);
  }));

test("a statement that begins before the accounts opens with the balance of their first day", () =>
  withAccountsFolder(async ({ dataDirectory, change }) => {
    const read = [
      [8, "final"],
      [9, "final"],
      [10, "not-final"],
      [11, "final"],
    ].map(([day, kind]) => {
      return {
        date: `2026-12-${`${day}`.padStart(2, "0")}`,
        amount: BigInt(day) * 10_000n,
        status: { kind },
      };
    });
    const statement = [{ ...stated(11, 100, 120), first: "2026-12-09" }];
    await change({}, recordsPlan({ statement, read, terms: { days: ["2026-12-11", "2026-12-26"] } }).stage);
    assert.equal(await readBankBalances(dataDirectory), [{ ...stored(11, 109, 120), entry: 1 }]);
  }));

test("a stored row keeps its entry, and an import names the entries that it overlaps", () =>
  withAccountsFolder(async ({ dataDirectory, change }) => {
    const rows = [
      row("2026-12-10", 1, { entry: 7 }),
      row("2026-12-10", 2, { entry: 8 }),
      row("2026-12-11", 1),
    ];
    const fresh = row("2026-12-12", 1);
    const plan = recordsPlan({ rows, added: [row("2026-12-10", 1), rows[2], fresh] });
    assert.equal(plan.overlaps, [7]);
    await change({}, plan.stage);
    assert.equal(await readBankRows(dataDirectory), [...rows, { ...fresh, entry: 1 }]);
    await change({}, recordsPlan({ statement: [stated(12, 0, 0)] }).stage);
    assert.is((await readBankBalances(dataDirectory)).length, 1);
  }));

test("an import warns of a missing statement only next to its own", () => {
  const balances = [stored(12, 100, 200), stored(14, 300, 400)];
  const warnings = (...one) => recordsPlan({ balances, statement: [stated(...one)] }).warnings.join("\n");
  assert.is(warnings(16, 400, 500), "");
  assert.match(warnings(16, 450, 500), /^a statement is missing.*after 2026-12-14.*before 2026-12-16.*$/);
  assert.match(warnings(10, 0, 50), /^a statement is missing.*after 2026-12-10.*before 2026-12-12.*$/);
});

test("accounts without an IBAN warn of a bank account that no earlier statement has", () => {
  const warnings = (balances, ownIban = null) =>
    recordsPlan({ balances, statement: [stated(12, 0, 0, OTHER)], terms: { ownIban } }).warnings.join();
  assert.match(warnings([stored(10, 0, 0)]), `not of the account ${OTHER}`);
  assert.equal(
    [warnings([]), warnings([stored(10, 0, 0, OTHER)]), warnings([stored(10, 0, 0)], OWN)],
    ["", "", ""],
  );
});

test("accounts without an IBAN tell national account numbers apart, and recognise one in its IBAN", () => {
  const warnings = (first, second) =>
    recordsPlan({
      balances: [stored(10, 0, 0, first)],
      statement: [stated(12, 5, 5, second)],
      terms: { ownIban: null },
    }).warnings.join();
  const national = "12030000/202051";
  for (const pair of [
    [national, national],
    [national, OTHER],
    [OTHER, national],
    [OTHER, ""],
  ])
    assert.match(warnings(...pair), /^a statement is missing[^,]*,[^,]*$/);
  for (const first of ["37040044/532013000", OWN])
    assert.match(warnings(first, national), /^the earlier statements are not of the account 12030000[^,]*$/);
});

test("an unknown order shows that the accounts are an old copy, unless a SEPA file is lost", () => {
  const added = [row("2026-12-15", 1, { unknownOrder: orderId(9) })];
  const warnings = (orders) => recordsPlan({ added, terms: { batches: [{ orders }] } }).warnings.join();
  assert.match(warnings([{}]), `has executed the order ${orderId(9)}`);
  assert.is(warnings([]), "");
});

test.run();
