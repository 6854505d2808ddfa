/** A member enrols more meters and keeps its keys. A late Wh costs 320 micro-coins and earns 80. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  openStreetHistory,
  withRosterChange,
} from "../../../../../agent/core/ledger/reports/streetHistory.ts";
import { canNeverBeSettled } from "../../../../../agent/core/ledger/settlement/validateForSettlement.ts";
import { contextOfNext } from "../../../../../agent/core/ledger/state/context.ts";
import { applyMeterSwap } from "../../../../../agent/core/ledger/transactions/applyMeterSwap.ts";
import {
  type EnrolledMeter,
  type EnrolmentBody,
  enrolledMember,
} from "../../../../../agent/core/membership/enrolment.ts";
import { testEnrolment } from "../../../../support/ledger/chainBuilder.ts";
import { meterOf, RegisterChain } from "../../../../support/ledger/registerChain.ts";

const test = suite("more meters with the same key");

const LOAD = meterOf("load", "consumption");
const GRID = meterOf("load", "grid");
const ROOF = meterOf("roof", "generation");
const before = testEnrolment("home", [], { meters: [LOAD] });
const member = enrolledMember(before.body);
const changeTo = (meters: readonly EnrolledMeter[], other: Partial<EnrolmentBody> = {}) =>
  ({ kind: "rekey", member, enrolment: testEnrolment("home", [], { meters, ...other }) }) as const;
const refusalOf = (street: RegisterChain, change: ReturnType<typeof changeTo>) =>
  street.pass({}, { byAdmin: [{ kind: "roster", change }] }).body.transactions[0]?.refusal;

test("keeps the member's id, vote, balance and open gap, and settles the new meter", () => {
  const street = new RegisterChain([
    before,
    testEnrolment("next", [], { meters: [meterOf("other", "grid")] }),
  ]);
  street.pass();
  street.pass({ load: 1_000 }, { silent: ["home"] });
  street.change(changeTo([GRID, ROOF]), ["home"]);
  street.pass({ load: [0, 300], roof: -500 });
  street.pass();
  const { context, state } = street.chain;
  const { roster, voters } = contextOfNext(context, state);
  assert.equal([roster.members.length, voters.voters.length, state.roster.removed], [2, 2, []]);
  assert.equal(roster.byId.get(member)?.meters, [GRID, ROOF]);
  const { generated, consumed, corrected } = state.members.get(member)!.totals;
  assert.equal([generated, consumed, corrected.consumed], [500n, 200n, 1_000n]);
  assert.is(street.balanceOf(member), BigInt(300 * 80 - 1_000 * 320));
});

for (const [name, change] of [
  ["nothing changes", changeTo([LOAD])],
  ["a meter is left out", changeTo([ROOF])],
  ["the meters are reordered", changeTo([ROOF, LOAD])],
  ["a serial number changes", changeTo([meterOf("new", "consumption"), ROOF])],
  ["a meter becomes a generator", changeTo([meterOf("load", "generation"), ROOF])],
  ["the name changes", changeTo([LOAD, ROOF], { name: "other" })],
  ["the area changes", changeTo([LOAD, ROOF], { area: "other" })],
  ["the rating changes", changeTo([LOAD, ROOF], { connectionRatingW: 1 })],
  ["the transport key changes", changeTo([LOAD, ROOF], { peerId: "other" })],
  ["the records key changes", changeTo([LOAD, ROOF], { recordsKey: new Uint8Array(32).fill(9) })],
] as const)
  test(`is refused if ${name}`, () =>
    assert.is(refusalOf(new RegisterChain([before]), change), "ROSTER_KEY_REUSED"));

test("is refused before protocol version 6", () =>
  assert.is(refusalOf(new RegisterChain([before], 5), changeTo([LOAD, ROOF])), "ROSTER_KEY_REUSED"));

test("cannot be undone with an earlier enrolment, and can be repeated", () => {
  const street = new RegisterChain([before]);
  street.change(changeTo([LOAD, ROOF]));
  street.change(changeTo([GRID, ROOF]));
  assert.is(refusalOf(street, changeTo([LOAD, ROOF])), "ROSTER_KEY_REUSED");
  assert.is(street.chain.state.roster.added.length, 1);
});

test("holds a swap back while it is pending, because it would restore the old serial number", () => {
  const street = new RegisterChain([before]);
  assert.is(refusalOf(street, changeTo([LOAD, ROOF])), null);
  const { context, state } = street.chain;
  const registers = street.registersOf(LOAD);
  const swap = { interval: state.nextInterval, meter: 0, oldEnd: registers, newStart: registers };
  const verdict = applyMeterSwap(context, state, member, { swap, oldSerial: "load", newSerial: "new" });
  assert.is(verdict.kind === "reject" && verdict.code, "ROSTER_IN_FLIGHT");
});

test("makes a waiting reading with the former meters useless, so that a catch-up reading takes its place", () => {
  const street = new RegisterChain([before]);
  const twin = new RegisterChain([before]);
  for (const one of [street, twin]) one.pass();
  const [waiting] = twin.pass({ load: 10 }).body.intervals[0]!.readings;
  const isUseless = () => canNeverBeSettled(street.chain.context, street.chain.state, waiting!);
  street.pass({ load: 10 }, { silent: ["home"] });
  assert.is(isUseless(), false);
  street.change(changeTo([LOAD, ROOF]), ["home"]);
  assert.is(isUseless(), true);
});

test("gives the household no successor in the street's history", () => {
  const { context, state } = new RegisterChain([before]).chain;
  const history = withRosterChange(openStreetHistory(context.genesis, state), changeTo([GRID]));
  assert.equal([history.successors.size, history.households.get(member)?.meters], [0, [GRID]]);
});

test.run();
