/** What the administrator sees of each home: its state, and the gaps in its readings. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { chargeOfClosing, closingOf, gapsToClose } from "../../../../../agent/app/admin/closeGap.ts";
import { listHomes } from "../../../../../agent/app/admin/homes.ts";
import { QueueStreet, removal } from "../../../../support/accounts/queuedChanges.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { testEnrolment } from "../../../../support/ledger/chainBuilder.ts";
import { RegisterChain } from "../../../../support/ledger/registerChain.ts";
import { homeId } from "../../../../support/ledger/votingStreet.ts";

const DEP2 = homeId("dep2");
const timeOf = (interval) => new Date(interval * 900_000).toISOString();
const NO_MEMBER = { code: null, change: null, account: null, isGateway: true, hasGaps: false };
/** The newest interval is 999, and `dep2` has no reading for it. */
const GAP = { from: 999, to: 999, before: { registers: [[10n], [20n]] }, after: null, swaps: [] };

/** Returns the facts of three homes. `gaps` and `dep2` alter the second one. */
function factsOf({ gaps = [], dep2 = {}, state = {}, ...facts } = {}) {
  const street = new QueueStreet();
  const members = street.next.roster.members.map((one) => (one.id === DEP2 ? { ...one, ...dep2 } : one));
  const roster = { members, byId: new Map(members.map((one) => [one.id, one])) };
  const coverage = { gaps, edge: GAP.before };
  return {
    next: { ...street.next, roster },
    state: { ...street.state, members: new Map([[DEP2, { coverage }]]), ...state },
    waiting: [],
    households: [],
    joining: [],
    neighbours: [],
    reports: [],
    ...facts,
  };
}

const householdOf = (name, account, parts) => ({
  name,
  account,
  member: homeId(name),
  keys: new Set([homeId(name)]),
  to: null,
  hasLeft: false,
  ...parts,
});

test("a member is listed with its own account, report and gaps", () => {
  const report = { name: "dep2" };
  const dep2 = { point: { gateway: homeId("dep1") } };
  const homes = listHomes(
    factsOf({ gaps: [GAP], dep2, reports: [report], households: [householdOf("dep2", "A2")] }),
  );
  assert.equal(homes.slice(0, 2), [
    { ...NO_MEMBER, name: "dep1", state: "online", at: null },
    {
      ...NO_MEMBER,
      name: "dep2",
      state: "no-readings",
      at: timeOf(999),
      account: "A2",
      isGateway: false,
      hasGaps: true,
      report,
    },
  ]);
});

test("a member's state follows from its removal, its gateway's reachability and its readings, in that order", () => {
  const away = (name) => [{ name, state: "away" }];
  const proposed = (...motions) => ({
    council: { open: motions.map((motion) => ({ motion, ends: 1_004 })) },
  });
  const waiting = [{ content: removal("dep2") }];
  const reinstating = { kind: "roster", change: { kind: "reinstate", member: DEP2 } };
  for (const [facts, state, interval] of [
    [{ neighbours: [...away("dep1"), { name: "dep2", state: "connected" }] }, "online"],
    [{ neighbours: away("dep2") }, "offline"],
    [{ neighbours: away("dep2"), gaps: [GAP] }, "offline", 999],
    [{ neighbours: away("dep1"), dep2: { point: { gateway: homeId("dep1") } } }, "offline"],
    [{ gaps: [GAP], dep2: { meters: [{ serial: "only" }] } }, "no-readings", 999],
    [{ gaps: [GAP], dep2: { meters: [] } }, "online"],
    [{ waiting, neighbours: away("dep2") }, "moving-out"],
    [{ waiting, households: [householdOf("dep2", "A2", { to: 1_002 })] }, "moving-out", 1_002],
    [{ waiting, state: proposed(removal("dep2")) }, "leaving-vote", 1_004],
    [{ state: proposed({ kind: "critical" }, reinstating, removal("dep3")) }, "online"],
  ]) {
    const home = listHomes(factsOf(facts))[1];
    assert.equal([home.state, home.at], [state, interval ? timeOf(interval) : null]);
  }
});

test("joining homes are sorted among the members by their numbers, and the ledger's admission counts first", () => {
  const change = { kind: "admit", enrolment: testEnrolment("dep10"), isVoter: true };
  const joining = [
    ["dep11", "invited"],
    ["dep10", "invited"],
    ["dep1", "active"],
  ].map(([name, state]) => ({ name, state, at: "later" }));
  const homes = listHomes(factsOf({ joining, state: { pendingChange: { change, activeAt: 2 } } }));
  assert.equal(homes.slice(3), [
    { ...NO_MEMBER, name: "dep10", state: "accepted", at: timeOf(1_001) },
    { ...NO_MEMBER, name: "dep11", state: "invited", at: "later" },
  ]);
});

test("a name's former households follow its present one, the newest first", () => {
  const former = (account, to) =>
    householdOf("dep1", account, { member: account, keys: new Set(), hasLeft: true, to });
  const households = [
    former("first", 10),
    former("second", 20),
    householdOf("dep1", "present", { hasLeft: true }),
    householdOf("dep0", "coming"),
  ];
  assert.equal(
    listHomes(factsOf({ households }))
      .slice(0, 4)
      .map(({ account, state, at }) => [account, state, at]),
    [
      ["present", "online", null],
      ["second", "moved-out", timeOf(20)],
      ["first", "moved-out", timeOf(10)],
      [null, "online", null],
    ],
  );
});

test("a gap names the meters to read, each with its last register or that of its newest swap", () => {
  const gapOf = (parts) => gapsToClose(factsOf({ gaps: [{ ...GAP, ...parts }] }), DEP2)[0];
  const swaps = [3n, 5n].map((register) => ({ meter: 1, newStart: [register] }));
  assert.equal(gapOf({ swaps }), {
    from: 999,
    to: 999,
    begins: timeOf(999),
    ends: timeOf(1_000),
    hasBothEnds: false,
    followsClosing: false,
    meters: [
      { serial: "dep2-1", role: "generation", lastWh: [10] },
      { serial: "dep2-2", role: "consumption", lastWh: [5] },
    ],
  });
  assert.ok(gapOf({ before: { ...GAP.before, isClosing: true } }).followsClosing);
  assert.equal(gapOf({ after: { registers: [[11n], [21n]] } }).meters, []);
});

test("a trial of closing readings gives the charge for the gap alone, or the ledger's refusal", async () => {
  const street = new RegisterChain([testEnrolment("dep1"), testEnrolment("dep2")]);
  street.pass({ "dep2-2": 500 });
  street.pass({}, { silent: ["dep2"] });
  const { context: next, state } = street.chain;
  const chargeAt = (register) => {
    const meters = [
      { serial: "dep2-1", registers: [10_000n] },
      { serial: "dep2-2", registers: [register] },
    ];
    return chargeOfClosing({ next, state }, closingOf(next.genesis, DEP2, 1_001, meters));
  };
  // A late Wh costs 320 micro-units.
  assert.is(chargeAt(11_500n), 1_000n * 320n);
  await failsWith(() => chargeAt(10_499n), "CLOSING_BELOW_LAST");
});

test.run();
