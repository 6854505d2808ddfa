/** How a household's move out of a street is planned, and how far it has got. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { moveProgress } from "../../../../../../agent/app/accounts/moves/moveProgress.ts";
import { planMoveOut } from "../../../../../../agent/app/accounts/moves/planMoveOut.ts";
import { genesisState } from "../../../../../../agent/core/ledger/state/context.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { QUARTER_MS } from "../../../../../support/base/quarterMs.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";
import { testContext } from "../../../../../support/ledger/chainBuilder.ts";
import { datedTerms, weeklyPolicy } from "../../../../../support/ledger/weeklyPolicy.ts";

const context = testContext(2);
const [home, neighbour] = context.roster.members;

const household = (account, name, member, more = {}) => ({
  account,
  name,
  member,
  keys: new Set([member]),
  from: 10,
  to: null,
  hasLeft: false,
  ...more,
});
const former = (account, name, more = {}) =>
  household(account, name, `key of ${account}`, { to: 20, hasLeft: true, ...more });
const PRESENT = household("0005", home.name, home.id);
const STATUS = { name: neighbour.name, now: "2027-03-01T12:00:00.000Z", routes: { dependsOn: [] } };

function streetWith({ state = {}, treasurer = null, ...more } = {}) {
  const agent = { treasurer: async () => ({ self: "this gateway", treasurer }) };
  return {
    genesis: context.genesis,
    state: { ...genesisState(context), treasurer, ...state },
    modules: { agent },
    households: [PRESENT],
    waiting: [],
    joining: [],
    issued: [],
    tenants: {},
    settings: { digits: 2 },
    ...more,
  };
}

function progressOf(account, more) {
  return withTemporaryDirectory(async (dataDirectory) => {
    await writeFile(join(dataDirectory, "bill.yaml"), "");
    const { modules, ...facts } = streetWith(more);
    const street = { ...facts, modules: { ...modules, dataDirectory } };
    return moveProgress(street, { ...street, next: context, neighbours: [], reports: [] }, account);
  });
}

test("an account needs both a household and a home", async () => {
  await failsWith(() => progressOf("0009"), "HOME_UNKNOWN");
  await failsWith(
    () => progressOf("0001", { households: [household("0001", "elm", "no member")] }),
    "HOME_UNKNOWN",
  );
});

test("the successor is the next household of the same name, or else its invitation", async () => {
  const households = [
    former("0001", home.name),
    former("0002", home.name),
    former("0003", "elm"),
    former("0004", "ash"),
    PRESENT,
  ];
  const joining = [
    { name: "elm", state: "invited" },
    { name: home.name, state: "invited" },
  ];
  const successors = [];
  for (const { account } of households) {
    const { successor } = await progressOf(account, { households, joining });
    successors.push(successor && `${successor.name} ${successor.account}`);
  }
  assert.equal(successors, [`${home.name} 0002`, `${home.name} 0005`, "elm null", null, null]);
});

test("a gap is open until closing readings within it are signed, and the time after a closing does not count", async () => {
  const read = { registers: [[1n], [1n]] };
  const gap = (more) => ({ from: 990, to: 999, before: read, after: null, swaps: [], ...more });
  const closing = (to, more) => ({ content: { kind: "closing", member: home.id, to, ...more } });
  const afterClosing = { before: { ...read, isClosing: true } };
  for (const [gaps, waiting, expected] of [
    [[], [], "none"],
    [[gap()], [], "open"],
    [[gap()], [closing(989), closing(1_000)], "open"],
    [[gap()], [closing(995, { member: neighbour.id }), closing(995, { kind: "other" })], "open"],
    [[gap()], [closing(990)], "waiting"],
    [[gap()], [closing(999)], "waiting"],
    [[gap(afterClosing)], [], "closed"],
    [[gap({ ...afterClosing, after: read })], [], "open"],
  ]) {
    const members = new Map([[home.id, { coverage: { gaps } }]]);
    assert.is((await progressOf("0005", { state: { members }, waiting })).gaps, expected);
  }
});

test("the bills are unknown in a community, and on any gateway but the treasurer's", async () => {
  const policies = [{ policy: { from: 0, tariff: { community: { isRegistered: true } } } }];
  const inCommunity = await progressOf("0005", { state: { policies } });
  assert.equal([inCommunity.books, inCommunity.isTreasurer], [{ kind: "community" }, false]);
  const { books, isTreasurer } = await progressOf("0005", { treasurer: { gateway: home.id, revisions: [] } });
  assert.equal([books, isTreasurer], [{ kind: "elsewhere", gateway: home.name }, true]);
});

test("a household that has left is billed by a bill up to its end, or by anyone's bill if it owes nothing", async () => {
  for (const [more, account, to, owed, isBilled] of [
    [{}, "0001", 20, 1_230_000n, true],
    [{}, "0001", 19, 0n, false],
    [{}, "0002", 20, 10_000n, false],
    [{}, "0002", 20, 0n, true],
    [{ hasLeft: false, keys: PRESENT.keys }, "0001", 20, 0n, false],
  ]) {
    const { books } = await progressOf("0001", {
      households: [former("0001", "elm", more)],
      issued: [{ account, to }],
      state: { money: { accounts: new Map([["key of 0001", -owed]]) } },
    });
    assert.equal(books, { kind: "here", isBilled, owedMicro: `${owed}`, isSuccessorNamed: false });
  }
});

test("the successor is named once its own account has a name", async () => {
  const households = [former("0001", home.name), PRESENT];
  for (const [name, isNamed] of [
    ["Bob", true],
    ["", false],
  ]) {
    const tenants = { "0001": { name: "Ada" }, "0005": { name } };
    assert.is((await progressOf("0001", { households, tenants })).books.isSuccessorNamed, isNamed);
  }
});

test("the preview of a move-out tells whether the household has gaps, and whether the move is already signed", async () => {
  const revoke = { content: { kind: "roster", change: { kind: "revoke", member: home.id } } };
  for (const [openGaps, waiting, expected] of [
    [[], [], false],
    [[{}], [revoke], true],
  ]) {
    const members = [
      { address: neighbour.id, openGaps: [{}] },
      { address: home.id, openGaps },
    ];
    const modules = { agent: { charter: async () => ({ members }), status: async () => STATUS } };
    const { preview } = await planMoveOut(streetWith({ modules, waiting }), home.name);
    assert.equal(preview, {
      account: "0005",
      hasOpenGaps: expected,
      lowerTolerance: null,
      soleRoles: [],
      isSigned: expected,
    });
  }
});

test("the preview of a move-out names everything that only this home provides", async () => {
  const rolesWith = async (status, more = {}) => {
    const agent = { charter: async () => ({ members: [] }), status: async () => ({ ...STATUS, ...status }) };
    return (await planMoveOut(streetWith({ modules: { agent }, ...more }), home.name)).preview.soleRoles;
  };
  const pricesBy = ({ id }) => {
    const policy = weeklyPolicy(Date.parse(STATUS.now) / QUARTER_MS, { dated: datedTerms(id) });
    return { state: { policies: [{ policy }] } };
  };
  const uploads = (gateways, isDecided = false) => ({ uploads: { recipients: [{ gateways, isDecided }] } });

  assert.equal(await rolesWith({ routes: { dependsOn: [home.name] }, name: home.name }), [
    "route",
    "administration",
  ]);
  assert.equal(await rolesWith({ routes: { dependsOn: [neighbour.name] } }), []);
  assert.equal(await rolesWith({}, { treasurer: { gateway: home.id } }), ["accounts"]);
  assert.equal(await rolesWith({}, pricesBy(home)), ["prices"]);
  assert.equal(await rolesWith({}, pricesBy(neighbour)), []);
  assert.equal(await rolesWith(uploads([home.name])), ["uploads"]);
  assert.equal(await rolesWith(uploads([home.name], true)), []);
  assert.equal(await rolesWith(uploads([home.name, neighbour.name])), []);
});

test.run();
