/** A gateway sends catch-up readings for gaps whose ends are both known and that its own readings will not fill. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { BoundaryRegisters } from "../../../../../agent/core/metering/boundaryRegisters.ts";
import type { Gap } from "../../../../../agent/core/metering/coverage.ts";
import { pendingCatchUps } from "../../../../../agent/core/metering/pendingCatchUps.ts";
import type { Reading } from "../../../../../agent/core/metering/reading.ts";
import { validateReading } from "../../../../../agent/core/metering/validate.ts";
import { intervalIndex, wh } from "../../../../../agent/core/units.ts";
import {
  FIRST_INTERVAL,
  measured,
  memberNamed,
  testContext,
  testReading,
  verify,
} from "../../../../support/ledger/chainBuilder.ts";

const test = suite("gaps that need a catch-up reading");

const context = testContext(1);
const member = memberNamed(context, "dep1");
const at = (steps: number) => intervalIndex(FIRST_INTERVAL + steps);
const edge = (register: number): BoundaryRegisters => ({
  registers: [[wh(BigInt(register))], [wh(BigInt(register))]],
  carry: wh(0n),
});
const GAP: Gap = { from: at(2), to: at(4), before: edge(10), after: edge(15), swaps: [] };
const own = (steps: number, content: Reading["content"]) =>
  testReading(context, "dep1", content, { interval: at(steps) }).reading;
const spansOf = (gaps: readonly Gap[], pending: readonly Reading[] = []) =>
  pendingCatchUps(member, { edge: edge(20), gaps, swaps: [] }, pending).map(({ interval, content }) => [
    content.from,
    interval,
  ]);

test("are covered from the registers before to those after, by a reading that is accepted", () => {
  const [span] = pendingCatchUps(member, { edge: edge(20), gaps: [GAP], swaps: [] }, []);
  assert.equal(span, {
    interval: at(4),
    content: {
      kind: "spanning",
      from: at(2),
      meters: [0, 1].map((meter) => ({ meter, start: [10n], end: [15n], resolutionMilliWh: 0 })),
    },
  });
  const signed = testReading(context, "dep1", span!.content, { interval: span!.interval });
  assert.is(validateReading(signed, context.roster, context.genesis, verify).kind, "accept");
});

test("wait until their end is known, and are skipped where a register fell", () => {
  for (const gap of [
    { ...GAP, after: null },
    { ...GAP, before: null },
    { ...GAP, after: edge(9) },
  ])
    assert.equal(spansOf([gap]), []);
});

test("end at the first waiting counters inside them in which no register has fallen", () => {
  const coverage = { edge: null, gaps: [{ ...GAP, after: null }], swaps: [] };
  // The first counters are those at the start of the gap, and the fifth lie beyond its end.
  const endsOf = (...registers: number[]) => {
    const counted = registers.map((register, steps) => ({ ...edge(register), boundary: at(2 + steps) }));
    return pendingCatchUps(member, coverage, [], null, counted).map(({ interval }) => interval);
  };
  assert.equal(endsOf(10, 11, 12, 13), [at(2)]);
  assert.equal(endsOf(10, 9, 12, 13), [at(3)]);
  assert.equal(endsOf(10, 9, 9, 13), [at(4)]);
  assert.equal(endsOf(10, 9, 9, 9, 14), []);
});

test("wait only for the gateway's own readings inside them that state energy or a reset", () => {
  const span = { kind: "spanning", from: at(1), meters: [] } as const;
  for (const waiting of [
    own(2, measured([1, 1])),
    own(4, measured([1, 1])),
    own(3, { kind: "missing", reason: "register-reset" }),
    own(2, span),
    own(9, span),
  ])
    assert.equal(spansOf([GAP], [waiting]), []);
  const elsewhere = [
    own(1, measured([1, 1])),
    own(5, measured([1, 1])),
    own(3, { kind: "missing", reason: "meter-timeout" }),
  ];
  assert.equal(spansOf([GAP], elsewhere), [[at(2), at(4)]]);
});

test("are covered one by one, oldest first", () => {
  const later = { ...GAP, from: at(7), to: at(7) };
  assert.equal(spansOf([GAP, later]), [
    [at(2), at(4)],
    [at(7), at(7)],
  ]);
  assert.equal(spansOf([GAP, later], [own(3, measured([1, 1]))]), [[at(7), at(7)]]);
});

test.run();
