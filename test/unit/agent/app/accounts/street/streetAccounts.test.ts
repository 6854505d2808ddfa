/** A street's households, their account numbers and their balances. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { readHouseholds } from "../../../../../../agent/app/accounts/street/households.ts";
import { streetAccounting } from "../../../../../../agent/app/accounts/street/streetAccounting.ts";
import {
  householdOf,
  isStreet,
  openingState,
} from "../../../../../../agent/app/accounts/street/streetAccounts.ts";
import { encode } from "../../../../../../agent/core/codec.ts";
import { cborHeader } from "../../../../../../agent/core/ledger/blocks/block.ts";
import { genesisState } from "../../../../../../agent/core/ledger/state/context.ts";
import { enrolledMember } from "../../../../../../agent/core/membership/enrolment.ts";
import { cborRosterChange } from "../../../../../../agent/core/membership/rosterDelta.ts";
import {
  ASH,
  CONTEXT,
  day,
  days,
  ELM,
  enrolment,
  GENESIS,
  HOUSEHOLDS,
  headerOf,
  inventedStreet,
  OAK,
  payment,
} from "../../../../../support/accounts/inventedStreet.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const testInDirectory = (name, use) => test(name, () => withTemporaryDirectory(use));
const [oak, elm, ash] = HOUSEHOLDS;
const successor = enrolment("ash", "successor");
const renamed = enrolment("yew");
const [SUCCESSOR, YEW] = [successor, renamed].map(({ body }) => enrolledMember(body));

/** Reads the households after one change of the roster on each day. */
function householdsAfter(changes, members, removed = []) {
  const entries = changes.map((change, at) => {
    const header = encode(cborHeader(headerOf(at + 1, day(at + 1), day(at + 1))));
    const fields = change && [header, new Uint8Array(), at + 1, cborRosterChange(change), []];
    return { height: at + 1, entry: encode(fields) };
  });
  const first = genesisState(CONTEXT);
  const state = {
    ...first,
    height: 9,
    members: new Map(members.map((id) => [id, {}])),
    roster: { ...first.roster, removed },
  };
  return readHouseholds({ history: { changeAbove: async (at) => entries[at] ?? null } }, CONTEXT, state);
}

test("a new key keeps a household's account, and an admission gets the next number", async () => {
  const changes = [
    { kind: "revoke", member: ASH },
    { kind: "admit", enrolment: successor, isVoter: false },
    { kind: "rekey", member: ELM, enrolment: renamed },
    { kind: "suspend", member: OAK },
  ];
  // A change takes effect two intervals after its block.
  assert.equal(await householdsAfter(changes, [OAK, YEW, SUCCESSOR], [ASH, ELM]), [
    oak,
    { ...elm, name: "yew", keys: new Set([ELM, YEW]), member: YEW },
    { ...ash, to: day(3), hasLeft: true },
    { ...ash, account: "0004", keys: new Set([SUCCESSOR]), member: SUCCESSOR, from: day(4) },
  ]);
});

test("payments go to the key that is in the state, or else to the newest one", async () => {
  const changes = [
    { kind: "revoke", member: SUCCESSOR },
    { kind: "rekey", member: ELM, enrolment: renamed },
  ];
  assert.is((await householdsAfter(changes, [ELM]))[1].member, ELM);
  assert.is((await householdsAfter(changes, []))[1].member, YEW);
});

test("a damaged or incomplete membership history gives no account numbers", async () => {
  assert.is((await failsWith(() => householdsAfter([null], []), "BOOKS_UNREADABLE")).detail.height, 1);
  await failsWith(() => householdsAfter([], [OAK, YEW]), "BOOKS_UNREADABLE");
});

test("a household is found by its account, a key or its newest name, and a name precedes a short number", async () => {
  const households = [
    oak,
    { ...elm, name: "oak" },
    { ...ash, name: "1" },
    { ...ash, account: "0004", name: "0001" },
  ];
  const accountOf = (typed) => householdOf({ households, genesis: GENESIS }, typed).account;
  assert.equal(["0001", ELM, "oak", "1", "2"].map(accountOf), ["0001", "0002", "0002", "0003", "0002"]);
  await failsWith(() => accountOf("yew"), "ACCOUNT_UNKNOWN");
});

test("a ledger without any meter belongs to a site", async () => {
  const unmetered = GENESIS.members.map(({ body }) => ({ body: { ...body, meters: [] } }));
  const source = { head: async () => null };
  assert.is(await isStreet(source, CONTEXT), true);
  assert.is(await isStreet(source, { ...CONTEXT, genesis: { ...GENESIS, members: unmetered } }), false);
});

testInDirectory("a period after the last block opens with the newest state", async (directory) => {
  const { ledger } = await inventedStreet(directory, { blocks: [{}, {}] });
  assert.is(await openingState(ledger, day(3)), ledger.head);
  assert.is(await openingState(ledger, day(2)), ledger.base);
});

testInDirectory(
  "the overview has each stay, and each balance with its waiting payments",
  async (directory) => {
    const street = await inventedStreet(directory, {
      blocks: Array(5).fill({}),
      head: { money: { accounts: new Map([[OAK, -500_000n]]) } },
      waiting: [payment(OAK, 20), payment(ELM, 3)],
      households: [oak, { ...elm, ...days(2, 4), hasLeft: true }, { ...ash, hasLeft: true }],
    });
    const { accounts, settled } = await streetAccounting(street).overview();
    assert.equal(settled, { from: "2027-01-01", to: "2027-01-06" });
    assert.equal(
      accounts.map(({ stays: [{ from, to }], dueCents }) => [from, to, dueCents]),
      [
        ["2027-01-01", null, 30],
        ["2027-01-02", "2027-01-04", -3],
        ["2027-01-01", "2027-01-06", 0],
      ],
    );
  },
);

testInDirectory(
  "a gateway without the current accounts warns that its figures may be wrong",
  async (directory) => {
    const view = { treasurer: { gateway: ELM, revisions: [] } };
    for (const [plan, warning] of [
      [{}, /^$/],
      [{ view }, /may be wrong: the treasurer's gateway is elm$/],
    ]) {
      const street = await inventedStreet(directory, plan);
      await streetAccounting(street).movements();
      assert.match(street.modules.warnings.join(), warning);
      await streetAccounting({ ...street, modules: { ...street.modules, warn: undefined } }).movements();
    }
  },
);

test.run();
