/** How the history describes each change, and which entries it offers to undo. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { listHistory } from "../../../../../../agent/app/accounts/history/listHistory.ts";
import { timeInZone } from "../../../../../../agent/app/accounts/timeInZone.ts";
import { HOUSE } from "../../../../../../agent/core/market/siteAccount.ts";
import { DAY_MS } from "../../../../../../agent/core/units.ts";
import {
  adjustmentOf,
  bookingOf,
  intervalOf,
  reversalOf,
  withAccounting,
} from "../../../../../support/accounts/inventedAccounting.ts";
import { movement } from "../../../../../support/accounts/inventedBooks.ts";

const PAID = movement("payment", -1, "2027-02-16");
const MOVED = { ...PAID, account: "0002" };
const PAYMENT = { kind: "payments", bookings: [bookingOf(PAID)] };
const RENAMED = { account: "0001", before: { name: "Eve" }, after: { name: "Ada" } };
const RENAMED_TEXT = 'account 0001, name: from "Eve" to "Ada"';
const NOT_RECORDED = "the ledger has not recorded this";

const list = (given, count = 50) => withAccounting(given, (accounting) => listHistory(accounting, count));
const entryOf = async (action, given = {}) => (await list({ history: [action], ...given })).entries[0];

test("the newest entries come first, and the list says whether there are more", async () => {
  const history = [PAYMENT, { kind: "flats" }];
  const { entries, hasMore } = await list({ history }, 1);
  assert.equal(
    [entries.map(({ number, at }) => [number, at]), hasMore],
    [[[2, "1970-01-02T00:00:00.000Z"]], true],
  );
  assert.is((await list({ history }, 2)).hasMore, false);
});

test("each kind of change says what it did, and whether it can be undone", async () => {
  const texts = { before: "", after: "" };
  const setting = { account: "", before: { iban: "" }, after: { iban: "DE1" } };
  const refund = bookingOf(movement("refund", 250, "2027-02-17"));
  const cases = [
    [{ kind: "recipients", values: [RENAMED] }, true, "changed the details of recipients", RENAMED_TEXT],
    [{ kind: "recipients", values: [], file: "a.csv" }, true, "imported the list a.csv"],
    [
      { kind: "settings", values: [setting], texts },
      true,
      "changed the billing details",
      'iban: from nothing to "DE1"',
    ],
    [
      { kind: "erasure", accounts: ["7", "8"], values: [RENAMED] },
      false,
      "erased details of account 7, 8",
      RENAMED_TEXT,
    ],
    [{ kind: "bills", first: 3, last: 3 }, false, "issued bill 3"],
    [{ kind: "bills", first: 3, last: 4 }, false, "issued the bills 3 to 4"],
    [{ kind: "bills", first: 3, last: 3, cancels: 1 }, false, "issued bill 3", "bill 1 is cancelled"],
    [{ kind: "sepa", number: 2, accounts: ["7"] }, false, "created SEPA file 2"],
    [
      { kind: "sepa-cancel", number: 2, accounts: ["7"] },
      false,
      "cancelled orders of SEPA file 2",
      "account 7",
    ],
    [{ kind: "operator-files", imports: [1], file: "v.xml" }, true, "imported v.xml as import 1"],
    [{ kind: "withdrawal", imports: [1, 2] }, false, "withdrew import 1, 2"],
    [PAYMENT, true, "recorded a payment or a transfer", "0.01 from account 0001 on 2027-02-16"],
    [
      { kind: "bank-file", file: "b.csv", bookings: [refund], rows: [], overlaps: [] },
      true,
      "imported the bank file b.csv",
      "2.50 to account 0001 on 2027-02-17",
    ],
    [
      { kind: "reversal", file: "b.csv", reversed: [], bookings: [] },
      false,
      "corrected payments",
      "withdrawn: the rows of b.csv",
    ],
  ];
  const { entries } = await list({ history: cases.map(([action]) => action) });
  assert.equal(
    entries.toReversed().map(({ canUndo, what, details }) => [canUndo, what, ...details]),
    cases.map(([, ...expected]) => expected),
  );
});

test("an adjustment is described as a credit or a charge", async () => {
  const files = { adjustments: { adjustments: [adjustmentOf(1, -1), adjustmentOf(2, 420)] } };
  const details = async (number) => (await entryOf({ kind: "adjustment", number }, { files })).details;
  assert.equal(await details(1), ["a credit of 0.01 on the next bill of account 0001: Meter"]);
  assert.equal(await details(2), ["a charge of 4.20 on the next bill of account 0001: Meter"]);
});

test("a new member has no old values, and each metering point shows its first and last day", async () => {
  const holding = (point, from, to) => ({ point, direction: "consumption", from, to });
  const holdings = [
    holding("A", null, null),
    holding("B", "2027-01-01", null),
    holding("C", null, "2027-03-01"),
  ];
  const values = [{ account: "0002", before: null, after: { holdings, revokedMandates: ["M"] } }];
  assert.equal((await entryOf({ kind: "recipients", values })).details, [
    'account 0002, metering points: "A consumption, B consumption 2027-01-01…, C consumption …2027-02-28"',
  ]);
});

test("a long list of changes is cut off after 200", async () => {
  const rest = async (count) =>
    (await entryOf({ kind: "recipients", values: Array(count).fill(RENAMED) })).details.slice(199);
  assert.equal([await rest(200), await rest(201)], [[RENAMED_TEXT], [RENAMED_TEXT, "and 1 more"]]);
});

test("a correction of payments undoes its entry only once the ledger has all of it", async () => {
  const history = [
    PAYMENT,
    { kind: "reversal", reversed: [bookingOf(PAID)], bookings: [bookingOf(MOVED)], undoes: 1 },
  ];
  const states = async (...movements) =>
    (await list({ kind: "street", history, movements })).entries.map(
      ({ undoes, undoneBy, canUndo, details }) => [undoes, undoneBy, canUndo, details.includes(NOT_RECORDED)],
    );
  assert.equal(await states(PAID, reversalOf(PAID), MOVED), [
    [1, null, true, false],
    [null, 2, false, false],
  ]);
  for (const movements of [
    [PAID, MOVED],
    [PAID, reversalOf(PAID), { ...MOVED, kind: "transfer" }],
  ])
    assert.equal(await states(...movements), [
      [1, null, false, true],
      [null, null, true, false],
    ]);
  assert.equal((await list({ history })).entries[0].details.slice(0, 2), [
    "reversed: 0.01 from account 0001 on 2027-02-16",
    "recorded: 0.01 from account 0002 on 2027-02-16",
  ]);
});

test("moves name their flat and holders, and those that the ledger lacks can be undone only for their details", async () => {
  const points = new Map([["p", { name: "Flat 1" }]]);
  const siteAccounts = {
    points,
    time: timeInZone("UTC"),
    genesis: { intervalMs: DAY_MS },
    since: 0,
    events: [],
  };
  const given = { kind: "site", site: { siteAccounts } };
  const place = { point: "p", from: intervalOf("2027-02-01") };
  const after = { account: "0001", register: "500" };
  const moves = [
    { ...place, before: null, after },
    { ...place, before: { account: HOUSE, register: null }, after: null },
  ];
  const action = (values, lastSent) => ({
    kind: "recipients",
    values,
    moved: { height: 0, moves, lastSent },
  });
  const { what, details, canUndo } = await entryOf(action([], null), given);
  assert.equal(
    [what, canUndo, ...details],
    [
      "recorded or changed moves",
      true,
      "Flat 1 on 2027-02-01: from no move to account 0001 with a meter reading of 500 Wh",
      "Flat 1 on 2027-02-01: from vacant to no move",
    ],
  );
  for (const values of [[], [RENAMED]]) {
    const refused = await entryOf(action(values, { ...place, after }), given);
    assert.equal([refused.details.at(-1), refused.canUndo], [NOT_RECORDED, values.length > 0]);
  }
  assert.equal((await entryOf({ kind: "recipients", values: [RENAMED] }, given)).details, [RENAMED_TEXT]);
});

test.run();
