/** The count at the end of a block: which proposals end, with which outcome, and what that does to the state. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { NO_BYLAWS } from "../../../../../../../agent/core/council/bylaws.ts";
import type { Council } from "../../../../../../../agent/core/council/council.ts";
import type { LedgerState } from "../../../../../../../agent/core/ledger/state/stateParts.ts";
import {
  type DecidedProposals,
  decideProposals,
} from "../../../../../../../agent/core/ledger/transactions/council/decideProposals.ts";
import { intervalIndex } from "../../../../../../../agent/core/units.ts";
import {
  about,
  feeOf,
  home,
  pending,
  proposal,
  rosterMotion,
  stateOf,
  stops,
  streetOf,
} from "../../../../../../support/ledger/councilCases.ts";

const test = suite("deciding proposals");
const FIVE = streetOf(5);
const CARRIED = { yes: [1, 2, 3] };
const decide = (council: Partial<Council>, changes: Partial<LedgerState> = {}, context = FIVE) =>
  decideProposals(context, stateOf(context, council, changes));
const outcomes = ({ decisions }: DecidedProposals) =>
  decisions.map(({ number, outcome }) => `${number} ${outcome}`);
const at = (interval: number) => ({ nextInterval: intervalIndex(interval) });

test("a street without a council decides nothing", () => {
  const state = { ...stateOf(FIVE), council: null };
  assert.equal(decideProposals(FIVE, state), { state, decisions: [] });
});

test("three of five votes carry a proposal, and the decision records the count and the new bylaws", () => {
  const waiting = proposal(1, feeOf(1), { yes: [1, 2] });
  const { state, decisions } = decide({ open: [waiting, proposal(2, feeOf(2), { ...CARRIED, no: [4] })] });
  const enacted = { from: 1_002, bylaws: { ...NO_BYLAWS, fee: 2n } };
  assert.equal(decisions, [
    {
      number: 2,
      proposer: home(1),
      motion: feeOf(2),
      outcome: "carried",
      at: 1_000,
      yes: 3,
      no: 1,
      needed: 3,
      enacted,
    },
  ]);
  assert.equal(
    [state.council?.open, state.council?.recent, state.council?.bylaws],
    [[waiting], decisions, [enacted]],
  );
});

test("only a carried change of bylaws reports bylaws, and it reports the newest", () => {
  const bylaws = [900, 950].map((from) => ({ from: intervalIndex(from), bylaws: NO_BYLAWS }));
  const open = [
    proposal(1, about("critical", 1), CARRIED),
    proposal(2, feeOf(2), { no: [1, 2, 3] }),
    proposal(3, feeOf(3), CARRIED),
  ];
  assert.equal(
    decide({ open, bylaws }).decisions.map(({ enacted }) => enacted?.from ?? null),
    [null, null, 1_002],
  );
});

test("a proposal is rejected as soon as the remaining households cannot carry it, and has no effect", () => {
  const open = [proposal(1, feeOf(1), { no: [1, 2] }), proposal(2, feeOf(2), { no: [1, 2, 3] })];
  assert.equal([outcomes(decide({ open })), decide({ open }).state.council?.bylaws], [["2 rejected"], []]);
});

test("a proposal lapses at its end, unless it has its votes", () => {
  const open = [proposal(1, feeOf(1), { yes: [1, 2] })];
  assert.equal(
    [1_003, 1_004].map((next) => outcomes(decide({ open }, at(next)))),
    [[], ["1 lapsed"]],
  );
  assert.equal(outcomes(decide({ open: [proposal(1, feeOf(1), CARRIED)] }, at(1_004))), ["1 carried"]);
});

test("a proposal about a household that has left is void, whatever its votes", () => {
  const open = [
    proposal(1, about("critical", 6), { yes: [1] }),
    proposal(2, rosterMotion("revoke", 6), { no: [1, 2, 3] }),
  ];
  assert.equal(outcomes(decide({ open })), ["1 void", "2 void"]);
});

test("a proposal that has its votes but has become impossible is void", () => {
  const decided = decide({
    open: [proposal(1, about("critical", 1), CARRIED), proposal(2, about("critical", 2), CARRIED)],
  });
  assert.equal([outcomes(decided), decided.state.council?.critical], [["1 carried", "2 void"], [home(1)]]);
});

test("a carried change of the roster waits for the change before it, even beyond its end", () => {
  const first = rosterMotion("revoke", 4);
  const second = rosterMotion("revoke", 5);
  const open = [proposal(1, first, CARRIED), proposal(2, second, CARRIED), proposal(3, feeOf(1), CARRIED)];
  const decided = decide({ open }, at(1_010));
  assert.equal(outcomes(decided), ["1 carried", "3 carried"]);
  assert.equal([decided.state.pendingChange?.change, decided.state.council?.open], [first.change, [open[1]]]);
  const later = decideProposals(FIVE, { ...decided.state, pendingChange: null });
  assert.equal([outcomes(later), later.state.pendingChange?.change], [["2 carried"], second.change]);
});

test("a block ends the four oldest proposals that are due, and the state keeps the last 16 decisions", () => {
  const open = Array.from({ length: 21 }, (_, index) => proposal(index + 1, feeOf(index), { ends: 1_000 }));
  let decided = decide({ open });
  assert.equal(outcomes(decided), ["1 lapsed", "2 lapsed", "3 lapsed", "4 lapsed"]);
  for (let block = 0; block < 4; block += 1) decided = decideProposals(FIVE, decided.state);
  const recent = decided.state.council?.recent.map(({ number }) => number);
  assert.equal([recent?.length, recent?.[0], recent?.at(-1)], [16, 5, 20]);
});

test("a stop that is carried removes the key's votes before later proposals are counted", () => {
  const open = [proposal(1, about("stop", 5), CARRIED), proposal(2, feeOf(1), { yes: [1, 2, 5] })];
  assert.equal(outcomes(decide({ open })), ["1 carried"]);
});

test("a provisional stop is confirmed when its proposal is carried, and undone when it is rejected", () => {
  const after = (votes: { yes?: number[]; no?: number[] }) =>
    decide({ stops: stops({ 5: "provisional" }), open: [proposal(1, about("stop", 5), votes)] }).state.council
      ?.stops;
  assert.equal(after(CARRIED), stops({ 5: "confirmed" }));
  assert.equal(after({ no: [1] }), stops({ 5: "provisional" }));
  // The stopped key cannot vote, so two of the other four are enough to reject.
  assert.equal(after({ no: [1, 2] }), stops({ 5: "undone" }));
});

test("the end of another proposal about a provisionally stopped key leaves the stop in place", () => {
  const open = [
    proposal(1, about("critical", 5), { no: [1, 2, 3] }),
    proposal(2, about("stop", 4), { no: [1, 2, 3] }),
  ];
  const decided = decide({ stops: stops({ 5: "provisional" }), open });
  assert.equal(
    [outcomes(decided), decided.state.council?.stops],
    [["1 rejected", "2 rejected"], stops({ 5: "provisional" })],
  );
});

test("a provisional stop extends only the proposals that the stopped key could carry, and shortens none", () => {
  const open = [
    proposal(1, feeOf(1), { yes: [1, 2], ends: 1_001 }),
    proposal(2, feeOf(2), { yes: [1], ends: 1_001 }),
    proposal(3, feeOf(3), { yes: [1, 2], ends: 1_009 }),
    proposal(4, about("stop", 5), { yes: [1, 2], ends: 1_001 }),
  ];
  const { council } = decide({ stops: stops({ 5: "provisional" }), open }).state;
  assert.equal(
    council?.open.map(({ ends }) => ends),
    [1_004, 1_001, 1_009, 1_001],
  );
});

test("without a provisional stop a proposal that waits for the roster keeps its end", () => {
  const open = [proposal(1, rosterMotion("revoke", 5), { ...CARRIED, ends: 1_001 })];
  assert.equal(decide({ open }, pending(rosterMotion("revoke", 4).change)).state.council?.open, open);
});

test("a stopped voter is suspended when more than four voters remain and no other change waits", () => {
  const stopped = { stops: stops({ 2: "confirmed" }) };
  const other = pending(rosterMotion("revoke", 4).change);
  const members = FIVE.roster.members.map((one) => ({ ...one, isVoter: one.id !== home(5) }));
  assert.equal(decide(stopped).state.pendingChange?.change, { kind: "suspend", member: home(2) });
  assert.equal(decide(stopped, other).state.pendingChange, other.pendingChange);
  assert.is(decide(stopped, {}, { ...FIVE, roster: { ...FIVE.roster, members } }).state.pendingChange, null);
  assert.is(decide({}).state.pendingChange, null);
});

test.run();
