/** How moves in a site are planned, previewed and related to the history of the accounts. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  areOnLedger,
  MoveHistory,
  readMoveHistory,
} from "../../../../../../agent/app/accounts/moves/moveHistory.ts";
import { previewMoves } from "../../../../../../agent/app/accounts/moves/movePreview.ts";
import {
  planMoveChanges,
  planMoves,
  planTenancies,
} from "../../../../../../agent/app/accounts/moves/planMoves.ts";
import { changeAccounts } from "../../../../../../agent/config/stored/accountsStore.ts";
import {
  FLAT_1,
  FLAT_2,
  inventedSite,
  outage,
  posting,
  summary,
  tenancy,
} from "../../../../../support/accounts/inventedSite.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const keeper = { splitAt: async (accounts) => accounts, place: { dataDirectory: "/nonexistent" } };
const RENTED = tenancy(FLAT_1, "0001", 0, 5n);
const ADA = { "0001": { name: "Ada", address: "Ulm" } };

const step = (one) => ({ kind: "tenancy", ...one });
const holder = (account, register = null) => ({ account, register });
const move = (point, account, from, tenant = {}) => ({ ...tenancy(point, account, from), tenant });
const siteWith = (tenancies, more = {}) => ({
  keeper,
  siteAccounts: inventedSite({ tenancies }),
  tenants: {},
  ...more,
});
const preview = (steps, moves, tenants = ADA) =>
  previewMoves(inventedSite({ tenancies: [RENTED] }), steps, moves, tenants);

test("new moves are signed in order of time, and a move that is already recorded is skipped", async () => {
  const site = inventedSite({ tenancies: [RENTED] });
  for (const other of [{ point: FLAT_2 }, { account: "0002" }, { from: 1 }, { register: 6n }]) {
    const changed = { ...RENTED, ...other };
    assert.equal(await planMoves(keeper, site, [RENTED, changed, changed]), [step(changed)]);
  }
  const moves = [tenancy(FLAT_2, "0003", 48), tenancy(FLAT_2, "0002", 24)];
  assert.equal(await planMoves(keeper, site, moves), moves.toReversed().map(step));
});

test("a backdated move is followed by the postings for its charges, and the history records it", async () => {
  const summaries = [summary(24, 48, { charged: { [FLAT_1]: [-50n, 0n] }, posted: { house: -50n } })];
  const site = { keeper, siteAccounts: inventedSite({ summaries }) };
  const change = { point: FLAT_1, from: 24, after: holder("0002", "7") };
  assert.equal(await planMoveChanges(site, new MoveHistory([], []), [change]), {
    steps: [step(tenancy(FLAT_1, "0002", 24, 7n)), posting("move", "0002", "house", 50, 100)],
    moved: { height: 50, moves: [{ ...change, before: null }], lastSent: change },
  });
});

test("withdrawing a move that changed no account sends nothing to the ledger", async () => {
  const tenancies = [RENTED, tenancy(FLAT_1, "0001", 24)];
  const change = { point: FLAT_1, from: 24, after: null };
  assert.equal(await planMoveChanges(siteWith(tenancies), new MoveHistory(tenancies, []), [change]), {
    steps: [],
    moved: { height: 50, moves: [{ ...change, before: holder("0001") }], lastSent: null },
  });
});

test("a meter reading at a move within an outage must lie between the readings of a single register", async () => {
  const plan = (point, from, register, more) =>
    planMoves(keeper, inventedSite({ events: [outage(20, 30, more)] }), [
      tenancy(point, "0001", from, register),
    ]);
  for (const register of [100n, 200n, null]) await plan(FLAT_1, 24, register);
  for (const [point, from] of [
    [FLAT_1, 20],
    [FLAT_1, 30],
    [FLAT_2, 24],
  ])
    await plan(point, from, 99n);
  for (const [register, more, why] of [
    [99n, {}, "flat-1 went from 100 to 200 Wh during that outage, which does not include 99 Wh"],
    [201n, {}, "does not include 201 Wh"],
    [1n, { start: [], end: [] }, "from 0 to 0 Wh"],
    [150n, { start: [100n, 0n] }, "flat-1 has more than one register"],
  ])
    assert.match((await failsWith(() => plan(FLAT_1, 24, register, more), "MOVE_REGISTER")).detail.why, why);
});

test("a repeated move keeps its meter reading, unless it gives another reading or another account", async () => {
  const actions = [];
  const site = siteWith([RENTED], {
    tenants: ADA,
    store: { commit: async (action) => actions.push(action) },
  });
  const planned = async (more) =>
    (await planTenancies(site, [{ ...move(FLAT_1, "0001", 0), ...more }])).value;
  assert.equal((await planned({ register: 6n })).steps, [step({ ...RENTED, register: 6n })]);
  assert.equal((await planned({ account: "0002" })).steps, [step(tenancy(FLAT_1, "0002", 0))]);
  assert.equal(await (await planned({ tenant: { address: "Bonn" } })).commit(), []);
  const values = [{ account: "0001", before: { address: "Ulm" }, after: { address: "Bonn" } }];
  assert.equal(actions, [{ kind: "recipients", values, moved: undefined }]);
});

test("one account cannot be given to two people", async () => {
  const named = (name) => move(FLAT_2, "0001", 24, { name });
  const refused = await planTenancies(siteWith([], { tenants: ADA }), [named("Bob")]);
  assert.match(refused.message, "account 0001 belongs to Ada, not to Bob");
  assert.match(preview([], [named("Eve"), named("Bob")], {}).message, "belongs to Eve, not to Bob");
  assert.ok(preview([], [named("Ａda")]).value);
});

test("the preview has a row for each new move, with the former account and the end of the tenancy", () => {
  const moves = [
    { ...move(FLAT_1, "0002", 24, { name: "Bob", address: "Bonn" }), register: 7n },
    move(FLAT_1, "0002", 25),
    move(FLAT_1, "house", 72),
    move(FLAT_2, "0001", 48),
  ];
  const steps = [...moves.map(step), posting("move", "0002", "house", 50, 100)];
  const recorded = [move(FLAT_1, "0001", 0), move(FLAT_2, "house", 24)];
  const { rows, details, backdated, named } = preview(steps, [...recorded, ...moves]).value;
  assert.equal(rows.map(Object.values), [
    ["flat-1", "1970-01-02", "1970-01-04", "0001", "0002", "Bob", "Bonn", 7],
    ["flat-1", "1970-01-02 01:00", "1970-01-04", "0002", "0002", "Bob", "", null],
    ["flat-1", "1970-01-04", null, "0002", "house", "", "", null],
    ["flat-2", "1970-01-03", null, "house", "0001", "Ada", "", null],
  ]);
  assert.equal([details, backdated], [[], [{ account: "0002", amount: -50n }]]);
  assert.equal(
    [...named],
    [
      ["0001", {}],
      ["0002", { name: "Bob", address: "Bonn" }],
    ],
  );
});

test("the preview lists a changed name or address unless a row shows it", () => {
  const detailsOf = (tenant, added, tenants) =>
    preview(added.map(step), [...added, move(FLAT_1, "0001", 0, tenant)], tenants).value.details.map(
      Object.values,
    );
  const elsewhere = (account, tenant) => [move(FLAT_2, account, 24, tenant)];
  const inBonn = { name: "Ada", address: "Bonn" };
  assert.equal(detailsOf({ name: "Ada", address: "Ulm" }, []), []);
  assert.equal(detailsOf({ name: "Ada" }, elsewhere("0001", {}), {}), [["0001", "Ada", ""]]);
  for (const added of [[], elsewhere("0001", {}), elsewhere("0002", inBonn)])
    assert.equal(detailsOf({ address: "Bonn" }, added), [["0001", "Ada", "Bonn"]]);
  assert.equal(detailsOf({ address: "Bonn" }, elsewhere("0001", inBonn)), []);
});

test("a withdrawn move takes the account that precedes it, and follows later changes of its flat", () => {
  const withdrawn = [tenancy(FLAT_1, "0001", 24), tenancy(FLAT_1, "0001", 48), tenancy(FLAT_2, "house", 24)];
  const history = new MoveHistory([RENTED, tenancy(FLAT_1, "0003", 47), ...withdrawn], withdrawn);
  const holders = [
    [FLAT_1, 0],
    [FLAT_1, 24],
    [FLAT_2, 0],
  ].map(([point, from]) => history.holderOf({ point, from }));
  assert.equal(holders, [holder("0001", "5"), null, null]);
  const changes = [
    { point: FLAT_1, from: 47, after: null },
    { point: FLAT_1, from: 24, after: holder("0002", "0") },
  ];
  assert.equal(history.tenanciesFor(changes), [
    tenancy(FLAT_1, "0002", 24, 0n),
    tenancy(FLAT_1, "0002", 47),
    tenancy(FLAT_1, "0002", 48),
  ]);
});

test("a tenancy that changes nothing is withdrawn if the newest entry that fits it says so", () =>
  withTemporaryDirectory(async (dataDirectory) => {
    const recorded = (...afters) => {
      const moves = afters.map(([from, after]) => ({ point: FLAT_1, from, before: null, after }));
      return { kind: "recipients", values: [], moved: { height: 0, moves, lastSent: null } };
    };
    for (const action of [
      recorded(...[10, 11, 12, 14, 15, 16].map((from) => [from, null])),
      recorded([11, holder("0001")], [12, holder("0002")]),
      { kind: "recipients", values: [] },
      { kind: "flats" },
    ])
      await changeAccounts(
        dataDirectory,
        () => 0,
        action,
        () => {},
      );
    const idle = [10, 11, 12, 13].map((from) => tenancy(FLAT_1, "0001", from));
    const tenancies = [
      RENTED,
      ...idle,
      tenancy(FLAT_1, "0001", 14, 9n),
      tenancy(FLAT_1, "0002", 15),
      tenancy(FLAT_1, "0002", 16),
    ];
    const meantOf = async (all) =>
      (await readMoveHistory(siteWith(all, { store: { dataDirectory } }))).meant.map(({ from }) => from);
    assert.equal(await meantOf(tenancies), [0, 11, 13, 14, 15]);
    assert.equal(await meantOf([RENTED, idle[0]]), [0]);
  }));

test("moves are on the ledger if a later block has the last tenancy that was sent", () => {
  const site = inventedSite({ since: 24, events: [{ ...step(tenancy(FLAT_1, "0001", 24)), height: 10 }] });
  const sent = { point: FLAT_1, from: 24, after: holder("0001") };
  for (const [height, lastSent, expected] of [
    [9, sent, true],
    [10, sent, false],
    [9, { ...sent, after: holder("0002") }, false],
    [9, { ...sent, from: 25 }, false],
    [10, { ...sent, from: 23 }, true],
    [10, null, true],
  ])
    assert.is(areOnLedger(site, { height, lastSent }), expected, JSON.stringify([height, lastSent]));
});

test.run();
