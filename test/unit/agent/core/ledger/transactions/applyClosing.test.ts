/** Closing registers of a household. A late Wh costs 320 micro-coins and earns 80. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { addToDues, openDues } from "../../../../../../agent/core/ledger/reports/dues.ts";
import {
  inclusionProofOf,
  isInclusionProofValid,
} from "../../../../../../agent/core/ledger/reports/inclusionProof.ts";
import { openGapsOf } from "../../../../../../agent/core/ledger/reports/openGaps.ts";
import { statementLines } from "../../../../../../agent/core/ledger/reports/statementLine.ts";
import { validateAgainstState } from "../../../../../../agent/core/ledger/settlement/validateForSettlement.ts";
import type { Closing } from "../../../../../../agent/core/ledger/state/closing.ts";
import { applyClosing } from "../../../../../../agent/core/ledger/transactions/applyClosing.ts";
import { applyMeterSwap } from "../../../../../../agent/core/ledger/transactions/applyMeterSwap.ts";
import { NO_MONEY } from "../../../../../../agent/core/market/accounts.ts";
import { enrolledMember } from "../../../../../../agent/core/membership/enrolment.ts";
import { intervalIndex, wh } from "../../../../../../agent/core/units.ts";
import {
  FIRST_INTERVAL,
  measuredFrom,
  testEnrolment,
  testReading,
} from "../../../../../support/ledger/chainBuilder.ts";
import { appendValidated, outcomeOf } from "../../../../../support/ledger/governedChain.ts";
import { meterOf, RegisterChain } from "../../../../../support/ledger/registerChain.ts";

const test = suite("closing registers");

const METERS = [meterOf("roof", "generation"), meterOf("load", "consumption")];
const HOME = testEnrolment("home", [], { meters: METERS });
const NEIGHBOUR = testEnrolment("neighbour");
const member = enrolledMember(HOME.body);
const SILENT = { silent: ["home"] };
const AMOUNT = 300n * 80n - 2_000n * 320n;

const shown = (serial: string, ...registers: number[]) => ({
  serial,
  registers: registers.map((one) => wh(BigInt(one))),
});

/** The home is read in the first interval. In the next two it is silent, makes 300 Wh and draws 2,000 Wh. */
function silentHome() {
  const street = new RegisterChain([HOME, NEIGHBOUR]);
  street.pass();
  street.pass({ roof: -300, load: 1_000 }, SILENT);
  street.pass({ load: 1_000 }, SILENT);
  const closing: Closing = {
    member,
    to: intervalIndex(FIRST_INTERVAL + 2),
    meters: [shown("load", 12_000), shown("roof", 10_300)],
  };
  const close = (changes: Partial<Closing> = {}) =>
    street.pass({}, { ...SILENT, byAdmin: [{ kind: "closing", ...closing, ...changes }] });
  return { street, closing, close };
}

test("make a home pay that switched its gateway off before it left", () => {
  const { street, close } = silentHome();
  close();
  street.change({ kind: "revoke", member }, ["home"]);
  street.pass();
  assert.equal([street.balanceOf(member), street.balanceOf("supplier")], [AMOUNT, -AMOUNT]);
});

test("appear in the statement, the dues and the inclusion proof of that household only", () => {
  const block = silentHome().close();
  const excerpt = inclusionProofOf(block, new Set([member]));
  assert.ok(isInclusionProofValid(excerpt));
  const lines = statementLines(excerpt.block, new Set([member]));
  assert.equal(
    lines.map(({ kind, counterparty, received, given, amount }) => [
      kind,
      counterparty,
      received,
      given,
      amount,
    ]),
    [["correction", "supplier", 2_000n, 300n, AMOUNT]],
  );
  assert.equal(
    inclusionProofOf(block, new Set([enrolledMember(NEIGHBOUR.body)])).block.body.transactions,
    [],
  );
  const dues = openDues({ from: FIRST_INTERVAL, to: intervalIndex(FIRST_INTERVAL + 9) }, NO_MONEY);
  addToDues(dues, block);
  assert.equal(dues.accounts.get(member), { before: 0n, energy: AMOUNT, booked: 0n });
});

test("settle nothing twice, whether they are repeated or the gateway returns", () => {
  const { street, close } = silentHome();
  close();
  assert.is(close().body.transactions[0]?.refusal, "CLOSING_NO_GAP");
  street.pass({ load: 50 }, SILENT);
  street.pass();
  street.pass();
  assert.is(street.balanceOf(member), AMOUNT - 50n * 320n);
});

test("settle a gap that ended without a catch-up reading, from the ledger's own registers", () => {
  const { street, closing, close } = silentHome();
  street.pass();
  const tried = (changes: Partial<Closing>) =>
    outcomeOf(applyClosing(street.chain.context, street.chain.state, { ...closing, ...changes }));
  assert.is(tried({}), "reject CLOSING_METERS");
  assert.is(tried({ meters: [], to: intervalIndex(closing.to - 1) }), "reject CLOSING_NO_GAP");
  close({ meters: [] });
  assert.is(street.balanceOf(member), AMOUNT);
});

test("are bounded by the last registers and by the rating", () => {
  const { street, closing } = silentHome();
  const { context, state } = street.chain;
  const mostWh = (2 * HOME.body.connectionRatingW) / 4;
  const withRegisters = (roof: number, load: number) => ({
    meters: [shown("roof", roof), shown("load", load)],
  });
  for (const [changes, outcome] of [
    [withRegisters(10_000, 10_000 + mostWh), "accept"],
    [withRegisters(10_000, 10_001 + mostWh), "reject CLOSING_RANGE"],
    [withRegisters(10_001 + mostWh, 10_000), "reject CLOSING_RANGE"],
    [withRegisters(10_000, 2 ** 50), "reject CLOSING_RANGE"],
    [withRegisters(9_999, 10_000), "reject CLOSING_BELOW_LAST"],
    [{ meters: [] }, "reject CLOSING_METERS"],
    [{ meters: [shown("load", 12_000), shown("other", 10_300)] }, "reject CLOSING_METERS"],
    [{ meters: [shown("load", 12_000, 0), shown("roof", 10_300)] }, "reject CLOSING_METERS"],
    [{ meters: [...closing.meters, shown("other", 1)] }, "reject CLOSING_METERS"],
    [{ to: FIRST_INTERVAL }, "reject CLOSING_NO_GAP"],
    [{ to: state.nextInterval }, "reject CLOSING_NO_GAP"],
    [{ member: enrolledMember(NEIGHBOUR.body) }, "reject CLOSING_NO_GAP"],
  ] as const)
    assert.is(outcomeOf(applyClosing(context, state, { ...closing, ...changes })), outcome);
});

test("count across a swap in the gap, and are refused for a time before it", () => {
  const { street, closing } = silentHome();
  const { context, state } = street.chain;
  const swap = { interval: closing.to, meter: 1, oldEnd: [wh(11_500n)], newStart: [wh(7n)] };
  const swapped = applyMeterSwap(context, state, member, { swap, oldSerial: "load", newSerial: "new" });
  assert.ok(swapped.kind === "accept");
  const stated = { ...closing, meters: [shown("roof", 10_300), shown("new", 507)] };
  const applied = applyClosing(context, swapped.value, stated);
  assert.is(applied.kind === "accept" && applied.value.closed.correction.amount, AMOUNT);
  const earlier = { ...stated, to: intervalIndex(closing.to - 1) };
  assert.is(outcomeOf(applyClosing(context, swapped.value, earlier)), "reject CLOSING_METERS");
});

test("that were read after their interval keep the gateway's readings of that time from being charged again", () => {
  const { street, closing } = silentHome();
  for (let count = 0; count < 3; count += 1) street.pass({ load: 100 }, SILENT);
  const meters = [shown("load", 12_300), shown("roof", 10_300)];
  street.pass({}, { ...SILENT, byAdmin: [{ kind: "closing", ...closing, meters }] });
  const { context, state } = street.chain;
  const outcomeFrom = (load: bigint) => {
    const content = measuredFrom([10_300n, load], [0, 100]);
    const reading = testReading(context, "home", content, {
      interval: intervalIndex(closing.to + 2),
      sequence: 99,
    });
    return outcomeOf(validateAgainstState(context, state, reading));
  };
  assert.equal([outcomeFrom(12_100n), outcomeFrom(12_300n)], ["ignore READING_REGISTERS", "accept"]);
});

test("are refused for an older gap that a reset has ended, and that gap is not listed", () => {
  const { street, closing } = silentHome();
  const { chain } = street;
  const reset = { kind: "missing", reason: "register-reset" } as const;
  const reading = testReading(chain.context, "home", reset, {
    interval: chain.state.nextInterval,
    sequence: 9,
  });
  appendValidated(chain, chain.assembleOf([[reading]]));
  street.pass({ load: 500 });
  assert.is(outcomeOf(applyClosing(chain.context, chain.state, closing)), "reject CLOSING_NO_GAP");
  assert.equal(openGapsOf(chain.state, member, 900_000, String), []);
});

test("pay nothing for a battery meter in a home without a grid meter", () => {
  const battery = { serial: "roof", role: "generation", fuel: "battery" } as const;
  const home = testEnrolment("home", [], { meters: [battery, meterOf("load", "consumption")] });
  const street = new RegisterChain([home]);
  street.pass();
  street.pass({ roof: -300, load: 1_000 }, SILENT);
  const meters = [shown("load", 11_000), shown("roof", 10_300)];
  const to = intervalIndex(FIRST_INTERVAL + 1);
  street.pass({}, { ...SILENT, byAdmin: [{ kind: "closing", member, to, meters }] });
  assert.is(street.balanceOf(member), -1_000n * 320n);
});

test("cannot settle a home that was never read", () => {
  const street = new RegisterChain([HOME]);
  street.pass({}, SILENT);
  const closing = { member, to: FIRST_INTERVAL, meters: [shown("load", 1), shown("roof", 1)] };
  assert.is(
    outcomeOf(applyClosing(street.chain.context, street.chain.state, closing)),
    "reject CLOSING_NO_GAP",
  );
});

test.run();
