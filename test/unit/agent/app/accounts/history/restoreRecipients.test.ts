/** How edso undoes a change of recipients: their details, and the moves in a site. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { planUndo } from "../../../../../../agent/app/accounts/history/planUndo.ts";
import { timeInZone } from "../../../../../../agent/app/accounts/timeInZone.ts";
import { readBankDetails } from "../../../../../../agent/config/stored/bankDetailsFile.ts";
import { DAY_MS } from "../../../../../../agent/core/units.ts";
import {
  adjustmentOf,
  intervalOf,
  withAccounting,
} from "../../../../../support/accounts/inventedAccounting.ts";
import { monthlyBill, movement, OWN_IBAN } from "../../../../../support/accounts/inventedBooks.ts";
import { failsWith } from "../../../../../support/base/failure.ts";

const OLD_IBAN = "AT611904300234573201";
const MANDATE = { mandateId: "M2", mandateDate: "2027-01-05" };
const NO_MANDATE = { mandateId: "", mandateDate: "" };
const changed = (before, after, account = "0001") => ({ account, before, after });
const entry = (...values) => ({ kind: "recipients", values });
const withBank = (details) => ({ "bank-details": { "0001": details } });

const planOf = (given) => withAccounting(given, (accounting) => planUndo(accounting, { target: "1" }));
const previewOf = async (given) => (await planOf(given)).preview;
const refusal = async (given) => (await failsWith(() => planOf(given), "HISTORY_NOT_UNDONE")).message;

test("the old details return, unless one of them has changed again", async () => {
  const history = [entry(changed({ name: "Eve", email: "eve@example.org" }, { name: "Ada", email: "" }))];
  const { preview, movesMoney } = await planOf({ history });
  assert.equal(
    [movesMoney, ...preview],
    [
      false,
      'account 0001, name: from "Ada" to "Eve"',
      'account 0001, e-mail address: from nothing to "eve@example.org"',
    ],
  );
  assert.match(
    await refusal({ history, files: withBank({ email: "ada@example.org" }) }),
    "account 0001 have changed since",
  );
  assert.match(await refusal({ history: [entry()] }), "no stored detail would change");
});

test("a member gets its earlier metering points and gateway back", async () => {
  const holdings = (point) => [{ point, direction: "consumption", from: null, to: null }];
  const now = { holdings: holdings("B"), gateway: "new" };
  const previewFrom = (gateway) =>
    previewOf({
      community: { members: { "0001": now } },
      history: [entry(changed({ holdings: holdings("A"), gateway }, now))],
    });
  assert.equal(await previewFrom("old"), [
    'account 0001, metering points: from "B consumption" to "A consumption"',
    'account 0001, gateway: from "new" to "old"',
  ]);
  assert.match((await previewFrom(""))[1], 'from "new" to nothing');
});

test("a new member is removed, unless it has a bill, a payment or an adjustment", async () => {
  const history = [entry(changed(null, { name: "Ada" }))];
  assert.match((await previewOf({ history }))[0], 'name: from "Ada" to nothing');
  for (const used of [
    { bills: [monthlyBill(1, 0)] },
    { movements: [movement("payment", -5, "2027-02-01")] },
    { files: { adjustments: { adjustments: [adjustmentOf(1, 5)] } } },
  ]) {
    assert.match(await refusal({ history, ...used }), "account 0001 already has bills or payments");
    assert.is(
      (await previewOf({ history: [entry(changed({ name: "Eve" }, { name: "Ada" }))], ...used })).length,
      1,
    );
  }
});

test("a replaced or revoked mandate does not return, and stays revoked", async () => {
  const old = { mandateId: "M1", mandateDate: "2020-01-01" };
  const revokedMandates = ["M1 2020-01-01"];
  const note = "the mandate M1 of account 0001 does not return";
  const given = (now) => ({
    files: withBank({ iban: OWN_IBAN, ...now, revokedMandates }),
    history: [entry(changed({ ...old, revokedMandates: "" }, { ...now, revokedMandates }))],
  });
  await withAccounting(given(MANDATE), async (accounting) => {
    const plan = await planUndo(accounting, { target: "1" });
    assert.match(plan.preview.at(-1), note);
    await plan.commit();
    const stored = (await readBankDetails(accounting.dataDirectory))["0001"];
    assert.equal([stored.iban, stored.mandateId, stored.revokedMandates], [OWN_IBAN, "", revokedMandates]);
  });
  assert.match(await refusal(given(NO_MANDATE)), note);
});

test("a first mandate is removed without a note, and one that the entry did not change stays", async () => {
  const files = withBank({ iban: OWN_IBAN, ...MANDATE });
  assert.equal(await previewOf({ files, history: [entry(changed(NO_MANDATE, MANDATE))] }), [
    'account 0001, mandate: from "M2" to nothing',
    'account 0001, date of the mandate: from "2027-01-05" to nothing',
  ]);
  const history = [entry(changed({ name: "Eve" }, { name: "Ada" })), entry(changed(NO_MANDATE, MANDATE))];
  assert.is((await previewOf({ files, history })).length, 1);
});

test("a list that the entry added to the details is removed again", async () => {
  const now = {
    taxStatus: "taxable",
    taxFrom: "2027-03-01",
    earlierTax: [{ taxStatus: "exempt", taxNumber: "", taxFrom: "2027-01-01" }],
  };
  const history = [entry(changed({ taxStatus: "exempt", taxFrom: "2027-01-01", earlierTax: "" }, now))];
  await withAccounting({ files: withBank(now), history }, async (accounting) => {
    await (await planUndo(accounting, { target: "1" })).commit();
    const stored = (await readBankDetails(accounting.dataDirectory))["0001"];
    assert.equal([stored.taxStatus, stored.earlierTax], ["exempt", undefined]);
  });
});

test("an old IBAN does not return while a mandate for the new one is in force", async () => {
  const given = (later, mandate = MANDATE) => ({
    files: withBank({ iban: OWN_IBAN, ...mandate }),
    history: [entry(changed({ iban: OLD_IBAN }, { iban: OWN_IBAN })), { kind: "flats" }, entry(later)],
  });
  assert.match(
    await refusal(given(changed(NO_MANDATE, MANDATE))),
    /have changed since.*undo the later change first/,
  );
  for (const other of [
    given(changed(NO_MANDATE, MANDATE, "0002")),
    given(changed(NO_MANDATE, MANDATE), NO_MANDATE),
    given(changed(MANDATE, NO_MANDATE), NO_MANDATE),
  ])
    assert.equal(await previewOf(other), [`account 0001, IBAN: from "${OWN_IBAN}" to "${OLD_IBAN}"`]);
});

const FEBRUARY = intervalOf("2027-02-01");
const holder = (account) => ({ account, register: null });
const tenancy = (account, from) => ({ point: "p", from, ...holder(account) });
const BOB_NAMED = changed({ name: "", address: "" }, { name: "Bob", address: "Flat 1" }, "0002");
const WITHDRAWN = "Flat 1 on 2027-02-01: from account 0002 to no move";

/** Returns a site whose entry 1 says that account 0002 follows 0001 in February, for which the ledger charged `charged`. */
function site({ values = [], before = null, holds = "0002", isOnLedger = true, charged = 0n, ...more } = {}) {
  const place = { point: "p", from: FEBRUARY, after: holder("0002") };
  const siteAccounts = {
    genesis: { intervalMs: DAY_MS },
    time: timeInZone("UTC"),
    state: { height: 9, nextInterval: FEBRUARY + 28 },
    since: 0,
    opening: { balances: [] },
    points: new Map([["p", { name: "Flat 1" }]]),
    summaries: [
      { from: FEBRUARY, to: FEBRUARY + 1, posted: { [holds]: -charged }, charged: { p: [-charged, 0n] } },
    ],
    tenancies: [tenancy("0001", FEBRUARY - 31), tenancy(holds, FEBRUARY)],
    supplierChanges: [],
    events: isOnLedger ? [{ kind: "tenancy", height: 6, ...tenancy("0002", FEBRUARY) }] : [],
  };
  return {
    kind: "site",
    site: { siteAccounts, keeper: { splitAt: async (read) => read } },
    tenants: { "0002": { name: "Bob", address: "Flat 1" }, "0003": { name: "Cy", address: "" } },
    history: [{ ...entry(...values), moved: { height: 5, moves: [{ ...place, before }], lastSent: place } }],
    ...more,
  };
}

test("a withdrawn move returns the flat and its charges to the earlier account", async () => {
  const { preview, movesMoney } = await planOf(site({ charged: 5_000_000n }));
  assert.equal(
    [movesMoney, ...preview],
    [true, WITHDRAWN, "account 0002 is credited 5.00", "account 0001 is charged 5.00"],
  );
  assert.equal(await previewOf(site({ before: holder("0003") })), [
    "Flat 1 on 2027-02-01: from account 0002 to account 0003",
    "account 0003 belongs to Cy",
  ]);
});

test("the ledger must record a withdrawn move even if no charge follows it", async () => {
  assert.is((await planOf(site())).movesMoney, true);
});

test("bills need a correction only if they reach beyond the withdrawn move", async () => {
  assert.equal(await previewOf(site({ bills: [monthlyBill(1, 0)] })), [WITHDRAWN]);
  assert.match(
    (await previewOf(site({ bills: [monthlyBill(1, 0), monthlyBill(2, 0)] })))[1],
    "correct them afterwards",
  );
});

test("a move that has changed again, or whose account belongs to another person now, is not withdrawn", async () => {
  assert.match(await refusal(site({ holds: "0003" })), "does not have the move in Flat 1 on 2027-02-01");
  const cleared = (name, account) => site({ values: [changed({ name }, { name: "" }, account)] });
  assert.match(await refusal(cleared("Eve", "0002")), "account 0002 belongs to Bob, not to Eve");
  for (const given of [cleared("Bob", "0002"), cleared("Eve", "0004")])
    assert.is((await previewOf(given))[0], WITHDRAWN);
});

test("the details that came with a move go with it, unless they have changed or the account is still in use", async () => {
  const details = async (values, more = {}) =>
    (await previewOf(site({ values: [values], ...more }))).slice(1);
  const removed = [
    'account 0002, name: from "Bob" to nothing',
    'account 0002, address: from "Flat 1" to nothing',
  ];
  assert.equal(await details(BOB_NAMED), removed);
  assert.equal(await details({ ...BOB_NAMED, after: { name: "Rob", address: "Flat 1" } }), [removed[1]]);
  const billed = { bills: [monthlyBill(1, 0, { account: "0002" })] };
  assert.equal(await details(BOB_NAMED, billed), []);
  assert.equal(await details(changed({ name: "Rob" }, { name: "Bob" }, "0002"), billed), [
    'account 0002, name: from "Bob" to "Rob"',
  ]);
});

test("of a move that never reached the ledger, only the details are undone", async () => {
  const refused = { isOnLedger: false, holds: "0003" };
  const { preview, movesMoney } = await planOf(site({ ...refused, values: [BOB_NAMED] }));
  assert.equal([preview.length, movesMoney], [2, false]);
  assert.match(await refusal(site(refused)), "the ledger has not recorded this");
});

test("a site's entry without moves restores its details alone", async () => {
  const history = [entry(changed({ name: "Rob" }, { name: "Bob" }, "0002"))];
  assert.equal(await previewOf(site({ history })), ['account 0002, name: from "Bob" to "Rob"']);
});

test.run();
